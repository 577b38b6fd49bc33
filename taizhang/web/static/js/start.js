// Fetches a module only when the page holds something for it, again after htmx has brought new pieces.
// Their addresses come from js/settings.js, which web/ui/assets.py generates.

// The root element has the attribute data-ready while nothing is left to start. Browser tests wait for it.
let starting = 0;
const track = (work) => {
  const markReady = () => document.documentElement.toggleAttribute("data-ready", starting === 0);
  starting += 1;
  markReady();
  work.finally(() => {
    starting -= 1;
    markReady();
  });
};

const start = (root) => {
  for (const [selector, address] of Object.entries(window.scriptModules)) {
    const found = [...root.querySelectorAll(selector)];
    if (root.matches?.(selector)) found.push(root);
    if (!found.length) continue;
    track(import(address).then((module) => found.forEach((element) => once(module, element, selector))));
  }
};

const done = new WeakMap();
const once = (module, element, selector) => {
  const seen = done.get(element) ?? new Set();
  if (seen.has(selector)) return;
  done.set(element, seen.add(selector));
  module.enhance(element);
};

// A draft that was sent is forgotten when an answer has come, not before: the connection may drop in between.
const sent = sessionStorage.getItem("draft-sent");
if (sent && performance.getEntriesByType("navigation")[0]?.type === "navigate") {
  localStorage.removeItem(sent);
  sessionStorage.removeItem("draft-sent");
}

// Offices share computers: a draft goes on signing out, when someone else signs in, and after three days.
const DRAFT_LIFE = 3 * 24 * 3600 * 1000;
const forgetDrafts = (isOver) => {
  for (const key of Object.keys(localStorage)) {
    if (key.startsWith("draft:") && isOver(JSON.parse(localStorage.getItem(key)))) localStorage.removeItem(key);
  }
};
const reader = document.body.dataset.account;
forgetDrafts(({ at, account }) => Date.now() - at > DRAFT_LIFE || (reader && account && account !== reader));
document.addEventListener("submit", (event) => {
  if (event.target.getAttribute("action") === "/accounts/logout/") forgetDrafts(() => true);
});

// The second click of a double click would send the form again, and the answer to the first would never be seen.
document.addEventListener("click", (event) => {
  if (event.detail > 1 && event.target.closest("form[method=post] button")) event.preventDefault();
});

// A busy server says so among the messages until it answers again. The page and what was typed stay as they are.
const busyNotice = document.createElement("div");
document.addEventListener("htmx:afterRequest", ({ detail: { xhr, successful } }) => {
  const target = xhr.status === 503 && xhr.getResponseHeader("HX-Retarget");
  if (successful) busyNotice.remove();
  if (!target) return;
  busyNotice.innerHTML = xhr.responseText;
  document.querySelector(target)?.append(busyNotice);
});

// A part that could not be fetched says so, beside its link (kit/fetched.html).
document.addEventListener("htmx:afterRequest", ({ detail: { elt, successful } }) => {
  const status = successful ? null : elt.querySelector(".tz-fetch");
  if (status?.closest("[hx-trigger]") !== elt) return;
  status.classList.add("tz-fetch-failed");
  status.firstElementChild.textContent = status.dataset.failure;
});

// htmx itself starts only after this file has run.
track(new Promise((resolve) => (document.readyState === "complete" ? resolve() : addEventListener("load", resolve))));
start(document);
document.addEventListener("htmx:load", (event) => start(event.detail.elt));
