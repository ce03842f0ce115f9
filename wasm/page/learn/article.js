// Opens the lesson as one page, in a tab of its own, so that the run stays where it is.

import { articleOf } from "../course/list.js";
import { element } from "../lib/controls.js";
import { el } from "../lib/dom.js";
import { currentTheme } from "../lib/look.js";
import { isBuilt } from "../runtime/build.js";
import { probe } from "../runtime/program.js";

/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Toast } from "../shell/toast.js" */

/**
 * Returns the URL of the site's article on the open run, if there is one. Articles tell only a lesson's default run.
 * @param {Simulator} simulator
 */
export function articleOfRun(simulator) {
  const { scene, file } = simulator.query("shortState");
  return simulator.lesson.original && !file ? articleOf(scene) : undefined;
}

/**
 * Opens the site's article. If there is none, as in the one-file page, offline or during the build, the simulator writes
 * the page.
 * @param {Simulator} simulator
 * @param {Toast} toast
 */
export async function openArticle(simulator, toast) {
  // A browser allows a new tab only during the click.
  const tab = window.open("");
  if (!tab) {
    toast.alert("The browser did not allow a new tab.");
    return;
  }
  const { head, body, documentElement } = tab.document;
  const style = /** @type {HTMLTemplateElement} */ (element("article-style")).content.cloneNode(true);
  head.append(el("meta", { name: "viewport", content: "width=device-width, initial-scale=1" }), style);
  tab.document.title = document.title;
  documentElement.lang = "en";
  documentElement.dataset.theme = currentTheme();
  body.append(el("p", {}, "Opening the lesson…"));

  const address = articleOfRun(simulator);
  const answer = address && isBuilt("command") && await probe(address).catch(() => undefined);
  if (tab.closed) return;
  if (address && answer && answer.ok) tab.location.replace(address);
  else body.innerHTML = simulator.query("handout"); // The simulator has escaped all of the scene's text.
}
