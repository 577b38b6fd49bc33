// Shows the progress of a start, and opens the requested address when the site answers.
const PAUSE = 1000; // milliseconds
const find = (selector) => document.querySelector(selector);

function show(progress) {
  find("#starting").hidden = !progress;
  find("#stopped").hidden = Boolean(progress);
  document.title = find(progress ? "#starting h1" : "#stopped h1").textContent;
  if (!progress) return;
  // A screen reader would read the same text again each time it is set.
  if (find("#step").textContent !== progress.step) find("#step").textContent = progress.step;
  find("#detail").textContent = progress.detail;
  if (progress.percent === null) find("progress").removeAttribute("value");
  else find("progress").value = progress.percent;
}

async function check() {
  try {
    const response = await fetch("/healthz", { cache: "no-store" });
    // The proxy for phones does not publish the health check, so only the page itself can tell there.
    if (response.ok || response.status === 404) return location.reload();
    const { starting } = await response.json();
    if (!starting) return location.reload(); // The site runs, and explains its own failure.
    show(starting);
  } catch {
    show(null);
  }
  setTimeout(check, PAUSE);
}

setTimeout(check, PAUSE);
