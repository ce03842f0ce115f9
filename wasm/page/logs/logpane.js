// The log lines about the cursor, of all nodes, in the order of the corrected time. They are fetched from the worker, which
// reads them from the files anew: at most 120 are on the page.

import { $, el, fill, options } from "../lib/dom.js";
import { ahead } from "../lib/format.js";

const around = 60;

export class LogPane {
  constructor({ simulator, act, archive }) {
    this.simulator = simulator;
    this.act = act;
    this.archive = archive;
    this.pane = $("pane-log");
    this.search = el("input", { type: "search", placeholder: "only lines with …", "aria-label": "Only lines with", title: "Enter: to the next line; with Shift: to the one before",
      oninput: () => this.soon(), onkeydown: (e) => this.next(e) });
    this.node = el("select", { "aria-label": "Only lines of", onchange: () => this.ask() });
    this.count = el("span", { class: "small muted", role: "status" });
    this.list = el("ol", { class: "lines", role: "table", "aria-label": "Log lines" });
    this.pane.replaceChildren(el("div", { class: "find" }, this.search, this.node, this.count), this.list);
  }

  render(state, lesson) {
    $("tab-log").hidden = $("tab-files").hidden = !lesson.recorded;
    $("tab-setup").hidden = lesson.recorded;
    if (!lesson.recorded) return;
    this.names = new Map(state.nodes.map((n) => [n.id, n.name]));
    this.off = new Map(this.archive.report(lesson.import).nodes.filter((n) => Math.abs(n.offset_us) >= 1e6).map((n) => [n.id, n.offset_us]));
    if (this.import !== lesson.import) this.list.replaceChildren(); // lines of others
    this.import = lesson.import;
    const place = `${lesson.version} ${state.at_us} ${state.selected}`;
    if (this.evidence !== this.marked) this.place = undefined;
    if (place === this.place || this.pane.hidden) return;
    this.marked = this.evidence;
    this.place = place;
    options(this.node, [["", "all nodes"], ...state.nodes.filter((n) => n.kind !== "client").map((n) => [n.id, n.name, n.id])],
      this.names.has(this.node.value) ? this.node.value : "");
    this.now = state;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.ask(), state.playing || state.moving ? 250 : 30);
  }

  // mark names the lines that a finding rests on, or none.
  mark(refs) {
    this.evidence = refs && new Set(refs);
  }

  // soon asks when the typing stops: a search reads the files.
  soon() {
    this.stale = true;
    this.count.textContent = "searching…";
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.ask(), 250);
  }

  // next goes to the next of the lines that are listed, as a search does.
  async next(event) {
    if (event.key !== "Enter") return;
    const by = event.shiftKey ? -1 : 1;
    if (this.stale) await this.ask();
    const line = this.lines?.[this.currentOf(this.lines, this.simulator.state().at_us) + by];
    if (line) this.go(line);
  }

  // currentOf returns the place of the line that was gone to, of those at an instant, else of the last one before it.
  currentOf(lines, at_us) {
    const gone = lines.findIndex((l) => l.at_us === at_us && key(l) === this.gone);
    return gone >= 0 ? gone : lines.findLastIndex((l) => l.at_us <= at_us);
  }

  go(line) {
    this.gone = key(line);
    // another line of the same instant is marked
    this.place = undefined;
    this.act({ type: "seek", at_us: Math.max(0, Math.min(line.at_us, this.simulator.lesson.end_us)) });
  }

  async ask() {
    clearTimeout(this.timer);
    this.stale = false;
    const { at_us, cluster } = this.now ?? this.simulator.state();
    const asked = (this.asked = (this.asked ?? 0) + 1);
    try {
      const lines = await this.archive.lines({ at_us, cluster, before: around, after: around, match: this.search.value, node: this.node.value });
      if (asked === this.asked) this.show(lines, at_us);
    } catch (error) {
      if (asked === this.asked) this.count.textContent = error.message;
    }
  }

  show(lines, at_us) {
    this.lines = lines;
    const last = this.currentOf(lines, at_us);
    const before = last + 1, after = lines.length - before;
    const some = (n) => `${n}${n === around ? " or more" : ""}`;
    this.count.textContent = !lines.length ? "none" : this.search.value ? `${some(before)} before, ${some(after)} after` : "";
    this.count.title = lines.length ? "" : "No such line within 32 MB of this instant in any file";
    this.list.setAttribute("aria-rowcount", this.archive.report(this.simulator.lesson.import).lines.total);
    fill(this.list, ...lines.map((l, i) => this.line(l, i === last)));
    const current = this.list.querySelector("[aria-current]");
    if (current) this.list.scrollTop = current.offsetTop - this.list.clientHeight / 3;
  }

  line(l, current) {
    const { stamp, words } = parts(l.text);
    const places = [l, ...(l.copies ?? [])].map(key);
    const evidence = places.some((place) => this.marked?.has(place));
    return el("li", { role: "row", "aria-current": current ? "true" : null, class: evidence ? "evidence" : null, title: `${places.join(", ")}\n${l.text}`,
      onclick: () => getSelection().isCollapsed && this.go(l) }, // else somebody copies from it
    el("span", { role: "cell" }, el("button", { type: "button", class: "stamp", "data-key": key(l) }, el("b", {}, this.names.get(l.node) ?? "–"), ` ${stamp}`, this.off.has(l.node) && ` (${ahead(this.off.get(l.node))})`),
      el("code", {}, current ? l.text : words)));
  }
}

// key names a line as findings do.
const key = (l) => `${l.file}:${l.line}`;

// parts takes a line's own time and its message out of it; what has another form is shown as it stands.
function parts(text) {
  const glog = text.match(/^[^IWEF]*([IWEF])\d{4,8} ([\d:.]+) +\d+ [^\]]*\] (?:T [0-9a-f]{32} P [0-9a-f]{32}:? ?)?([^]*)$/);
  if (glog) return { stamp: glog[2], words: glog[3] };
  const zap = text.match(/"ts":"[^T"]*T([\d:.]+)[^"]*".*?"msg":"((?:[^"\\]|\\.)*)"/);
  if (zap) return { stamp: zap[1], words: zap[2] };
  const logback = text.match(/^\S+ +\[[^\]]*\](?: \S+)? [\d-]+[ T]([\d:,]+) [^-]* - ([^]*)$/);
  return logback ? { stamp: logback[1], words: logback[2] } : { stamp: "", words: text };
}
