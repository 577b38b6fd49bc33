// The wall screen: the hour of counting, a word when the connection is gone, full screen by button and by F.
const IDLE = 4000;

export function enhance(wall) {
  const clock = wall.querySelector("[data-wall-clock]");
  const stale = wall.querySelector("[data-wall-stale]");
  const format = { hour: "2-digit", minute: "2-digit", hourCycle: "h23", timeZone: clock?.dataset.timeZone };
  const hour = new Intl.DateTimeFormat(document.documentElement.lang, format);
  let shown = "";

  const counted = (said) => {
    stale.hidden = true;
    if (clock) clock.textContent = `${clock.dataset.wallClock} ${hour.format(new Date(said ?? Date.now()))}`;
  };
  counted();

  wall.addEventListener("htmx:beforeSwap", (event) => {
    const text = event.detail.serverResponse;
    if (event.detail.xhr.status === 200 && text === shown) event.detail.shouldSwap = false; // nothing flickers
    shown = text;
  });
  wall.addEventListener("htmx:afterRequest", (event) => {
    if (event.detail.successful) setTimeout(counted, 0, event.detail.xhr.getResponseHeader("Date"));
    else stale.hidden = false;
  });

  fullScreen(wall.querySelector("[data-wall-full]"));
  markIdle(wall);
}

// The buttons leave the wall until somebody moves the mouse or presses a key.
function markIdle(wall) {
  let timer = null;
  const wake = () => {
    wall.classList.remove("tz-wall-idle");
    clearTimeout(timer);
    timer = setTimeout(() => wall.classList.add("tz-wall-idle"), IDLE);
  };
  for (const name of ["pointermove", "pointerdown", "keydown"]) document.addEventListener(name, wake);
  wake();
}

function fullScreen(button) {
  if (!document.fullscreenEnabled) return;
  const turn = () => (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen());
  button.hidden = false;
  button.addEventListener("click", turn);
  document.addEventListener("keydown", (event) => {
    const typing = event.target.closest("input, textarea, select, [contenteditable]");
    if (event.key.toLowerCase() === "f" && !event.ctrlKey && !event.metaKey && !event.altKey && !typing) turn();
  });
}
