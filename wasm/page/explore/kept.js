// Stores the latest finds in the browser, so that their addresses survive a reload.

/** @import { SearchResult } from "../protocol.js" */
/** @import { Asked } from "./dialog.js" */
/**
 * @typedef {object} Find
 * @property {string} name the file name, which identifies the find in an address
 * @property {string} id the id of the find's scene
 * @property {Asked} asked
 * @property {SearchResult} result
 */

const key = "tabletop-finds";
const version = 1;
const mostFinds = 10;
/** The most characters to store. One find takes about ten thousand. */
const mostStored = 1_000_000;

/** The error for data that a later release has stored, which must not be overwritten. */
class Newer extends Error {}

/** @param {unknown} value */
const isText = (value) => typeof value === "string";

/** @param {Find} find a value from storage, which may have any shape */
function isWhole(find) {
  const { name, id, asked, result } = find ?? {};
  if (![name, id, asked?.scene, asked?.text, asked?.variant, asked?.find, result?.scene].every(isText)) return false;
  const hasFaults = Array.isArray(asked.faults) && asked.faults.every(isText);
  const hasSettings = !!asked.settings && Object.values(asked.settings).every(isText);
  const hasNumbers = Number.isSafeInteger(asked.from) && Number.isInteger(result.seeds) && Number.isInteger(result.failing);
  const hasCause = [result.cause, result.resembles].every(isText);
  const hasCures = Array.isArray(result.cures) &&
    result.cures.every((cure) => [cure?.variant, cure?.key, cure?.value].every(isText));
  return [hasFaults, hasSettings, hasNumbers, hasCause, hasCures].every(Boolean);
}

/**
 * Returns the stored finds, the oldest first. Throws if they cannot be read.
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
    // The check below reports this. The parser's own message would quote the stored text.
  }
  if (Number(stored?.version) > version) throw new Newer("a later release has stored it");
  if (stored?.version !== version || !Array.isArray(stored.finds) || !stored.finds.every(isWhole)) {
    throw new Error("what is stored is damaged");
  }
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
 * Stores a find, dropping the oldest ones if there is no room. Reports whether it was stored.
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
      // Storage is blocked or full. Try again with fewer finds.
    }
  }
  return false;
}
