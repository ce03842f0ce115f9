// Writes the page's address. Safari throws after 100 changes in ten seconds, so a drag writes only once, at its end,
// and a refused change is retried.

const retryMs = 1000;

/** @type {{url: URL, push: boolean} | undefined} */
let pending;
let pointerDown = false;
let timer = 0;

/**
 * @param {string} address the new address, relative to the last one
 * @param {boolean} [push] whether to add an entry to the browser's history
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
// An opening <select> swallows pointerup, so other events must end a drag too.
for (const type of ["pointerup", "pointercancel", "keydown", "change", "blur"]) {
  addEventListener(type, (event) => {
    if (type === "blur" && event.target !== window) return;
    pointerDown = false;
    flush();
  }, true);
}
addEventListener("hashchange", () => (pending = undefined));
