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
