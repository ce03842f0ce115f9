// The page as a whole: it passes intents to the simulator, and shows what the simulator says.

import { $, el } from "./lib/dom.js";
import { Census, Header } from "./shell/header.js";
import { Caption } from "./stage/caption.js";
import { Transport } from "./transport/transport.js";
import { Tape } from "./transport/tape.js";
import { Stage } from "./stage/stage.js";
import { Tabs } from "./details/tabs.js";
import { LessonPane } from "./lesson/lessonpane.js";
import { NodePane } from "./details/nodepane.js";
import { ChecksPane } from "./details/checkspane.js";
import { SetupPane } from "./details/setuppane.js";
import { Opener } from "./open/opener.js";
import { LogPane } from "./logs/logpane.js";
import { FilesPane } from "./logs/filespane.js";
import { Archive, isLog } from "./runtime/archive.js";
import { Actions } from "./actions/actions.js";
import { Diagram } from "./stage/diagram.js";
import { Inspector } from "./details/inspector.js";
import { Keys } from "./shell/keys.js";
import { LastStop } from "./present/laststop.js";
import { Presenter } from "./present/presenter.js";
import { Menu } from "./shell/menu.js";
import { Rehearsal } from "./rehearse/rehearsal.js";
import { Sweep } from "./rehearse/sweep.js";
import { Share } from "./shell/share.js";
import { Toast } from "./shell/toast.js";
import { writeAddress } from "./lib/address.js";
import { readHash, writeHash } from "./lib/hash.js";
import { currentTheme, lowWindow } from "./lib/look.js";

export class App {
  constructor(go, front) {
    this.go = go;
    this.front = front;
    this.lastStop = new LastStop(this);
    this.presenter = new Presenter(this);
    this.host = globalThis.tabletopHost;
    this.catalogue = [];
    this.dirty = false;
    this.turn = 0; // counts refreshes
    // that were opened, by their name
    this.traces = new Map();
    this.leaves = false; // something else was opened: the browser's Back leads to what was there before
    this.archive = new Archive(go);
  }

  async start(extra, viewed) {
    const problems = this.offer(extra);
    this.call({ type: "theme", theme: currentTheme() });
    this.call({ type: "motion", reduced: this.host.reduced });
    this.tabs = new Tabs(this);
    this.toast = new Toast(this);
    this.keys = new Keys(this);
    this.opener = new Opener(this);
    this.menu = new Menu(this);
    this.share = new Share(this);
    this.actions = new Actions(this);
    this.diagram = new Diagram(this);
    this.inspector = new Inspector(this);
    this.rehearsal = new Rehearsal(this);
    this.sweep = new Sweep(this);
    this.parts = [this.front, this.lastStop, this.presenter, new Header(this), new Caption(this), new Tape(this), new Transport(this), new Stage(this),
      new LessonPane(this), new NodePane(this), new ChecksPane(this), new SetupPane(this), new LogPane(this), new FilesPane(this),
      new Census(this), this.actions, this.diagram, this.inspector, this.rehearsal, this.tabs, this.toast, this.menu];
    this.viewed = await viewed().catch((error) => {
      problems.push(error.message);
      return [];
    });
    for (let opened; opened !== location.hash; problems.length = 0) { // a link of the front page may be followed meanwhile
      opened = location.hash;
      await this.restore(problems);
    }
    this.started = true;
    this.host.onChange = () => this.schedule();
    this.host.onFailure = (why) => this.broken(why);
    window.addEventListener("hashchange", () => this.followLink());
    document.body.classList.remove("starting");
    $("first").hidden = true;
    this.refresh();
    await this.painted();
  }

  // offer adds scene files to the catalogue and returns what is wrong with them.
  offer(files) {
    const problems = [];
    for (const file of files) {
      try {
        this.call({ type: "offer", files: [file] });
      } catch (error) {
        problems.push(error.message);
      }
    }
    return problems;
  }

