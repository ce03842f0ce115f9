// Writes the page's address. Safari throws after 100 changes in ten seconds, so a drag writes once at its end, and a change that is
// refused is tried again.

const retryMs = 1000;

/** @type {{url: URL, push: boolean} | undefined} */
let pending;
let pointerDown = false;
let timer = 0;

/**
 * @param {string} address relative to the one written last
 * @param {boolean} [push] whether the browser's Back is to lead to the address before
 */
export function writeAddress(address, push = false) {
  pending = { url: new URL(address, pending?.url ?? location.href), push: push || !!pending?.push };
  flush();
}

function flush() {
  clearTimeout(timer);
  if (!pending || pointerDown) return;
  try {
    history[pending.push ? "pushState" : "replaceState"](null, "", pending.url);
    pending = undefined;
  } catch {
    timer = setTimeout(flush, retryMs);
  }
}

addEventListener("pointerdown", () => (pointerDown = true), true);
for (const type of ["pointerup", "pointercancel", "keydown", "change", "blur"]) { // a list that opens swallows the pointer's release
  addEventListener(type, (event) => {
    if (type === "blur" && event.target !== window) return;
    pointerDown = false;
    flush();
  }, true);
}
addEventListener("hashchange", () => (pending = undefined));
