// Shows the record form one screen at a time: the day and content, the roll, and the answers, where alone it can be
// submitted. The kinds come first if none is known, and further details are a side screen of the answers.
import { isFilled, showAnswers } from "./record-answers.js";
import { Marks } from "./record-marks.js";
import { Preview } from "./record-preview.js";

const STEPS = ["content", "roll", "answers"];
const FIELDS = "input:not([type=hidden]), select, textarea";
const SETTLING = 500; // milliseconds for which a new screen or warning takes no tap

export function enhance(form) {
  new Screens(form).start();
}

class Screens {
  constructor(form) {
    this.form = form;
    this.page = form.parentElement;
    this.preview = new Preview(form, new Marks(form));
    this.next = form.querySelector("[data-next]");
    this.submit = form.querySelector("[data-file]");
    this.screen = "";
    this.isChanging = "answered" in form.dataset; // The user came from the answers, and returns to them.
    this.seenRoll = this.isChanging ? this.rollKey : null;
    this.seenParts = new Set();
    this.seenWarnings = new Set();
    this.isBusy = false;
    this.isChecked = false;
  }

  get rollKey() {
    return this.form.elements.roll_key.value;
  }

  get hasSeenRoll() {
    return this.seenRoll === this.rollKey || this.form.querySelector("[data-nobody]") !== null;
  }

  get kinds() {
    return [...this.form.querySelectorAll("[name=institutions]:checked")];
  }

  start() {
    this.listen();
    if ("restored" in this.form.dataset) this.adoptDraft();
    if (this.isChanging) this.acceptWarnings();
    const earlier = history.state?.record;
    const wanted = this.findStart();
    if (earlier && !this.form.querySelector(".tz-wrong")) {
      this.seenRoll = earlier.seenRoll;
      this.open(earlier.screen, { isNewEntry: false });
    } else if (wanted) this.reveal(wanted, { isNewEntry: false });
    else this.open(this.isChanging ? "answers" : this.kinds.length ? "content" : "kinds", { isNewEntry: false });
    if (this.screen === "answers") this.refreshAnswers();
  }

  // The browser's draft is newer than the one from which the server drew the page.
  adoptDraft() {
    this.preview.forgetAllNotes();
    if (!this.preview.isRollOutdated) return;
    this.preview.discardRoll();
    this.waitForPreview();
  }

  findStart() {
    const { start } = this.form.dataset;
    return this.form.querySelector(".tz-wrong") ?? (start && document.getElementById(start)) ?? this.form.querySelector("#questioned");
  }

