// A number that was just asked for: a phone dials it; at a desk it stays to be read.
export function enhance(link) {
  link.focus();
  if (matchMedia("(pointer: coarse)").matches) link.click();
}
