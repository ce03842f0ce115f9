// Fetches one of the two Go programs, or the recorded logs. A static site has them gzipped, because its server may not
// compress, and the browser keeps them for a visit without a network.

const cacheName = "tabletop programs";

/**
 * @typedef {object} Program
 * @property {Response} response as it comes, perhaps gzipped
 * @property {() => Promise<void>} keep stores it; called once it has compiled, so that a proxy's error page is never kept
 */

/**
 * @param {string | URL} address of the file
 * @param {string | null | undefined} version of a static site's programs; any other server sends the file in its own way
 * @returns {Promise<Program>}
 */
export async function fetchProgram(address, version) {
  const keep = async () => {};
  if (!version) return { response: await fetch(address), keep };
  const packed = new URL(`${address}.gz?v=${version}`, location.href);
  const cache = await openCache();
  const kept = await cache?.match(packed).catch(() => undefined);
  if (kept) return { response: kept, keep };
  const response = await fetch(packed);
  if (!response.ok) return { response: await fetch(address), keep };
  if (!cache) return { response, keep };
  const copy = response.clone();
  return { response, keep: () => store(cache, packed, copy).catch(() => {}) }; // a full disk costs only the offline copy
}

// Storage may be forbidden, and a page that comes by plain http from another machine has none.
async function openCache() {
  try {
    return await caches.open(cacheName);
  } catch {
    return undefined;
  }
}

/**
 * @param {Cache} cache
 * @param {URL} address
 * @param {Response} response
 */
async function store(cache, address, response) {
  await cache.put(address, response);
  for (const old of await cache.keys(address, { ignoreSearch: true })) if (old.url !== address.href) await cache.delete(old);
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
 * Returns the plain body. The first byte tells whether it is still gzipped: some servers declare a .gz file as encoded, and
 * then the browser has unpacked it.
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
 * Prepares a static site for a visit without a network. What the worker needs is fetched late, when a class has loaded
 * the page.
 * @param {string | undefined} version
 */
export function keepForOffline(version) {
  const later = 30_000; // ms
  if (!version) return;
  (async () => {
    await navigator.serviceWorker.register("offline.js");
    await new Promise((resolve) => setTimeout(resolve, later));
    for (const name of ["worker.wasm", "recordings.zip"]) {
      const { response, keep } = await fetchProgram(name, version);
      if (!response.headers.get("Content-Type")?.startsWith("text/html")) await keep();
    }
  })().catch(() => {}); // the page works without it
}
