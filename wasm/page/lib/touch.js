// Touch input on the controls that are dragged.

/**
 * Keeps a drag on an element from ending in a fling. Chromium treats a quick drag as a fling even where `touch-action`
 * lets nothing scroll, and would swallow the next tap to stop it.
 * @param {HTMLElement} element
 * @param {() => boolean} [isDragging] for an element on which some gestures, such as a pinch, are left to the browser
 */
export function preventFling(element, isDragging = () => true) {
  element.addEventListener("touchmove", (event) => {
    if (event.cancelable && isDragging()) event.preventDefault();
  }, { passive: false });
}

/**
 * Lets the pointer and the keyboard move a cursor along a track.
 * @param {HTMLElement} track
 * @param {(share: number) => void} onDrag gets the pointer's position as a fraction of the track's width
 * @param {(event: KeyboardEvent) => void} onKey
 */
export function watchTrack(track, onDrag, onKey) {
  const drag = (/** @type {PointerEvent} */ { clientX }) => {
    const { left, width } = track.getBoundingClientRect();
    onDrag((clientX - left) / width);
  };
  preventFling(track);
  // Do not take the focus on a drag, so that the arrow keys still step afterwards.
  track.addEventListener("mousedown", (event) => event.preventDefault());
  track.addEventListener("pointerdown", (event) => {
    if (event.button !== 0) return;
    track.setPointerCapture(event.pointerId);
    drag(event);
  });
  track.addEventListener("pointermove", (event) => track.hasPointerCapture(event.pointerId) && drag(event));
  track.addEventListener("keydown", onKey);
}
