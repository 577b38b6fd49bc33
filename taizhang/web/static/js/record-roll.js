// Counts the roll while one taps: who is expected, who came, who may vote; the quorum boxes of the page listen.
export function enhance(roll) {
  const expected = [...roll.querySelectorAll('input[name="absent"]')];
  const others = [...roll.querySelectorAll('input[name="came"]')];
  const line = roll.querySelector("[data-count]");
  const count = () => {
    const there = expected.filter((one) => !one.checked);
    const came = others.filter((one) => one.checked);
    const votes = (one) => "votes" in one.dataset;
    const numbers = {
      expected: expected.length,
      present: there.length,
      absent: expected.length - there.length,
      voters: expected.filter(votes).length + came.filter(votes).length,
      voting: there.filter(votes).length + came.filter(votes).length,
    };
    if (line) line.textContent = line.dataset.text.replace(/\{(\w+)\}/g, (_, key) => numbers[key]);
    document.dispatchEvent(new CustomEvent("roll:counted", { detail: { entitled: numbers.expected, ...numbers } }));
  };
  roll.addEventListener("change", ({ target }) => {
    if (target.name === "absent" && !target.checked) forgetReason(target.parentElement);
    count();
  });
  roll.addEventListener("input", (event) => tellOnce(event.target));
  const asked = () => {
    if (roll.isConnected) count();
    else document.removeEventListener("roll:ask", asked);
  };
  document.addEventListener("roll:ask", asked);
  roll.closest("form")?.addEventListener("draft:restored", count);
  roll.classList.add("tz-roll-quick");
  count();
}

// Who came after all keeps no tapped reason, so that the same one can be tapped again.
function forgetReason(seat) {
  seat.querySelectorAll("[type=radio]").forEach((one) => (one.checked = false));
}

// A reason marks the person as away. One's own words take the place of a reason that was tapped, and the other way round.
function tellOnce(input) {
  const why = input.closest(".tz-seat-why");
  if (!why) return;
  why.parentElement.querySelector('[name="absent"]').checked = true;
  if (input.type === "radio" && input.value !== "9") why.querySelector("input:not([type=radio])").value = "";
  if (input.type !== "radio") why.querySelectorAll('[type=radio]:not([value="9"])').forEach((one) => (one.checked = false));
}
