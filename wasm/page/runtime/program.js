// Fetches one of the two Go programs, or the recordings. A static site has gzipped copies, because its server may
// not compress. The browser caches those for offline visits, and the site's service worker removes old versions.

const cacheName = "tabletop programs";

/** @type {WebAssembly.Module} */
let running;

/** @param {WebAssembly.Module} module the page's own program */
export function shareWithWorkers(module) {
  running = module;
}

/** Returns the page's own compiled program, which workers run too. */
export const pageProgram = async () => running;

/**
 * @typedef {object} Program
 * @property {Response} response the response, which may be gzipped
 * @property {() => Promise<void>} keep caches the program. Call it after compiling, so that no error page is cached.
 */

/**
 * @param {string | URL} address the file's URL
 * @param {string | null | undefined} version the version of a static site's programs; other servers have none
 * @param {RequestPriority} [priority]
 * @returns {Promise<Program>}
 */
export async function fetchProgram(address, version, priority) {
  const keep = async () => {};
  if (!version) return { response: await fetch(address), keep };
  const packed = new URL(`${address}.gz?v=${version}`, location.href);
  const cache = await openCache();
  const kept = await cache?.match(packed).catch(() => undefined);
  if (kept) return { response: kept, keep };
  // After a deployment the server has the new program under the same name, but no longer the folder of this script.
  const ownScript = probe(import.meta.url).catch(() => undefined);
  const [response, script] = await Promise.all([fetch(packed, { priority }), ownScript]);
  if (script?.status === 404) return { response: script, keep };
  if (!response.ok) return { response: await fetch(address), keep };
  if (!cache) return { response, keep };
  const copy = response.clone();
  // If storing fails, only the offline copy is lost.
  return { response, keep: () => cache.put(packed, copy).catch(() => {}) };
}

/**
 * Asks the server whether it has a file, without loading that. Some hosts answer every HEAD request with 404, so it asks
 * for one byte. The query keeps the service worker from answering.
 * @param {string} address
 */
export async function probe(address) {
  const response = await fetch(`${address}?probe`, { headers: { Range: "bytes=0-0" }, cache: "no-store" });
  response.body?.cancel().catch(() => {});
  return response;
}

/**
 * Returns the error for a program that the server has not sent.
 * @param {string} name
 * @param {Response} response
 */
export function refusal(name, { status }) {
  const advice = status === 404 ? ". If the site has been updated, reload the page" : "";
  return new Error(`${name}: the server answered ${status}${advice}`);
}

// Returns the cache, or undefined if there is none. Storage may be blocked, and a page served over plain HTTP from
// another machine has no Cache API.
async function openCache() {
  try {
    return await caches.open(cacheName);
  } catch {
    return undefined;
  }
}

/**
 * Returns a response that WebAssembly can compile.
 * @param {Response} response
 */
export async function compilable(response) {
  if (response.headers.get("Content-Type")?.startsWith("application/wasm") && !response.url.includes(".gz")) return response;
  return new Response(await unpacked(response), { headers: { "Content-Type": "application/wasm" } });
}

/**
 * Returns the uncompressed body. It checks the first byte for gzip, because some servers send a .gz file with
 * Content-Encoding, and the browser has then already decompressed it.
 * @param {Response} response
 */
export async function unpacked(response) {
  if (!response.body) return null;
  const [head, whole] = response.body.tee(), reader = head.getReader();
  const gzipped = (await reader.read()).value?.[0] === 0x1f;
  reader.cancel().catch(() => {});
  return gzipped ? whole.pipeThrough(new DecompressionStream("gzip")) : whole;
}

/**
 * Prepares a static site for offline visits. The recorded lessons are fetched after a delay, so that they do not
 * slow down a whole class that is loading the page. The reader of logs is fetched only to replace an earlier version.
 * @param {string | undefined} version
 */
export function keepForOffline(version) {
  const later = 30_000; // In milliseconds.
  if (!version) return;
  (async () => {
    const registration = await navigator.serviceWorker.register("offline.js");
    await new Promise((resolve) => setTimeout(resolve, later));
    const cache = await openCache();
    for (const name of ["recordings.json", "worker.wasm", "recordings.zip"]) {
      if (name !== "recordings.json" && !(await cache?.match(`${name}.gz`, { ignoreSearch: true }))) continue;
      const { response, keep } = await fetchProgram(name, version, "low");
      if (!response.headers.get("Content-Type")?.startsWith("text/html")) await keep();
    }
    await registration.update(); // After a deployment, the new service worker takes over only now that these are stored.
  })().catch(() => {}); // The page works without the offline copy.
}
