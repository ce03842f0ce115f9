// Fetches the simulator, shows how far it is, and starts it. The answer is the object through which Go is called.

import { prepareStage, startWithFrames } from "./runtime/host.js";
import { compilable, fetchProgram, refusal, shareWithWorkers } from "./runtime/program.js";

const megabyte = 1 << 20;
const downloadFailed = "its download failed";

// load resolves to the Go side once it has attached itself.
export async function load(progress) {
  if (typeof WebAssembly !== "object") throw new Error("this browser does not support WebAssembly");
  progress(0, "Loading the simulator…");
  const { programs } = document.documentElement.dataset;
  const [, { response, keep }] = await Promise.all([import("../../wasm_exec.js"), fetchProgram("main.wasm", programs)])
    .catch(() => { throw new Error(downloadFailed); });
  if (!response.ok) throw refusal("main.wasm", response);
  const go = new globalThis.Go();
  const arrived = count(response.clone(), progress);
  const { instance, module } = await instantiate(compilable(response), go.importObject)
    .catch(async (error) => { throw await arrived ? error : new Error(downloadFailed); });
  await keep();
  shareWithWorkers(module);
  progress(1, "Starting…");
  return run(go, instance);
}

function run(go, instance) {
  const host = prepareStage();
  return new Promise((resolve, reject) => {
    globalThis.tabletopHost = Object.assign(host, {
      memory: instance.exports.mem, // for benchmarks
      attach: (object) => resolve(object),
      fail: (why) => {
        host.frames.stop();
        reject(new Error(why));
        host.onFailure(why);
      },
    });
    const ended = startWithFrames(host, () => go.run(instance));
    ended.then(
      () => globalThis.tabletopHost.fail("the simulator ended"),
      (error) => globalThis.tabletopHost.fail(String(error)),
    );
  });
}

async function instantiate(response, imports) {
  try {
    return await WebAssembly.instantiateStreaming(response, imports);
  } catch (error) {
    throw new Error(`the browser refused to run it: ${error.message}`);
  }
}

// count reports how much of a response has come. It reads a copy: browsers keep compiled code only for a response that
// comes from the network as it is. With compression the length in the header is that of the packed bytes, so that the
// share is only shown when the server tells the real size. It resolves to whether all of the response came.
async function count(response, progress) {
  const total = Number(response.headers.get("X-Size") ?? (response.headers.has("Content-Encoding") ? 0 : response.headers.get("Content-Length")));
  let got = 0;
  try {
    for (const reader = response.body.getReader(); ;) {
      const { done, value } = await reader.read();
      if (done) return true;
      got += value.byteLength;
      const size = `${(got / megabyte).toFixed(1)} MB`;
      progress(total ? Math.min(got / total, 1) : null, total ? `Loading the simulator: ${size} of ${(total / megabyte).toFixed(1)} MB` : `Loading the simulator: ${size}`);
    }
  } catch {
    return false;
  }
}

// addFonts gives the document the faces of the stage, which the simulator has, so that they are loaded once. It resolves when the
// document can draw with them.
export async function addFonts(go, { FontFace, document } = window) {
  const faces = JSON.parse(go.faces());
  await Promise.all(faces.map(async ({ family, weight }, i) => {
    const face = new FontFace(family, go.font(i), { weight: String(weight) });
    document.fonts.add(await face.load());
  }));
  // Chromium would go on using the first screen's semibold face for bold text.
  document.getElementById("first-fonts")?.remove();
}
