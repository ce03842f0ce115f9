// The first script of a worker. It starts the Go program that the page has compiled, and passes it the page's requests.

import "../../wasm_exec.js";

// The page's own program links Ebitengine, which adds a canvas and listeners to the document when it is loaded. A worker has
// no document, so Ebitengine gets an object that accepts every call and does nothing.
const inert = new Proxy(() => {}, { get: () => inert, set: () => true, apply: () => inert });
class Document {
  get hidden() { return true; }
}
Object.assign(globalThis, { window: inert, document: inert, Document });

const go = new globalThis.Go();
let exited = false, started;
go.exit = () => (exited = true); // only a fatal error ends the program

async function start(module) {
  const desk = new Promise((resolve) => (globalThis.attachDesk = resolve));
  const ended = go.run(await WebAssembly.instantiate(module, go.importObject));
  return Promise.race([desk, ended.then(() => Promise.reject(new Error("its program has ended")))]);
}

onmessage = async ({ data: { id, module, request, files } }) => {
  try {
    const answer = await (started ??= start(module));
    let last = 0;
    const progress = (done, all) => {
      if (performance.now() - last < 100) return;
      last = performance.now();
      postMessage({ id, done, all });
    };
    const { text, trace } = answer(JSON.stringify(request), files, progress, (part) => postMessage({ id, part }));
    postMessage({ id, answer: text, trace }, [trace.buffer]);
  } catch (error) {
    const why = exited ? "the worker crashed, perhaps because it ran out of memory" : String(error?.message ?? error);
    postMessage({ id, answer: JSON.stringify({ error: why }) });
  }
};
