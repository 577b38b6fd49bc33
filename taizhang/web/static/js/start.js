// Imports a module only when the page has an element for it, and checks again whenever htmx loads new content.
// The modules' addresses come from js/settings.js, which web/ui/assets.py generates.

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

// A submitted draft is deleted only once the response has arrived, because the connection may drop before that.
// A page reached by Back, by a typed address or by a link of failure.html does not count as a response.
const sent = sessionStorage.getItem("draft-sent");
const arrival = performance.getEntriesByType("navigation")[0]?.type;
if (sent && arrival === "navigate" && document.referrer) localStorage.removeItem(sent);
if (arrival !== "reload") sessionStorage.removeItem("draft-sent");

// Offices share computers, so drafts are deleted on signing out, when someone else signs in, and after three days.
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

// The server cannot list a draft that was typed without a connection.
const unsent = document.querySelector("[data-unsent-drafts]");
for (const key of unsent ? Object.keys(localStorage) : []) {
  const page = key.startsWith("draft:") && JSON.parse(localStorage.getItem(key)).page;
  if (!page) continue;
  const link = Object.assign(document.createElement("a"), { href: page.address, textContent: page.title });
  unsent.querySelector(".tz-alert-body").appendChild(document.createElement("p")).append(link);
  unsent.hidden = false;
}

// The second click of a double click would send the form again, and the answer to the first would never be seen.
document.addEventListener("click", (event) => {
  if (event.detail > 1 && event.target.closest("form[method=post] button")) event.preventDefault();
});

// htmx itself starts only after this file has run.
track(new Promise((resolve) => (document.readyState === "complete" ? resolve() : addEventListener("load", resolve))));
start(document);
document.addEventListener("htmx:load", (event) => start(event.detail.elt));
