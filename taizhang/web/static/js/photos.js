// Replaces the large photos in a file input by smaller copies, unless the user asks for the originals.
// If that fails or has not finished when the form is sent, the originals go; the server checks either.
import { LONGEST, drawSmaller } from "./drawing.js";

const QUALITY = 0.85;
const NARROWEST = 2.5; // A longer picture is a scrolling screenshot, whose text would become illegible.

export function enhance(input) {
  const choice = input.parentElement.querySelector("[data-originals]");
  const wantsOriginals = choice.querySelector("input");
  let originals = [];
  let copies = [];

  const fill = () => {
    const transfer = new DataTransfer();
    for (const file of wantsOriginals.checked ? originals : copies) transfer.items.add(file);
    input.files = transfer.files;
  };

  input.addEventListener("change", async () => {
    const chosen = [...input.files];
    originals = chosen;
    choice.hidden = true;
    const made = [];
    for (const file of chosen) made.push(await shrink(file).catch(() => file)); // one at a time, for a phone's memory
    if (originals !== chosen || made.every((file) => chosen.includes(file))) return;
    copies = made;
    fill();
    choice.hidden = false;
  });
  wantsOriginals.addEventListener("change", fill);
}

// Returns a smaller copy of a large photo, and any other file as it is.
async function shrink(file) {
  if (file.type !== "image/jpeg") return file;
  const image = await createImageBitmap(file);
  const longer = Math.max(image.width, image.height);
  const isLargePhoto = longer > LONGEST && longer <= NARROWEST * Math.min(image.width, image.height);
  const content = isLargePhoto ? await drawSmaller(image, LONGEST, QUALITY) : null;
  image.close();
  if (!content || content.size >= file.size) return file;
  return new File([content], file.name, { type: content.type, lastModified: file.lastModified });
}
