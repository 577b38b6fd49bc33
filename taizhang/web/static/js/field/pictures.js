// Photos become smaller on the phone: quicker to send, and what the camera noted of time and place never leaves it.
import { LONGEST, drawSmaller } from "../drawing.js";

const SMALL = 240;
const MOST = 20 * 1024 * 1024; // bytes that the server takes

// { content, small } of a photo; null when it cannot be opened here and is too large to be sent as it is.
export async function shrink(file) {
  const image = await createImageBitmap(file).catch(() => null);
  if (!image) return file.size > MOST ? null : { content: file, small: null };
  const [content, small] = await Promise.all([drawSmaller(image, LONGEST, 0.85), drawSmaller(image, SMALL, 0.7)]);
  image.close();
  return { content, small };
}

// A pad to sign on with a finger, a pen or a mouse; `taken` answers the signature, or null while there is none.
export function pad(canvas) {
  const pen = canvas.getContext("2d");
  let signed = false;
  const clear = () => {
    canvas.width = canvas.clientWidth * 2 || 600;
    canvas.height = canvas.clientHeight * 2 || 300;
    Object.assign(pen, { lineWidth: 5, lineCap: "round", lineJoin: "round", strokeStyle: "#111" });
    signed = false;
  };
  const at = (event) => [(event.offsetX * canvas.width) / canvas.clientWidth, (event.offsetY * canvas.height) / canvas.clientHeight];
  canvas.addEventListener("pointerdown", (event) => {
    if (!signed) clear();
    canvas.setPointerCapture(event.pointerId);
    pen.beginPath();
    pen.moveTo(...at(event));
  });
  canvas.addEventListener("pointermove", (event) => {
    if (!event.buttons) return;
    pen.lineTo(...at(event));
    pen.stroke();
    signed = true;
  });
  return { clear, taken: async () => (signed ? { content: await drawSmaller(canvas, LONGEST, 0.9), small: await drawSmaller(canvas, SMALL, 0.8) } : null) };
}
