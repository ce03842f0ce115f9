// The latest finds, kept in the browser so that their addresses survive a reload.

/** @import { SearchResult } from "../protocol.js" */
/** @import { Asked } from "./dialog.js" */
/**
 * @typedef {object} Find
 * @property {string} name of its file, by which an address asks for it
 * @property {string} id of its scene
 * @property {Asked} asked
 * @property {SearchResult} result
 */

const key = "tabletop-finds";
const version = 1;
const mostFinds = 10;
/** In characters. A find takes about ten thousand. */
const mostStored = 1_000_000;

/** Is thrown for what a later release has stored, which must not be overwritten. */
class Newer extends Error {}

/** @param {unknown} value */
const isText = (value) => typeof value === "string";

/** @param {Find} find as it was stored, so of any shape */
function isWhole(find) {
  const { name, id, asked, result } = find ?? {};
  return [name, id, asked?.scene, asked?.text, asked?.variant, asked?.find, result?.scene].every(isText) && Number.isSafeInteger(asked.from) &&
    Array.isArray(asked.faults) && asked.faults.every(isText) && !!asked.settings && Object.values(asked.settings).every(isText) &&
    Number.isInteger(result.seeds) && Number.isInteger(result.failing) && [result.cause, result.resembles].every(isText) &&
    Array.isArray(result.cures) && result.cures.every((cure) => [cure?.variant, cure?.key, cure?.value].every(isText));
}

/**
 * Returns the finds, the oldest first, or throws why they cannot be read.
 * @returns {Find[]}
 */
export function readFinds() {
  const text = localStorage.getItem(key);
  if (text === null) return [];
  if (text.length > mostStored) throw new Error("what is stored is too large");
  let stored;
  try {
    stored = JSON.parse(text);
  } catch {
    // told below, without the parser's quotation of it
  }
  if (Number(stored?.version) > version) throw new Newer("a later release has stored it");
  if (stored?.version !== version || !Array.isArray(stored.finds) || !stored.finds.every(isWhole)) throw new Error("what is stored is damaged");
  return stored.finds;
}

/** @returns {string[]} */
export function keptNames() {
  try {
    return readFinds().map((find) => find.name);
  } catch {
    return [];
  }
}

/**
 * Stores a find in place of the oldest, and reports whether it could.
 * @param {Find} find
 */
export function keepFind(find) {
  let finds = [find];
  try {
    finds = [...readFinds(), find].slice(-mostFinds);
  } catch (error) {
    if (error instanceof Newer) return false;
  }
  for (; finds.length; finds.shift()) {
    const text = JSON.stringify({ version, finds });
    try {
      if (text.length > mostStored) continue;
      localStorage.setItem(key, text);
      return true;
    } catch {
      // blocked, or full: fewer may fit
    }
  }
  return false;
}
