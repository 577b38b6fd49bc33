// Writes the last screen of the record form from its inputs, so that it shows what will be sent, also while offline.
import { describeRoll } from "./record-roll.js";

const LONGEST_TEXT = 120; // The number of characters of the minutes to show.
const FIELDS = "input:not([type=hidden], [type=search]), select, textarea";

export function showAnswers(form) {
  const list = form.querySelector("[data-answers]");
  const words = list.dataset;
  const hasFiles = form.elements.files.files.length > 0 || form.querySelector("li:not([hidden]) > .tz-photo-remove") !== null;
  for (const note of form.querySelectorAll("[data-unless-files]")) note.hidden = hasFiles;
  for (const row of list.querySelectorAll("[data-answer]")) {
    const code = row.dataset.answer;
    const part = document.getElementById(code).closest("[data-part]");
    const notes = [...part.querySelectorAll("[data-notes] > :not([hidden])")].map(copyNote);
    const lines = (READERS[code] ?? readFields)(part, words).filter(Boolean);
    row.hidden = !(lines.length || notes.length || "always" in row.dataset);
    if (!lines.length && !notes.length) lines.push(words.nothing);
    row.querySelector("dd").replaceChildren(...lines.map(createLine), ...notes);
  }
  labelRoll(list.querySelector("[data-answer=roll]"), form.elements.roll_key.dataset);
}

export function isFilled(part) {
  const words = part.closest("form").querySelector("[data-answers]").dataset;
  return (READERS[part.id] ?? readFields)(part, words).some(Boolean);
}

// A talk and the collection of dues have no attendance.
function labelRoll(row, { label, change }) {
  row.querySelector("dt").textContent = label;
  row.querySelector("a").setAttribute("aria-label", change);
}

const READERS = {
  kinds: (part, words) => [readTexts(part, ":checked + span > b").join(words.comma)],
  // The default title only repeats the kinds.
  title: (part) => [...part.querySelectorAll("input")].filter(({ value, dataset }) => value !== dataset.suggested).map(readValue),
  times: (part, words) => {
    const [start, end] = [...part.querySelectorAll("input")].map(readValue);
    if (start && end) return [`${start}–${end}`];
    return [start && words.from.replace("{time}", start), end && words.until.replace("{time}", end)];
  },
  minutes: (part) => readFields(part).map((text) => (text.length > LONGEST_TEXT ? `${text.slice(0, LONGEST_TEXT)}…` : text)),
  decisions: readRows,
  ballots: readRows,
  roll: readPeople,
};

function readPeople(part, words) {
  const roll = part.querySelector("[data-record-roll]");
  const lines = roll ? describeRoll(roll, words) : [];
  for (const numbers of part.querySelectorAll(".tz-times")) lines.push(...readFields(numbers));
  for (const list of part.querySelectorAll("[data-names]")) {
    const names = [...list.querySelectorAll(":checked + label .tz-roll-name")].map((name) => name.firstChild.textContent);
    if (names.length) lines.push(list.dataset.names + words.colon + names.join(words.comma));
  }
  return lines;
}

function readRows(part) {
  return [...part.querySelectorAll("[data-row]")].map((row) => {
    const texts = readFields(row);
    const unticked = [...row.querySelectorAll("[data-otherwise]:not(:checked)")].map(({ dataset }) => dataset.otherwise);
    return texts.length ? [...texts, ...unticked].join(" · ") : "";
  });
}

function readFields(element) {
  return [...element.querySelectorAll(FIELDS)].map(readValue).filter(Boolean);
}

function readValue(field) {
  const label = field.labels[0]?.textContent.trim();
  if (field.type === "checkbox") return field.checked ? label : "";
  if (!field.value.trim()) return "";
  if (field.type === "date") return formatDay(field.valueAsDate);
  if (field.options) return field.selectedOptions[0].textContent.trim();
  return field.inputMode ? `${field.labels[0].firstChild.textContent.trim()} ${field.value}` : field.value.trim();
}

function formatDay(day) {
  return day.toLocaleDateString(document.documentElement.lang, { dateStyle: "long", timeZone: "UTC" });
}

function readTexts(element, selector) {
  return [...element.querySelectorAll(selector)].map(({ textContent }) => textContent);
}

function copyNote({ childNodes, dataset }) {
  const note = Object.assign(document.createElement("p"), { className: "tz-record-note" });
  note.append(...[...childNodes].map((node) => node.cloneNode(true)));
  note.dataset.weight = dataset.weight;
  return note;
}

function createLine(text) {
  return Object.assign(document.createElement("p"), { className: "tz-answer-text", textContent: text });
}
