// The first script of a worker. It starts the Go program that the page has compiled, and passes it the page's requests.

import "../../wasm_exec.js";

// The page's own program links Ebitengine, which looks for these when it starts. It draws nothing in a worker.
class Document {
  get hidden() { return true; }
  hasFocus() { return false; }
}
Object.assign(globalThis, { window: globalThis, Document, document: new Document() });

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