  listen() {
    const { form } = this;
    this.next.addEventListener("click", () => this.advance());
    form.querySelector("[data-more]").addEventListener("click", () => {
      this.isChanging = true;
      this.open("more");
    });
    this.page.addEventListener("click", (event) => this.followLink(event));
    form.addEventListener("click", ({ target }) => {
      if (target.dataset.removeKind) this.removeKind(target.dataset.removeKind);
      if (target.dataset.removeTopic) this.removeTopic(target.dataset.removeTopic);
    });
    form.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" || event.isComposing || event.defaultPrevented) return;
      if (event.repeat && !event.target.matches("textarea")) return event.preventDefault();
      if (event.target.matches("input:not([type=file])") && this.screen !== "answers") this.advance();
    });
    form.addEventListener("input", ({ target }) => this.preview.forgetNotes(target.closest("[data-part]")));
    form.addEventListener("change", ({ target }) => this.followChange(target));
    form.addEventListener("draft:restored", () => {
      this.adoptDraft();
      this.foldEmptyParts();
      this.draw();
      if (this.screen === "answers") this.refreshAnswers();
    });
    this.preview.element.addEventListener("retry", () => {
      if (this.screen === "answers") this.refreshAnswers();
    });
    form.addEventListener("invalid", () => this.revealInvalid(), { capture: true });
    form.addEventListener("submit", (event) => this.checkSubmission(event));
    window.addEventListener("popstate", ({ state }) => {
      if (!state?.record) return;
      this.isChanging = false;
      this.open(state.record.screen, { isNewEntry: false });
      if (this.screen === "answers") this.refreshAnswers();
    });
  }

  followLink(event) {
    const link = event.target.closest("a");
    if (link?.matches("[href^='#']")) {
      event.preventDefault();
      this.isChanging = true;
      this.reveal(document.getElementById(link.hash.slice(1)) ?? this.submit);
    } else if (link?.matches("[data-back]") && history.state?.record?.depth) {
      event.preventDefault();
      history.back();
    } else if (link?.matches("[data-back]") && this.findPrevious()) {
      event.preventDefault();
      this.open(this.findPrevious(), { isNewEntry: false });
    }
  }

  // After a refusal the page begins in the middle, and the browser's history has no earlier screen.
  findPrevious() {
    return { more: "answers", roll: "content", answers: "content" }[this.screen];
  }

  followChange(target) {
    if (target.name === "institutions") {
      this.form.querySelector("[data-no-kind]").hidden = true;
      this.draw();
    } else if (target.name === "update_roll") this.preview.refresh();
    else if (this.screen === "answers") this.refreshAnswers();
  }

  async refreshAnswers() {
    showAnswers(this.form);
    await this.preview.refresh();
    showAnswers(this.form);
    this.acceptWarnings();
  }

  // A kind that was confirmed in the planned agenda is unticked there, so that its topic leaves the record too.
  async removeKind(code) {
    const shortenedRoll = this.seenRoll?.replace(`-${code}`, "");
    const planned = this.form.querySelector(`[data-kind="${code}"]:checked`);
    (planned ?? this.kinds.find(({ value }) => value === code))?.click();
    this.preview.forgetNotes(this.form.querySelector("[data-part=roll]"));
    await this.waitForPreview();
    if (this.rollKey === shortenedRoll) this.seenRoll = shortenedRoll; // The roll has only lost a list of names.
    this.resume();
  }

  async removeTopic(topic) {
    const { topics } = this.form.elements;
    topics.value = topics.value.split("\n").filter((line) => line.trim() !== topic).join("\n");
    topics.dispatchEvent(new Event("input", { bubbles: true }));
    await this.waitForPreview();
    this.resume();
  }

  // The button that had the focus has gone with its note.
  resume() {
    showAnswers(this.form);
    (this.screen === "answers" ? this.submit : this.next).focus({ preventScroll: true });
  }

  async advance() {
    if (this.isBusy || "settling" in this.form.dataset) return;
    await this.openNext();
    this.settle();
  }

  // The second tap of a double tap would land on what has just appeared, and pass or submit it unseen.
  settle() {
    this.form.dataset.settling = "";
    setTimeout(() => delete this.form.dataset.settling, SETTLING);
  }

  async openNext() {
    const invalid = [...this.form.querySelectorAll(FIELDS)].find((field) => !field.validity.valid && this.isOnScreen(field));
    if (invalid) return void invalid.reportValidity();
    if (!this.kinds.length) {
      const demand = this.form.querySelector("[data-no-kind]");
      demand.hidden = false;
      return this.reveal(demand);
    }
    if (this.screen === "kinds") return this.open("content");
    if (this.screen === "roll") this.seenRoll = this.rollKey;
    const isAnswered = await this.waitForPreview();
    if (isAnswered && this.preview.isRollRefused) return; // failures.js has said why. Offline, the user may go on.
    if (!this.stopAtOpenQuestion()) this.open(this.screen === "content" && this.needsRoll() ? "roll" : "answers");
  }

  needsRoll() {
    return !this.isChanging && !this.form.querySelector("[data-nobody]");
  }

  async waitForPreview() {
    this.isBusy = true;
    this.next.setAttribute("aria-disabled", "true");
    const isAnswered = await this.preview.refresh();
    this.next.removeAttribute("aria-disabled");
    this.isBusy = false;
    return isAnswered;
  }

  // Shows the first thing that the user has yet to see or to correct, and returns whether there was one.
  stopAtOpenQuestion() {
    const screens = this.hasSeenRoll ? ["kinds", "content", "roll", "more"] : ["kinds", "content"];
    const notes = [...this.form.querySelectorAll("[data-notes] > *")].filter((note) => screens.includes(this.findScreen(note)));
    const note = notes.find(({ dataset, textContent }) => {
      return dataset.weight === "refusal" || (dataset.weight === "warning" && !this.seenWarnings.has(textContent));
    });
    if (note) {
      this.reveal(note);
      this.acceptWarnings();
      return true;
    }
    if (!this.hasSeenRoll) {
      this.preview.forgetNotes(this.form.querySelector("[data-part=roll]")); // Nobody has been asked about it yet.
      const wasSubmitting = this.screen === "answers";
      this.open("roll");
      this.form.querySelector("[data-other-roll]").hidden = !wasSubmitting;
      return true;
    }
    const unasked = this.listNeededParts().find((part) => part.dataset.askedOn === "more" && !this.seenParts.has(part));
    if (!unasked || (this.screen === "content" && this.needsRoll()) || "answered" in this.form.dataset) return false;
    this.seenParts.add(unasked);
    this.reveal(unasked);
    return true;
  }

  // A warning that was on the screen has been read, and stops the form no more. The answers show every warning.
  acceptWarnings() {
    const showsAll = !this.screen || this.screen === "answers";
    for (const note of this.form.querySelectorAll("[data-notes] > *")) {
      if (showsAll || this.isOnScreen(note)) this.seenWarnings.add(note.textContent);
    }
  }

  // The answers may be out of date after Forward, or after a preview was lost, and the day may have another roll.
  async checkSubmission(event) {
    if (this.isChecked) return;
    if (event.submitter !== this.submit || (this.preview.isCurrent && this.hasSeenRoll)) return;
    event.preventDefault();
    if (this.isBusy) return;
    const isAnswered = await this.waitForPreview();
    showAnswers(this.form);
    this.form.querySelector("[data-unsent]").hidden = isAnswered; // This outlasts the notice of a lost connection.
    if (!isAnswered || this.preview.isRollRefused) return;
    if (this.stopAtOpenQuestion()) this.settle();
    else setTimeout(() => this.submitChecked());
  }

  // A busy server may have refused the preview. It checks the record again when that is submitted.
  submitChecked() {
    this.isChecked = true;
    this.submit.click();
    this.isChecked = false;
  }

  revealInvalid() {
    const field = [...this.form.querySelectorAll(FIELDS)].find(({ validity }) => !validity.valid);
    if (field && !field.offsetParent) this.reveal(field);
  }

  listNeededParts() {
    const codes = this.kinds.flatMap((box) => box.dataset.needs.split(" "));
    return [...this.form.querySelectorAll("[data-asked-on]")].filter((part) => codes.includes(part.id));
  }

  findScreen(element) {
    const part = element.closest("[data-screen]");
    if (!part) return this.screen;
    return this.listNeededParts().includes(part) ? part.dataset.askedOn : part.dataset.screen;
  }

  isOnScreen(element) {
    return this.findScreen(element).split(" ").includes(this.screen);
  }

  reveal(element, options) {
    const screen = this.findScreen(element);
    if (screen !== this.screen) this.open(screen, options);
    for (let fold = element.closest("details"); fold; fold = fold.parentElement.closest("details")) fold.open = true;
    const isList = ["kinds", "roll"].includes(element.id);
    const target = element.matches(`${FIELDS}, [tabindex]`) ? element : isList ? null : element.querySelector(FIELDS);
    target?.focus();
    if (element.matches(".tz-wrong")) element.scrollIntoView({ block: "nearest" });
  }

  open(screen, { isNewEntry = true } = {}) {
    const isFirst = this.screen === "";
    if (!isFirst) this.page.querySelector("[data-errors]")?.remove();
    for (const note of this.form.querySelectorAll("[data-other-roll], [data-unsent]")) note.hidden = true;
    const depth = (history.state?.record?.depth ?? 0) + Number(isNewEntry);
    const state = { ...history.state, record: { screen, depth, seenRoll: this.seenRoll } };
    history[isNewEntry ? "pushState" : "replaceState"](state, "");
    this.screen = screen;
    this.foldEmptyParts();
    this.draw();
    if (screen === "answers") showAnswers(this.form);
    if (isFirst) return;
    scrollTo({ top: 0, behavior: "instant" });
    const first = this.form.querySelector(":scope > :is(h2, section):not([hidden])");
    first.tabIndex = -1;
    first.focus({ preventScroll: true });
  }

  foldEmptyParts() {
    for (const part of this.form.querySelectorAll("details[data-part]")) part.open = isFilled(part);
  }

  draw() {
    this.form.dataset.shown = this.screen;
    for (const element of this.form.querySelectorAll("[data-screen]")) element.hidden = !this.isOnScreen(element);
    if (this.screen !== "more") for (const part of this.listNeededParts()) part.open = true;
    const step = STEPS.indexOf(this.screen) + 1;
    this.page.querySelector("[data-progress]").textContent = step ? `${step} / ${STEPS.length}` : "";
    const names = this.kinds.map((box) => box.parentElement.querySelector("b").textContent);
    this.page.querySelector("[data-chosen-kinds]").textContent = names.map((name) => ` · ${name}`).join("");
  }
}
