// Decides when the stage is drawn, so that the browser never paints a caption together with the wrong picture.
//
// When time advances the picture, the text waits: the page is rendered once the frame is shown. When the text or the
// stage's size changes first, as after a key press, the frame is drawn and shown just before the browser paints.

/** @import { Aside } from "./aside.js" */

const animationFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));

export class Frames {
  /** The simulator's state has changed since the last frame was drawn. */
  outdated = true;
  /** Time has advanced the simulator's state since the page was last rendered. */
  moved = false;
  /** A frame must be shown before the browser paints. */
  due = false;
  held = false;
  stopped = false;
  drawnCount = 0;
  shownCount = 0;
  drawnAt = -Infinity;
  canvasSize = "";
  layout = "";

  // The code that draws the stage sets drawFrame and resizeCanvas.
  drawFrame = () => {};
  /** @type {(() => void) | undefined} fits the canvas to the picture's size, and draws */
  resizeCanvas;

  /** @type {HTMLElement[]} */
  boxes = [];
  onResize = () => {};
  onMoved = () => {};
  /** A ResizeObserver is used because its callback is the last script to run before the browser paints. */
  beforePaint = new ResizeObserver(() => this.showPresentState());

  /**
   * @param {object} needs
   * @param {HTMLElement} needs.picture holds the canvas
   * @param {Aside | undefined} needs.aside
   * @param {number} needs.intervalMs the least time between two frames of a motion
   */
  constructor({ picture, aside, intervalMs }) {
    this.picture = picture;
    this.aside = aside;
    this.intervalMs = intervalMs;
  }

  /**
   * Draws frames until it is stopped.
   * @param {object} needs
   * @param {() => boolean} needs.tick lets time pass, and reports whether the page has to be rendered
   * @param {() => void} needs.onMoved renders the page
   */
  async run({ tick, onMoved }) {
    this.onMoved = onMoved;
    while (true) {
      await animationFrame();
      if (this.stopped) return;
      try {
        this.advance(tick);
      } catch (error) {
        reportError(error); // An error in one part of the page must not stop the animation.
      }
    }
  }

  stop() {
    this.stopped = true;
    this.beforePaint.disconnect();
  }

  /**
   * @param {HTMLElement[]} boxes the elements whose sizes the picture depends on
   * @param {() => void} onResize passes the new sizes to the simulator
   */
  watchSizes(boxes, onResize) {
    this.boxes = boxes;
    this.onResize = onResize;
    for (const box of boxes) this.beforePaint.observe(box);
  }

  /** The simulator calls this when the stage has to be drawn again. */
  invalidate() {
    this.outdated = true;
  }

  /** Keeps the picture as it is until the next call of catchUp. */
  hold() {
    this.held = true;
    this.picture.classList.add("held");
  }

  /** Makes sure that the current state is shown before the browser's next paint, even if that delays the paint. */
  catchUp() {
    const isBehind = this.held || this.outdated || this.shownCount < this.drawnCount;
    this.held = false;
    this.picture.classList.remove("held");
    if (!isBehind || this.due || this.stopped) return;
    this.due = true;
    // Observing an element anew triggers the callback, even if its size has not changed.
    this.beforePaint.unobserve(document.documentElement);
    this.beforePaint.observe(document.documentElement);
  }

  /** Resolves when the browser has painted the picture of the present state. */
  async shown() {
    const wanted = this.drawnCount + (this.outdated ? 1 : 0);
    await animationFrame();
    do await animationFrame();
    while (this.shownCount < wanted && !this.stopped);
  }

  /** @param {() => boolean} tick */
  advance(tick) {
    if (this.held) return;
    if (this.measure() !== this.layout) {
      this.invalidate();
      this.catchUp();
    }
    if (this.due) {
      this.renderMotion();
      return;
    }
    if (this.aside?.busy) return;
    this.show();
    const tooEarly = performance.now() - this.drawnAt < this.intervalMs;
    if (tooEarly || this.due) return;
    this.moved = tick();
    this.draw();
    if (!this.aside) this.show();
  }

  showPresentState() {
    // Rendering below may call catchUp. Setting `due` keeps that from scheduling this method again.
    this.due = true;
    try {
      if (this.held) return;
      this.renderMotion();
      const layout = this.measure();
      if (layout !== this.layout) this.onResize();
      this.layout = layout;
      this.draw();
      this.show();
    } finally {
      this.due = false;
    }
  }

  measure() {
    return this.boxes.map((box) => `${box.clientWidth}x${box.clientHeight}`).join();
  }

  /**
   * Draws a frame if the state or the size has changed. It replaces any frame that is still being painted in the
   * background.
   */
  draw() {
    // host.js overrides the body's clientWidth and clientHeight, so these are the size of the picture.
    const size = `${document.body.clientWidth}x${document.body.clientHeight}`;
    const resize = size !== this.canvasSize && this.resizeCanvas;
    if (!this.outdated && !resize) return;
    this.outdated = false;
    this.canvasSize = size;
    this.drawnCount++;
    this.drawnAt = performance.now();
    if (resize) resize();
    else this.drawFrame();
  }

  show() {
    this.aside?.show();
    this.shownCount = this.drawnCount;
    this.renderMotion();
  }

  /** Renders the page if time has advanced the state since the last rendering. */
  renderMotion() {
    if (!this.moved) return;
    this.moved = false;
    this.onMoved();
  }
}
