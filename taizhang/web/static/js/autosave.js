// A draft is saved as one types: to the server after a pause, and in the browser at once, so that nothing is lost.
// A form without an address for that has only the draft in the browser.
const PAUSE = 1200;
const LONGEST = 60000;
const CONFLICT = 409;
const SKIPPED = new Set(["csrfmiddlewaretoken"]);

export function enhance(form) {
  const key = `draft:${form.dataset.draftKey ?? location.pathname}`;
  const status = form.querySelector("[data-draft-status]");
  const say = (name, values = {}) => {
    if (!status) return;
    status.textContent = (status.dataset[name] ?? "").replace(/\{(\w+)\}/g, (_, word) => values[word]);
    status.dataset.state = name;
  };
  const draft = { timer: 0, wait: PAUSE, sending: false, again: false };

  const later = (pause) => {
    clearTimeout(draft.timer);
    if (form.dataset.autosave) draft.timer = setTimeout(save, pause);
  };

  async function save() {
    if (draft.sending) {
      draft.again = true;
      return;
    }
    if (form.querySelector("[data-conflict]")) return say("refused");
    draft.sending = true;
    say("saving");
    try {
      const answer = await fetch(form.dataset.autosave, { method: "POST", body: content(form), headers: { "X-Autosave": "1" } });
      document.dispatchEvent(new CustomEvent("fetch:answered", { detail: { response: answer, canLeave: false } }));
      const contradicts = answer.status === CONFLICT;
      if (!contradicts && (!answer.ok || answer.redirected)) throw new Error(String(answer.status));
      draft.wait = PAUSE;
      say(contradicts ? "refused" : "saved", { time: clock() });
      if (!draft.again && !contradicts) forget(key);
    } catch {
      draft.wait = Math.min(draft.wait * 2, LONGEST);
      say("kept");
      later(draft.wait);
    }
    draft.sending = false;
    if (draft.again) {
      draft.again = false;
      later(PAUSE);
    }
  }

  const changed = () => {
    keep(key, form);
    later(PAUSE);
  };
  if (restore(key, form)) {
    say("back");
    later(PAUSE);
  }
  form.addEventListener("input", changed);
  form.addEventListener("change", changed);
  form.querySelector("[data-discard]")?.addEventListener("click", () => forget(key));
  window.addEventListener("online", () => {
    if (status?.dataset.state === "kept") later(0);
  });
  form.addEventListener("submit", () => {
    clearTimeout(draft.timer);
    keep(key, form);
    sessionStorage.setItem("draft-sent", key);
  });
}

// Files are not part of a draft: they are sent with the form itself.
function content(form) {
  const data = new FormData(form);
  for (const [name, value] of [...data.entries()]) if (value instanceof File) data.delete(name);
  return data;
}

function keep(key, form) {
  const entries = [...content(form).entries()].filter(([name]) => !SKIPPED.has(name));
  try {
    localStorage.setItem(key, JSON.stringify({ at: Date.now(), account: document.body.dataset.account, entries }));
  } catch {
    // A full or forbidden store: the server's copy is still made.
  }
}

function forget(key) {
  try {
    localStorage.removeItem(key);
  } catch {
    // Nothing was kept.
  }
}

function restore(key, form) {
  let kept = null;
  try {
    kept = JSON.parse(localStorage.getItem(key) ?? "null");
  } catch {
    return false;
  }
  if (!kept) return false;
  for (const field of form.elements) {
    if (!field.name || SKIPPED.has(field.name) || field.type === "file") continue;
    // What comes back is compared with the baseline of the page on which it was typed.
    if (field.type === "hidden" && !("baseline" in field.dataset)) continue;
    const values = kept.entries.filter(([name]) => name === field.name).map(([, value]) => value);
    if (field.type === "checkbox" || field.type === "radio") field.checked = values.includes(field.value);
    else if (field.multiple) for (const option of field.options) option.selected = values.includes(option.value);
    else if (values.length) field.value = values[[...form.elements].filter((one) => one.name === field.name).indexOf(field)] ?? values[0];
  }
  form.dispatchEvent(new CustomEvent("draft:restored", { bubbles: true }));
  return true;
}

function clock() {
  const now = new Date();
  return `${String(now.getHours()).padStart(2, "0")}:${String(now.getMinutes()).padStart(2, "0")}`;
}
