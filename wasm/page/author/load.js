// Loads what follows an author's files. It is a script of its own that only `tabletop serve --scenes` has, so no learner waits for it.

/** @import { Needs } from "./drafts.js" */

/**
 * Returns what is to be told of the files when the page starts.
 * @param {Needs} needs
 * @returns {Promise<string[]>}
 */
export async function followDrafts(needs) {
  if (!document.documentElement.dataset.drafts) return [];
  /** @type {typeof import("./drafts.js")} */
  const { Drafts } = await import(new URL("wasm/page/author/drafts.js", location.href).href);
  return new Drafts(needs).start();
}
