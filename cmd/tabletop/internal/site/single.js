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

  // The worker's script is in the document too.
  const Thread = globalThis.Worker;
  let script;
  globalThis.Worker = function () {
    script ??= URL.createObjectURL(new Blob([document.getElementById("worker-script").textContent], { type: "text/javascript" }));
    return new Thread(script); // opened from a file, the page may not start a module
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