  // restore opens what the address names. What cannot be done is told, and dropped from the address.
  async restore(told) {
    this.catalogue = JSON.parse(this.go.catalogue());
    const { open, seek, problems } = readHash(location.hash);
    problems.unshift(...told);
    if (open.beside && (innerWidth <= 700 || lowWindow())) {
      delete open.beside;
      this.toast.say("This window has room for one run only. Setup has the other variants.");
    }
    if (!open.scene && this.traces.has(open.file)) open.files = [this.traces.get(open.file)];
    try {
      if (this.viewed.length && !this.lesson && (open.file || !open.scene)) Object.assign(open, await this.viewedIntent());
      open.logs = await this.logsOf(open);
    } catch (error) {
      problems.push(error.message);
    }
    const tries = [open];
    if (open.acts || open.beside || open.do || open.until || open.show) tries.push({ ...open, show: undefined, acts: undefined, do: undefined, until: undefined, beside: undefined });
    if (!this.lesson) tries.push({}); // something must be shown
    const done = tries.find((x) => {
      try {
        const { notice } = this.call({ type: "open", ...x });
        if (notice) problems.push(notice);
        return true;
      } catch (error) {
        if (!problems.includes(error.message)) problems.push(error.message);
        return false;
      }
    });
    if (done?.scene === open.scene && done?.file === open.file && seek) {
      try {
        if (open.logs && !open.scene && open.variant) this.call({ type: "variant", variant: open.variant });
        this.call({ type: "seek", ...seek });
      } catch (error) {
        problems.push(error.message);
      }
    }
    this.catalogue = JSON.parse(this.go.catalogue());
    // of the address, until something is done
    this.problem = problems.join(" · ");
    if (this.problem) this.toast.alert(this.problem);
  }

  // viewedIntent reads the files of `tabletop view` and returns what opens them.
  async viewedIntent() {
    if ((await Promise.all(this.viewed.map(isLog))).includes(true)) {
      return { scene: undefined, logs: await this.openLogs(this.viewed.map((blob) => ({ name: blob.name, blob }))) };
    }
    return { files: await this.texts(this.viewed) };
  }

  // texts reads scenes and traces, and keeps them for the browser's Back.
  async texts(all) {
    const files = await Promise.all(all.map(async (f) => ({ name: f.name, text: await f.text() })));
    for (const f of files) this.traces.set(f.name, f);
    return files;
  }

  // followLink opens a link pasted into this tab, or what Back and Forward lead to. Until it is open the address is ahead of what is
  // shown, and stays.
  async followLink() {
    if (this.front.wanted()) {
      this.hash = location.hash;
      this.call({ type: "stop" });
      this.front.show();
      this.refresh();
      return;
    }
    if (location.hash === this.hash) return;
    const fields = new URLSearchParams(location.hash.slice(1));
    // what is shown stays until something is opened
    if (fields.has("log")) {
      writeAddress(this.front.shown ? "#course" : this.hash);
      this.opener.show();
      return;
    }
    // what cannot be had is dropped from the address
    this.hash = undefined;
    this.front.hide();
    const link = (this.following = location.hash);
    const wish = this.archive.wishes.get(fields.get("file"));
    await (wish ? this.reopen(wish, readHash(link)) : this.restore([]));
    // another one was followed meanwhile
    if (this.following !== link) return;
    this.following = undefined;
    this.refresh();
  }

  call(x) {
    const answer = JSON.parse(this.go.call(JSON.stringify(x)));
    if (answer.error) throw new Error(answer.error);
    this.lastStop.heard(x);
    return answer;
  }

  // logsOf has the worker read the logs of a recorded scene, if that is what an intent opens.
  async logsOf(x) {
    const entry = x.type && x.type !== "open" ? undefined : this.catalogue.find((s) => s.id === x.scene);
    if (entry?.kind !== "recorded" || x.logs) return x.logs;
    return this.archive.recorded(entry.id);
  }

  // openScene opens a scene of the list.
  async openScene(scene) {
    const left = this.own;
    await this.attempt(async () => {
      this.archive.cancel();
      await this.show({ type: "open", scene, logs: await this.logsOf({ scene }) });
      if (left) this.toast.say(`Put aside: ${left.name}.`, { name: "Back to it", run: () => this.reopen(left) });
    });
  }

  // own are the files whose logs are shown, if somebody opened some.
  get own() {
    return this.lesson.recorded && this.lesson.trace ? this.archive.last : undefined;
  }

  // reopen reads logs that were left once more, and goes to the cluster and the place in them that an address names.
  reopen(wish, { open = {}, seek } = {}) {
    return this.attempt(async () => this.show({ type: "open", logs: await this.reading(wish.name, (progress) => this.archive.read(wish, progress)) }, () => {
      if (open.variant) this.call({ type: "variant", variant: open.variant });
      if (seek) this.call({ type: "seek", ...seek });
    }));
  }

