// Remembers the marks on every roll that the record form has shown.
// Somebody who is not on the roll of another day or kind then has the same marks on coming back.
const INPUTS = "#roll input:not([type=hidden], [type=search])";

const isChoice = ({ type }) => type === "checkbox" || type === "radio";
const identify = (input) => (isChoice(input) ? `${input.name} ${input.value}` : input.name);
const nameState = (input) => (isChoice(input) ? "checked" : "value");

export class Marks {
  constructor(form) {
    this.form = form;
    this.states = new Map();
  }

  remember() {
    for (const input of this.listInputs()) this.states.set(identify(input), input[nameState(input)]);
  }

  // Returns whether any input has changed.
  restore() {
    const known = this.listInputs().filter((input) => this.states.has(identify(input)));
    const changed = known.filter((input) => input[nameState(input)] !== this.states.get(identify(input)));
    for (const input of changed) input[nameState(input)] = this.states.get(identify(input));
    if (!changed.length) return false;
    document.dispatchEvent(new CustomEvent("roll:ask"));
    this.form.dispatchEvent(new Event("input")); // The draft is saved again.
    return true;
  }

  listInputs() {
    return [...this.form.querySelectorAll(INPUTS)].filter(({ name }) => name);
  }
}
