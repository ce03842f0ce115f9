// Whether the page is in the Learn layout or in Details, and what the viewer last chose.

import { writeAddress } from "./address.js";

const key = "tabletop-layout";
const version = 1;

const root = document.documentElement;
const inAddress = () => /[?&]details\b/.test(location.search);

let chosen = inAddress() || stored()?.details === true;

export const learning = () => "learn" in root.dataset;

/**
 * Reports whether the picture hides roles, terms and logs, so that no text should speak of them.
 * @param {{diagram: string}} state
 */
export const valuesOnly = (state) => learning() && state.diagram === "values";

/**
 * Sets the layout. A room and another page get Learn, unless their address says otherwise.
 * @param {boolean} needsDetails what is shown has no Learn layout
 * @param {boolean} [needsLearn] it has no other
 */
export function applyLearning(needsDetails, needsLearn) {
  const details = !needsLearn && (needsDetails || (root.dataset.layout ? inAddress() : chosen));
  if (details === learning()) root.toggleAttribute("data-learn", !details);
}

/** @param {boolean} details */
export function chooseDetails(details) {
  chosen = details;
  const { layout } = root.dataset, search = [layout, layout && details && "details"].filter(Boolean).join("&");
  if (layout || inAddress()) writeAddress(`${location.pathname}${search && "?"}${search}${location.hash}`);
  try {
    if (!layout && !(Number(stored()?.version) > version)) localStorage.setItem(key, JSON.stringify({ version, details }));
  } catch {
    // blocked or full: the choice lasts for this visit
  }
}

/** @returns {{version?: number, details?: boolean} | null} */
function stored() {
  try {
    return JSON.parse(localStorage.getItem(key) ?? "null");
  } catch {
    return null;
  }
}
