// The page in one file: what it would fetch lies packed in the document, and nothing is asked for.
(() => {
  const { hash, file, options, seek } = document.currentScript.dataset;

  // unpack returns a packed file as a server would send it.
  const unpack = (base64, type, size) => {
    const text = atob(base64);
    const bytes = new Uint8Array(text.length);
    for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
    const plain = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
    return new Response(plain, { headers: { "Content-Type": type, "X-Size": size } });
  };
  const packed = (name) => {
    const block = document.getElementById(`file:${name}`);
    return block && [block.textContent, block.dataset.type, block.dataset.size];
  };
  globalThis.fetch = async (name) => (packed(name) ? unpack(...packed(name)) : new Response(null, { status: 404 }));

  // In a page that was opened from a file, WebKit lets no worker read a blob. There the page reads each file whole, and the
  // worker treats its bytes as a blob.
  const blobsFail = location.protocol === "file:" && navigator.vendor.startsWith("Apple");
  const bytesAsBlobs = `
    Object.defineProperty(ArrayBuffer.prototype, "size", { get() { return this.byteLength; } });
    globalThis.FileReaderSync = class { readAsArrayBuffer(bytes) { return bytes; } };`;
  const readWhole = async ({ name, blob }) => ({ name, blob: await blob.arrayBuffer() });

  // The worker's script is in the document too. Opened from a file, the page may not start it as a module.
  let script;
  globalThis.Worker = class extends Worker {
    sent = Promise.resolve();

    constructor() {
      const parts = [blobsFail ? bytesAsBlobs : "", document.getElementById("worker-script").textContent];
      super((script ??= URL.createObjectURL(new Blob(parts, { type: "text/javascript" }))));
    }

    postMessage(message) {
      if (!blobsFail) return super.postMessage(message);
      this.sent = this.sent
        .then(async () => super.postMessage({ ...message, files: await Promise.all(message.files.map(readWhole)) }))
        .catch((error) => this.onerror(error));
    }
  };

  if (hash && !location.hash) history.replaceState(null, "", hash);
  if (!file) return;
  const [, event, place] = location.hash.match(/[#&]at=(e?)(\d+)(?=&|$)/) ?? [];
  history.replaceState(null, "", "#"); // what it names is opened here
  addEventListener("DOMContentLoaded", () => {
    const { tabletop } = globalThis;
    const open = async () => {
      await tabletop.do({ type: "open", files: [{ name: file, text: await (await fetch("opened")).text() }], ...JSON.parse(options) });
      await tabletop.do({ type: "seek", ...(place ? { [event ? "event" : "step"]: Number(place) } : JSON.parse(seek)) });
    };
    tabletop.ready = tabletop.ready.then(open);
  });
})();
