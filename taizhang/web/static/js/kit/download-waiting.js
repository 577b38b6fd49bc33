// Says that a file is being made, from a second after it was asked for until its download begins.
// A page cannot see a download begin, so the server returns the request's mark (web/ui/requests/downloads.py).
// If the request fails, the page with the reason replaces this one.
const PATIENCE = 1000; // milliseconds
const POLL = 200; // milliseconds
let endWaiting = () => {};

function beginWaiting() {
  endWaiting();
  const status = document.querySelector("[data-download-waiting]");
  const mark = Math.random().toString(36).slice(2, 12);
  document.cookie = `download_asked=${mark}; path=/; max-age=10; samesite=lax`;
  const note = status.querySelector("template").content.firstElementChild.cloneNode(true);
  const delay = setTimeout(() => status.append(note), PATIENCE);
  const poll = setInterval(() => document.cookie.split("; ").includes(`download_begun=${mark}`) && end(), POLL);
  const end = () => {
    clearTimeout(delay);
    clearInterval(poll);
    note.remove();
  };
  endWaiting = end;
  // The browser's Stop button aborts the navigation.
  window.navigation?.addEventListener("navigate", ({ signal }) => signal.addEventListener("abort", end), { once: true });
}

// On the window, these listeners run after those of the link or form, which may handle the event themselves.
function watchLink(event) {
  const staysHere = !(event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey);
  if (staysHere && event.target.closest("a[href]:not([target])")?.closest("[data-download]")) beginWaiting();
}

function watchForm(event) {
  if (!event.defaultPrevented && event.submitter?.closest("[data-download]")) beginWaiting();
}

const leave = () => endWaiting(); // The Back button may show this page again.

// A listener that has been added already is not added again.
export function enhance() {
  addEventListener("click", watchLink);
  addEventListener("submit", watchForm);
  addEventListener("pagehide", leave);
}
