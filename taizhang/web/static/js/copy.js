// The button that copies a text of the page. Browsers keep their clipboard from plain HTTP: there the text is selected first.
export function enhance(button) {
  const text = document.getElementById(button.dataset.copy);
  const selected = () => {
    text.closest("details")?.setAttribute("open", "");
    text.select();
    document.execCommand("copy");
  };
  button.hidden = false;
  button.addEventListener("click", async () => {
    await (navigator.clipboard?.writeText(text.value) ?? Promise.reject()).catch(selected);
    button.textContent = button.dataset.done;
  });
}
