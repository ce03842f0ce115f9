// Makes a press reach the control that it began on. A browser sends a click only if the press also ends on that element,
// but a running cluster changes the page between the two.

/** A press that travels farther than this many CSS pixels is meant to be cancelled. */
const tolerance = 10;
/** After a touch, the click comes a little later than the release. */
const clickDelayMs = 100;

/** @type {{control: Element, x: number, y: number} | undefined} */
let press;
/** @type {Map<Element, () => void>} The changes that wait for the end of the press. */
const postponed = new Map();
let timer = 0;
/** @type {{control?: Element | null, x: number, y: number}} The last click. */
let clicked = { x: NaN, y: NaN };

/**
 * Changes the children of an element. If one of them is being pressed, the change waits for the click.
 * @param {Element} element
 * @param {() => void} change replaces any earlier change of that element that still waits
 */
export function changeUnlessPressed(element, change) {
  postponed.delete(element);
  if (press && element.contains(press.control)) postponed.set(element, change);
  else change();
}

function end() {
  clearTimeout(timer);
  press = undefined;
  const changes = [...postponed.values()];
  postponed.clear();
  for (const change of changes) change();
}

/** @param {PointerEvent} event */
function begin({ target, button, clientX, clientY }) {
  end();
  const control = /** @type {Element} */ (target).closest?.("button, a[href], tbody tr");
  if (control && button === 0) press = { control, x: clientX, y: clientY };
}

/**
 * Hands a click to the pressed control if the pointer has stayed, but the page has moved that control away.
 * @param {MouseEvent} event
 */
function deliver(event) {
  if (!press) return;
  const { control, x, y } = press;
  press = undefined;
  clearTimeout(timer);
  timer = setTimeout(end); // The click's handlers must still find the control in the page.
  const hasStayed = Math.hypot(event.clientX - x, event.clientY - y) <= tolerance;
  if (!hasStayed || control.contains(/** @type {Node} */ (event.target))) return;
  event.stopImmediatePropagation();
  event.preventDefault();
  if (!control.matches(":disabled")) control.dispatchEvent(new MouseEvent("click", event));
}

/**
 * Ignores the second click of a double click if the first has put another control under the pointer. A control that was
 * only drawn anew counts as the same.
 * @param {MouseEvent} event
 */
function ignoreStray(event) {
  const first = clicked, control = /** @type {Element} */ (event.target).closest?.("button, a[href]");
  clicked = { control, x: event.clientX, y: event.clientY };
  // A touch screen also counts a quick tap at some distance as the second of two.
  const isSecond = event.detail > 1 && Math.hypot(clicked.x - first.x, clicked.y - first.y) <= tolerance;
  if (!isSecond || !control || control.textContent === first.control?.textContent) return;
  event.stopImmediatePropagation();
  event.preventDefault();
}

/** @param {Document} page */
export function watchPresses(page) {
  page.addEventListener("pointerdown", begin, true);
  page.addEventListener("click", deliver, true);
  page.addEventListener("click", ignoreStray, true);
  page.addEventListener("pointerup", () => (timer = setTimeout(end, clickDelayMs)), true);
  // A context menu and the list of a <select> swallow the release.
  for (const type of ["pointercancel", "contextmenu", "change"]) page.addEventListener(type, end, true);
  page.defaultView?.addEventListener("blur", () => press && page.contains(press.control) && end());
}
