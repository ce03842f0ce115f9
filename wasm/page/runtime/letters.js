// Measures and draws, with the system's fonts, the letters that the program's own fonts lack.

/** @type {CanvasRenderingContext2D | undefined} */
let context;

/**
 * @param {number} weight
 * @param {number} size the font size in pixels
 */
function contextWithFont(weight, size) {
  context ??= /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d",
    { willReadFrequently: true }));
  context.font = `${weight} ${size}px system-ui, sans-serif`;
  return context;
}

/**
 * Returns a letter's advance in ems.
 * @param {string} letter
 * @param {number} weight
 */
export function letterWidth(letter, weight) {
  const size = 100;
  return contextWithFont(weight, size).measureText(letter).width / size;
}

/**
 * Returns a letter's coverage of each pixel, and its bounding box relative to the pen's position.
 * @param {string} letter
 * @param {number} weight
 * @param {number} size the font size in pixels
 * @param {number} shift the pen's offset to the right, as a fraction of a pixel
 */
export function drawLetter(letter, weight, size, shift) {
  const ink = contextWithFont(weight, size).measureText(letter);
  const left = Math.floor(-ink.actualBoundingBoxLeft) - 1;
  const right = Math.ceil(ink.actualBoundingBoxRight) + 2;
  const top = Math.floor(-ink.actualBoundingBoxAscent) - 1;
  const bottom = Math.ceil(ink.actualBoundingBoxDescent) + 1;
  const width = right - left;
  const height = bottom - top;

  Object.assign(contextWithFont(weight, size).canvas, { width, height }); // Resizing clears the canvas, and resets its font.
  const cleared = contextWithFont(weight, size);
  cleared.fillText(letter, shift - left, -top);
  const { data } = cleared.getImageData(0, 0, width, height);
  return { left, top, right, bottom, coverage: data.filter((_, i) => i % 4 === 3) };
}