  // join reads the logs of two sets of files as those of one cluster. Two files may have the same name.
  join(some, more) {
    const taken = new Set(some.map((f) => f.name));
    const files = [...some, ...more.map((f) => (taken.has(f.name) ? { ...f, name: `more/${f.name}` } : f))];
    return this.attempt(async () => this.show({ type: "open", logs: await this.openLogs(files) }));
  }

  // attempt tells why something could not be done, unless it was given up by hand. It answers whether it was done.
  async attempt(work) {
    try {
      await work();
      return true;
    } catch (error) {
      if (!error.cancelled) this.toast.alert(error.message);
      this.refresh();
      return false;
    }
  }

  // show opens something large, and goes on with arrive before it is seen. The browser does what waits before, and between
  // the parts of the page.
  async show(x, arrive = () => {}) {
    await breath();
    this.call(x);
    this.leaves = !this.following;
    arrive();
    this.toast.clear();
    this.dirty = true;
    try {
      await breath();
      for (const _ of this.renewal()) await breath();
    } finally {
      this.dirty = false;
      this.schedule(); // of what has changed meanwhile
    }
  }

  // correct has the logs that are shown read again, with their clocks corrected or as they stand, and stays at the place.
  async correct(on) {
    const { scene, variant, at_us } = this.state();
    const { request, name, files } = this.archive.last;
    return this.attempt(async () => {
      const logs = await this.reading(name, (progress) => this.archive.read({ request: { ...request, raw_clocks: !on }, name, files }, progress));
      await this.show({ type: "open", scene: scene || undefined, variant: scene ? variant : undefined, logs }, () => {
        if (!scene) this.call({ type: "variant", variant });
        this.call({ type: "seek", at_us: Math.min(at_us, JSON.parse(this.go.lesson()).end_us) });
      });
    });
  }

  // openLogs has the worker read files, which may take a while, and shows what they tell.
  async openLogs(files) {
    const name = this.archive.nameOf(files);
    return this.reading(name, (progress) => this.archive.open(name, files, progress));
  }

  // reading shows how far the worker is, and lets it be stopped.
  async reading(name, read) {
    const words = `Reading ${name}`, say = () => this.toast.say(words, { name: "Cancel", run: () => this.archive.cancel() });
    say();
    try {
      return await read((done, all) => {
        // something else was said meanwhile
        if (this.toast.words !== words) say();
        this.toast.progress(`: ${Math.round((100 * done) / Math.max(all, 1))} %`);
      });
    } finally {
      if (!this.archive.busy) this.toast.hide();
    }
  }

  // act is what buttons and keys do: movements are shown, errors too.
  act(x) {
    this.problem = "";
    try {
      const answer = this.call({ ...x, animate: true });
      this.toast.clear();
      if (answer.notice) this.toast.alert(answer.notice);
      this.refresh();
      return answer;
    } catch (error) {
      this.toast.alert(error.message);
      this.refresh();
      return undefined;
    }
  }

  // openFiles opens files that were picked or dropped, logs alone or together with those that are shown.
  async openFiles(list, together) {
    try {
      const all = [...list];
      if (!all.length) return;
      const logs = await Promise.all(all.map(isLog));
      if (logs.includes(true)) {
        const left = this.own;
        const files = all.map((f) => ({ name: f.webkitRelativePath || f.name, blob: f }));
        if (left && together) {
          await this.join(left.files, files);
          return;
        }
        await this.show({ type: "open", logs: await this.openLogs(files) });
        if (left) this.toast.say(`Put aside: ${left.name}.`, { name: "Read both together", run: () => this.join(left.files, files) });
        return;
      }
      this.leaves = true;
      this.act({ type: "open", files: await this.texts(all) });
    } catch (error) { // a directory, a file that is gone, or no log
      if (!error.cancelled) this.toast.alert(error instanceof DOMException ? `The file cannot be read: ${error.message}` : error.message);
    }
  }

  // perform is window.tabletop.do: movements are complete when it resolves.
  async perform(x) {
    this.problem = "";
    this.front.hide();
    try {
      const intent = await this.prepared(x);
      if (intent?.logs) await this.show(intent);
      else this.call(intent);
    } finally {
      this.refresh();
      await this.painted();
    }
    return this.state();
  }

