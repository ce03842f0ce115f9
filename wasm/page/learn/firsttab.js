// Makes what a stop asks for the first stop of Tab: the answers of a question or a decision, or else a task's move.
// The focus stays where it is until Tab is pressed, so that Enter on the button Step goes on stepping.

const askedFor = ["#ask .answer", "#decision button", "#task-move"];

export class FirstTab {
  place = "";
  isUsed = false;

  constructor() {
    document.addEventListener("keydown", (event) => this.key(event));
  }

  /** @param {import("../protocol.js").State} state */
  render({ scene, screen, step }) {
    const place = [scene, screen, step].join();
    if (place !== this.place) this.isUsed = false;
    this.place = place;
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    const hasModifier = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
    if (event.key !== "Tab" || hasModifier || this.isUsed) return;
    const focused = document.activeElement;
    const target = /** @type {HTMLElement | undefined} */ (askedFor.map((selector) => document.querySelector(selector))
      .find((found) => found?.getClientRects().length));
    if (!target || focused?.closest("dialog, #menu, #side, #front")) return;
    this.isUsed = true;
    if (focused?.matches(askedFor.join())) return;
    target.focus();
    if (document.activeElement === target) event.preventDefault();
  }
}
