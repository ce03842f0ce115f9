// The way to the workers, which read logs. Their bytes go there and nowhere else. Each import has a worker of its own: the one
// before keeps the logs that are shown until the new ones are read.

export class Archive {
  constructor(go) {
    this.go = go;
    this.imports = new Map();
    this.wishes = new Map(); // files of one's own that were read, by their name
    this.kept = new Map(); // the recordings of a talk, by their scene; they share one worker
  }

  // open has files read: {name, blob}. The answer is the number by which the page's "open" knows the logs.
  open(name, files, progress) {
    return this.read({ request: { type: "open" }, name, files }, progress);
  }

  // nameOf names a set of files as no other is that was opened: Back and Forward find it by that.
  nameOf(files) {
    const name = files.length === 1 ? files[0].name : `${files.length} files`;
    let free = name;
    for (let n = 2; this.wishes.has(free); n++) free = `${name} (${n})`;
    return free;
  }

  // recorded has the logs of a recorded scene read.
  recorded(scene, progress, name = scene) {
    return this.read({ request: { type: "recorded", scene }, name, files: [] }, progress);
  }

  // read has logs read, or read again in another way. What is being read is given up: the last wish counts.
  async read(wish, progress) {
    this.cancel();
    const desk = (this.reading = new Desk());
    try {
      const { answer, trace } = await desk.ask(wish.request, wish.files, progress);
      const number = await this.handOver(wish.name, answer, trace);
      if (this.reading !== desk) throw cancelled();
      this.reading = undefined;
      this.use(desk, wish);
      if (wish.files.length) this.wishes.set(wish.name, wish);
      this.imports.set(number, answer);
      return number;
    } catch (error) {
      if (this.reading === desk) this.cancel();
      throw error;
    }
  }

  // handOver gives the simulator what a worker has read, and returns its number there.
  handOver(name, answer, trace) {
    return new Promise((resolve, reject) => {
      this.go.receive(JSON.stringify({ ...answer.logs, name }), trace,
        (n, error) => (error ? reject(new Error(`${name}: ${error}`)) : resolve(n)));
    });
  }

  use(desk, wish) {
    if (this.desk !== this.keeper) this.desk?.end();
    this.desk = desk;
    this.last = wish;
  }

  // keep reads a recording for later, and returns its number.
  async keep(scene) {
    const wish = (this.held = { request: { type: "recorded", scene }, name: scene, files: [] });
    this.keeper ??= new Desk();
    const { answer, trace } = await this.keeper.ask(wish.request);
    const number = await this.handOver(scene, answer, trace);
    this.kept.set(scene, { number, wish, answer });
    return number;
  }

  // render makes a kept recording the one whose lines are asked for, when it has come to be shown.
  render(state, lesson) {
    const kept = this.kept.get(state.scene), changed = lesson.import !== this.shown;
    this.shown = lesson.import;
    if (!changed || kept?.number !== lesson.import) return;
    this.use(this.keeper, kept.wish);
    this.imports.set(kept.number, kept.answer);
    if (this.held !== kept.wish) this.keeper.ask(kept.wish.request).catch(() => {}); // who asks for lines is told
    this.held = kept.wish;
  }

  // report returns what was found out about the logs that are shown. Those before them are not needed any more.
  report(number) {
    for (const n of this.imports.keys()) if (n < number) this.imports.delete(n);
    return this.imports.get(number).report;
  }

  // lines returns log lines about an instant of the trace shown.
  async lines(query) {
    return (await this.desk.ask({ type: "lines", ...query })).answer;
  }

  // busy reports whether logs are being read.
  get busy() {
    return this.reading !== undefined;
  }

  // cancel gives up what is being read. What is shown stays.
  cancel() {
    this.reading?.end(cancelled());
    this.reading = undefined;
  }
}

const cancelled = () => Object.assign(new Error("cancelled"), { cancelled: true });

// Desk is one worker and the questions that it has not answered yet.
export class Desk {
  constructor() {
    this.waiting = new Map();
    this.next = 1;
    // in the bundle, import.meta.url is that of a script beside boot.js
    this.worker = new Worker(new URL("worker.js", import.meta.url), { type: "module", name: document.documentElement.dataset.programs });
    this.worker.onmessage = ({ data: { id, answer, trace, done, all, part } }) => {
      const waits = this.waiting.get(id);
      if (!waits) return;
      if (part) return waits.onPart(JSON.parse(part));
      if (answer === undefined) return waits.progress(done, all);
      this.waiting.delete(id);
      waits.resolve({ text: answer, trace });
    };
    const notLoaded = "it could not be loaded. If the site has been updated, reload the page";
    this.worker.onerror = (event) => this.end(new Error(`the worker failed: ${event.message ?? notLoaded}`));
  }

  async ask(request, files = [], progress = (..._counts) => {}, onPart = (_part) => {}) {
    if (this.ended) throw this.ended;
    const id = this.next++;
    const { text, trace } = await new Promise((resolve, reject) => {
      this.waiting.set(id, { resolve, reject, progress, onPart });
      this.worker.postMessage({ id, request, files });
    });
    const answer = JSON.parse(text);
    if (answer.error) throw Object.assign(new Error(answer.error), { offline: answer.offline });
    return { answer, trace };
  }

  end(why = cancelled()) {
    this.ended = why;
    this.worker.terminate();
    for (const { reject } of this.waiting.values()) reject(why);
    this.waiting.clear();
  }
}

// isLog tells logs from scenes and traces by how they begin. A trace that keeps the report of its logs opens as they do.
export async function isLog(blob) {
  const begin = async (bytes) => new TextDecoder().decode(await blob.slice(0, bytes).arrayBuffer()), head = await begin(4096);
  if (/^\ufeff?\s*\{\s*"format"\s*:\s*"tabletop-trace"/.test(head)) {
    return /^[^\n]*[\]}],"report":\{"version":\d+,/.test(await begin(4 << 20));
  }
  if (/^<!doctype html>\s*<!-- tabletop-post-mortem /.test(head)) return false;
  return !/^-- [a-z]+ --\s*$/m.test(head);
}
