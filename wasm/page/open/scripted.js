// Converts the argument of window.tabletop.do into an intent. The argument may be any value; the simulator validates
// it.

import { anyLog } from "./loader.js";

/** @import { Intent } from "../protocol.js" */
/** @import { Loader } from "./loader.js" */
/** @typedef {{name: string, text?: string, bytes?: ArrayBufferView<ArrayBuffer> | ArrayBuffer | number[]}} GivenFile */
/** @typedef {{type?: unknown, files?: GivenFile[]} | null | undefined} Given */

/**
 * Returns the intent for a script's argument. If the intent opens logs, they are read first.
 * @param {Pick<Loader, "readLogs" | "logsOf">} loader
 * @param {Given} given
 * @returns {Promise<Intent | null>}
 */
export async function scriptedIntent(loader, given) {
  const whole = (/** @type {GivenFile} */ f) => typeof f?.name === "string" && fileBytes(f) !== undefined;
  if (given?.type === "open" && Array.isArray(given.files) && given.files.length && given.files.every(whole)) {
    const files = given.files.map((f) => ({ name: f.name, blob: new Blob([/** @type {BlobPart} */ (fileBytes(f))]) }));
    if (await anyLog(files.map((f) => f.blob))) return { type: "open", logs: await loader.readLogs(files) };
  }
  const intent = plain(given);
  return intent?.type === "open" && !intent.logs ? { ...intent, logs: await loader.logsOf(intent) } : intent;
}

/**
 * @param {Given} given
 * @returns {Intent | null}
 */
function plain(given) {
  try {
    const files = Array.isArray(given?.files) ? { files: given.files.map(fileText) } : {};
    return JSON.parse(JSON.stringify(given && typeof given === "object" && !Array.isArray(given) ? { ...given, ...files }
      : null));
  } catch {
    // The value is circular, or cannot be written as JSON.
    throw new Error("do: plain values are expected: text, numbers, true or false, lists and objects");
  }
}

/** @param {GivenFile | undefined} file */
function fileText(file) {
  const { name, text } = file ?? {};
  if (typeof text === "string") return { name, text };
  const data = /** @type {Uint8Array | undefined} */ (fileBytes(file));
  return { name, text: data && new TextDecoder().decode(data) };
}

/**
 * Returns a file's content: a Uint8Array if it was given as bytes in any form, or else its text.
 * @param {GivenFile | undefined} file
 */
function fileBytes(file) {
  const { bytes, text } = file ?? {};
  if (ArrayBuffer.isView(bytes)) return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (Array.isArray(bytes) || Object.prototype.toString.call(bytes) === "[object ArrayBuffer]") {
    return new Uint8Array(/** @type {ArrayBuffer} */ (bytes));
  }
  return text;
}
