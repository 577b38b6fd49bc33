// Opens the folded cards of an entry on a wide screen, and the form that the address names, as in #log-contacts.
const WIDE = "(min-width: 721px)";

const revealTarget = () => {
  const target = document.getElementById(location.hash.slice(1));
  if (!target) return;
  for (let fold = target.closest("details"); fold; fold = fold.parentElement.closest("details")) fold.open = true;
  // A row that waits for a decision comes before the form of a new one.
  const form = target.querySelector(":scope > .tz-fold");
  if (form && !target.querySelector(".tz-log-waiting")) form.open = true;
  target.scrollIntoView();
};

export function enhance() {
  if (matchMedia(WIDE).matches) {
    for (const card of document.querySelectorAll("[data-wide-open]")) card.open = true;
  }
  addEventListener("hashchange", revealTarget);
  revealTarget();
}