  // prepared turns what a script passes to do() into an intent; logs are read first.
  async prepared(x) {
    const whole = (f) => typeof f?.name === "string" && fileBytes(f) !== undefined;
    if (x?.type === "open" && Array.isArray(x.files) && x.files.length && x.files.every(whole)) {
      const files = x.files.map((f) => ({ name: f.name, blob: new Blob([fileBytes(f)]) }));
      if ((await Promise.all(files.map((f) => isLog(f.blob)))).includes(true)) return { type: "open", logs: await this.openLogs(files) };
    }
    const intent = plain(x);
    const logs = intent?.type === "open" ? await this.logsOf(intent) : undefined;
    return logs ? { ...intent, logs } : intent;
  }

  state() {
    const state = JSON.parse(this.go.state());
    return { ...state, error: state.error || this.problem };
  }

  // finished: what is shown has happened, and takes no commands.
  get finished() {
    return this.lesson.trace || this.lesson.recorded;
  }

  // schedule refreshes the DOM once before the next paint, however often the simulator reports a change.
  schedule() {
    if (this.dirty) return;
    this.dirty = true;
    requestAnimationFrame(() => {
      this.dirty = false;
      this.refresh();
    });
  }

  refresh() {
    for (const _ of this.renewal());
  }

  // renewal brings the page up to date part by part. One that is overtaken by another ends.
  *renewal() {
    const turn = ++this.turn;
    const state = JSON.parse(this.go.place());
    if (state.revision !== this.lesson?.revision) {
      this.lesson = JSON.parse(this.go.lesson());
      this.evidence = undefined;
      const names = new Set(state.nodes.map((n) => n.name));
      const own = this.lesson.recorded && this.lesson.trace; // a table t1398 of somebody's logs is no term
      this.lesson.nodes = { has: (word) => names.has(word) || (own && !word.includes("-")) };
      this.catalogue = JSON.parse(this.go.catalogue());
      yield;
    }
    for (const deed of ["render", "settle"]) {
      for (const part of this.parts.filter((p) => p[deed])) {
        if (turn !== this.turn) return;
        part[deed](state, this.lesson);
        yield;
      }
    }
    document.body.classList.toggle("playing", state.playing);
    // An action in a run that plays on must survive a reload too.
    const acted = state.live && state.version !== this.linked;
    if ((acted || (!state.playing && !state.moving)) && !this.following && !this.front.shown) {
      this.linked = state.version;
      const hash = writeHash(state, this.lesson);
      if (hash !== this.hash) writeAddress(hash, this.leaves || location.hash === "#course");
      this.hash = hash;
      this.leaves = false;
    }
  }

  // painted resolves after the next paint, or soon in a hidden tab, where nothing is painted.
  painted() {
    const { aside } = this.host;
    const next = aside ? aside.shown() : new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    return Promise.race([next, new Promise((resolve) => setTimeout(resolve, aside && !document.hidden ? 2000 : 400))]);
  }

  // broken shows why the simulator ended; the place in the address survives a reload.
  broken(why) {
    this.stopped = true;
    this.toast.alert(`The simulator stopped: ${why}. Reload the page to carry on from here.`);
    $("stage").append(el("p", { class: "notice" }, "Stopped. The page's address still leads to this place."));
  }
}

// breath lets the browser do what waits, so that long work is cut where it can be.
const breath = () => new Promise((resolve) => setTimeout(resolve));

// plain turns what a script passes to do() into plain values; what they mean is judged by the simulator.
function plain(x) {
  try {
    const files = Array.isArray(x?.files) ? { files: x.files.map(fileText) } : {};
    return JSON.parse(JSON.stringify(x && typeof x === "object" && !Array.isArray(x) ? { ...x, ...files } : null));
  } catch {
    // a value that contains itself, or one that has no form as text
    throw new Error("do: plain values are expected: text, numbers, true or false, lists and objects");
  }
}

// fileText decodes a file's bytes.
function fileText(file) {
  const { name, text } = file ?? {};
  if (typeof text === "string") return { name, text };
  const data = fileBytes(file);
  return { name, text: data && new TextDecoder().decode(data) };
}

// fileBytes returns a file's bytes: of any kind of array, or a list of numbers; or its text.
function fileBytes(file) {
  const { bytes, text } = file ?? {};
  if (ArrayBuffer.isView(bytes)) return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (Array.isArray(bytes) || Object.prototype.toString.call(bytes) === "[object ArrayBuffer]") return new Uint8Array(bytes);
  return text;
}
