// Whether the page is in the Learn layout or in Details, and what the viewer last chose.

import { writeAddress } from "./address.js";
import { currentLayout } from "./look.js";

const key = "tabletop-layout";
const version = 1;

const inAddress = () => /[?&]details\b/.test(location.search);

let chosen = inAddress() || stored()?.details === true;
let rendered = true;

/** Reports whether the page is rendered in the Learn layout. */
export const learning = () => rendered;

/**
 * Reports whether the picture hides roles, terms and logs, so that no text should speak of them.
 * @param {{diagram: string}} state
 */
export const valuesOnly = (state) => learning() && state.diagram === "values";

/**
 * Reports whether the page should use the Learn layout rather than Details. Normally the viewer's last choice decides.
 * A presented or embedded page ignores that choice, and uses Learn unless the address has the parameter `details`.
 */
export const wantsLearn = () => !(currentLayout() ? inAddress() : chosen);

/** @param {boolean} on */
export function renderLearn(on) {
  rendered = on;
  document.documentElement.toggleAttribute("data-learn", on);
}

/** @param {boolean} details */
export function chooseDetails(details) {
  chosen = details;
  const layout = currentLayout(), search = [layout, layout && details && "details"].filter(Boolean).join("&");
  if (layout || inAddress()) writeAddress(`${location.pathname}${search && "?"}${search}${location.hash}`);
  try {
    if (!layout && !(Number(stored()?.version) > version)) localStorage.setItem(key, JSON.stringify({ version, details }));
  } catch {
    // Storage is blocked or full, so the choice lasts only for this visit.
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
