// Loads the script that follows changes to an author's files. Only `tabletop serve --scenes` has that script, so
// learners never download it.

/** @import { Needs } from "./drafts.js" */

/**
 * Starts following the author's files, if the server offers any. Returns the problems to show when the page starts.
 * @param {Needs} needs
 * @returns {Promise<string[]>}
 */
export async function followDrafts(needs) {
  if (!document.documentElement.dataset.drafts) return [];
  /** @type {typeof import("./drafts.js")} */
  const { Drafts } = await import(new URL("wasm/page/author/drafts.js", location.href).href);
  return new Drafts(needs).start();
}
