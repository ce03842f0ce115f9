// This is the service worker of a static site. It tries the network first, so that a new version is used at once, and
// falls back to its cache. It does not cache the WebAssembly programs; wasm/page/runtime/program.js does that.

/**
 * @typedef {object} Scope the global object of this worker; bundle writes `site` in front of this script
 * @property {{version: string, files: string[], digests: string[]}} site
 * @property {{scope: string}} registration
 * @property {{claim(): Promise<void>, matchAll(options: object): Promise<{url: string}[]>}} clients
 * @property {() => Promise<void>} skipWaiting
 * @property {(type: string, listener: (event: WorkerEvent) => void) => void} addEventListener
 * @typedef {{request: Request, waitUntil(work: Promise<unknown>): void, respondWith(response: Promise<Response>):
 *   void}} WorkerEvent
 */

const worker = /** @type {Scope} */ (/** @type {unknown} */ (self));
const { scope } = worker.registration;
const family = `tabletop site ${scope} `, cacheName = family + worker.site.version;
const addresses = worker.site.files.map((file) => scope + file.split("/").map(encodeURIComponent).join("/"));

// A classroom's network may hang instead of failing. After one request has timed out, later requests use the cache at
// once until retryAfter has passed.
const patience = 3000, retryAfter = 30_000; // Both are in milliseconds.
let failedAt = -Infinity;

worker.addEventListener("install", (event) => event.waitUntil((async () => {
  const cache = await caches.open(cacheName);
  await Promise.all(addresses.map((address, i) => keep(cache, address, worker.site.digests[i])));
  await worker.skipWaiting();
})()));

/**
 * Stores a file in the cache. The page has just loaded most files, so the browser's HTTP cache is used if its copy has
 * the expected digest.
 * @param {Cache} cache
 * @param {string} address
 * @param {string} integrity
 */
async function keep(cache, address, integrity) {
  // Most visitors load index.html by the address of its folder, so that is where the browser has its copy.
  const pages = await worker.clients.matchAll({ includeUncontrolled: true });
  const cameAsFolder = address === `${scope}index.html` && pages.some(({ url }) => url.replace(/#.*/, "") === scope);
  return fetch(cameAsFolder ? scope : address, { cache: "force-cache", integrity })
    .then((response) => cache.put(address, response))
    .catch(() => cache.add(new Request(address, { cache: "no-cache" })));
}

worker.addEventListener("activate", (event) => event.waitUntil((async () => {
  for (const name of await caches.keys()) if (name.startsWith(family) && name !== cacheName) await caches.delete(name);
  await worker.clients.claim();
})()));

worker.addEventListener("fetch", (event) => {
  const path = event.request.url.replace(/[?#].*/, "");
  const address = addresses.find((a) =>
    decodeURIComponent(a) === decodeURIComponent(path === scope ? `${scope}index.html` : path));
  if (address) event.respondWith(answer(event.request, address));

  // Articles are not cached, so without a network the link to one opens its lesson in the player.
  const lesson = path.slice(scope.length).match(/^lessons\/([^/~]+)\/(index\.html)?$/)?.[1];
  if (lesson && event.request.mode === "navigate") {
    event.respondWith(fetch(event.request).catch(() => Response.redirect(`${scope}#scene=${lesson}`)));
  }
});

/**
 * @param {Request} request
 * @param {string} address the key of the cached copy
 */
async function answer(request, address) {
  const kept = await caches.match(address, { cacheName });
  if (!kept) return fetch(request);
  if (request.mode === "navigate" || performance.now() - failedAt > retryAfter) {
    /** @type {Promise<undefined>} */
    const late = new Promise((resolve) => setTimeout(resolve, patience));
    const response = await Promise.race([fetch(request, { cache: "no-cache" }).catch(() => undefined), late]);
    failedAt = response ? -Infinity : performance.now();
    if (response && response.status < 400) return response;
  }
  // Browsers reject a redirected response, such as from index.html to its folder, as the answer to a navigation. A copy
  // of the response is accepted.
  return new Response(kept.body, kept);
}
