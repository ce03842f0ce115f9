// The lanes around an incident: who led, when the fault held, and when requests failed.

import { el } from "../lib/dom.js";
import { since, when } from "../lib/format.js";

/** @import { Lesson } from "../protocol.js" */
/** @import { Incident, Report, Table } from "./report.js" */
/** @typedef {[number, number]} Span */

const mostNodes = 9, mostMarks = 150, mostTables = 6;

/** @type {Record<string, string>} */
const faultWords = { link: "link cut", partition: "cut off", pause: "paused", crash: "down", shutdown: "stopped", "slow-disk": "slow disk", error: "error",
  maintenance: "planned", unknown: "cause unknown" };

/** @param {Incident} incident */
const parts = ({ cause }) => cause.parts ?? [cause];

class Lanes {
  /**
   * @param {Lesson} lesson
   * @param {Report} report
   * @param {Incident} [incident] without one, all of the logs is shown
   */
  constructor(lesson, report, incident) {
    this.lesson = lesson;
    this.report = report;
    this.incident = incident;
    const [from, to] = incident ? this.span(incident) : [0, lesson.end_us], margin = Math.max(0.4 * (to - from), 2e6);
    this.from = Math.max(Math.min(0, from), from - margin);
    this.to = Math.max(this.from + 1, Math.min(Math.max(lesson.end_us, to), to + margin));
    this.leaders = report.leaders.filter((l) => l.cluster === lesson.cluster && l.group === lesson.group)
      .map((l) => ({ ...l, span: /** @type {Span} */ ([since(lesson, l.from), l.to ? since(lesson, l.heard_until ?? l.to) : this.to]) }))
      .filter((l) => this.shows(l.span)).slice(0, mostMarks);
  }

  /**
   * @param {{from: string, to: string}} stamps
   * @returns {Span}
   */
  span({ from, to }) {
    return [since(this.lesson, from), since(this.lesson, to)];
  }

  /** @param {Span} span */
  shows([from, to]) {
    return to >= this.from && from <= this.to;
  }

  /** @param {number} at */
  percent(at) {
    return Math.min(100, Math.max(0, (100 * (at - this.from)) / (this.to - this.from)));
  }

  /**
   * @param {string} kind its classes
   * @param {Span} span
   * @param {string} [label]
   */
  mark(kind, [from, to], label) {
    const left = this.percent(from), mark = el("i", { class: `${kind}${left > 70 ? " late" : ""}` }, label && el("span", {}, label));
    mark.style.left = `${left}%`;
    mark.style.width = `${this.percent(to) - left}%`;
    return mark;
  }

  /**
   * Joins spans that would touch on the screen.
   * @param {Span[]} spans
   */
  joined(spans) {
    /** @type {Span[]} */
    const all = [];
    for (const [from, to] of spans.filter((s) => this.shows(s)).sort((a, b) => a[0] - b[0])) {
      const last = all.at(-1);
      if (last && from - last[1] < (this.to - this.from) / (2 * mostMarks)) last[1] = Math.max(last[1], to);
      else all.push([from, to]);
    }
    return all;
  }

  clients() {
    const { lesson } = this, own = (this.report.operations ?? []).filter((o) => (o.cluster ?? 0) === lesson.cluster);
    if (!own.length) return [];
    const failed = this.joined(own.filter((o) => !o.return).map((o) => [since(lesson, o.call), since(lesson, o.call) + (o.gave_up?.waited_us ?? 0)]));
    const wrong = this.joined(lesson.findings.filter((f) => f.alarm).map((f) => [f.to_us, f.to_us]));
    return [row("Clients", [...failed.map((s, i) => this.mark("failed", s, i || wrong.length ? "" : "requests fail")),
      ...wrong.map((s, i) => this.mark("wrong", s, i ? "" : "✗ wrong answer"))])];
  }

  /** Returns a lane for each table that suffered in the time shown, the worst first. */
  tables() {
    const suffered = (this.report.tables ?? [])
      .filter((table) => table.cluster === this.lesson.cluster)
      .map((table) => this.harm(table))
      .filter((harm) => harm.unhealthy.length > 0)
      .sort((a, b) => b.mostUnavailable - a.mostUnavailable || b.mostUnhealthy - a.mostUnhealthy);
    const lanes = suffered.slice(0, mostTables).map((harm) => this.table(harm));
    const more = suffered.length - mostTables;
    return more > 0 ? [...lanes, el("p", { class: "muted more" }, `and ${more} more ${more === 1 ? "table" : "tables"}`)] : lanes;
  }

  /**
   * Sums up what a table suffered in the time shown.
   * @param {Table} table
   */
  harm(table) {
    const { lesson } = this;
    const times = table.health
      .map((h) => ({ ...h, span: /** @type {Span} */ ([since(lesson, h.from), h.to ? since(lesson, h.to) : this.to]) }))
      .filter((h) => this.shows(h.span));
    return {
      table,
      unhealthy: this.joined(times.map((h) => h.span)),
      unavailable: this.joined(times.filter((h) => h.unavailable > 0).map((h) => h.span)),
      mostUnavailable: times.reduce((most, h) => Math.max(most, h.unavailable), 0),
      mostUnhealthy: times.reduce((most, h) => Math.max(most, h.unavailable + h.under_replicated), 0),
    };
  }

  /** @param {ReturnType<Lanes["harm"]>} harm */
  table({ table, unhealthy, unavailable, mostUnavailable, mostUnhealthy }) {
    const count = (/** @type {number} */ n) => (table.at_least ? `at least ${n}` : `${n} of ${table.tablets}`);
    const degraded = unavailable.length ? "" : `${count(mostUnhealthy)} under-replicated`;
    return row(table.name || "tablets", [
      ...unhealthy.map((s, i) => this.mark("under-replicated", s, i ? "" : degraded)),
      ...unavailable.map((s, i) => this.mark("failed", s, i ? "" : `${count(mostUnavailable)} unavailable`)),
    ]);
  }

  /** Returns a lane for the tablet copies in the time shown, if there are any. */
  copies() {
    const { lesson, report } = this;
    const own = new Set(report.nodes.filter((n) => n.cluster === lesson.cluster).map((n) => n.id));
    const spans = (report.copies ?? [])
      .filter((c) => own.has(c.target))
      .map((c) => this.span({ from: c.from, to: c.to ?? c.from }))
      .filter((s) => this.shows(s));
    const label = spans.length === 1 ? "1 replica" : `${spans.length} replicas`;
    return spans.length ? [row("copied", this.joined(spans).map((s, i) => this.mark("copied", s, i ? "" : label)))] : [];
  }

  /** @param {Report["nodes"][number]} node */
  node({ id, name }) {
    let labelled = -Infinity;
    const led = this.leaders.filter((l) => l.node === id).map((l) => {
      const left = this.percent(l.span[0]), room = left - labelled > (innerWidth > 700 ? 12 : 40);
      if (room) labelled = left;
      return this.mark(`leads g${l.term % 6}`, l.span, room ? `leader${l.term ? `, term ${l.term}` : ""}` : "");
    });
    const faults = this.report.incidents.filter((n) => n.cluster === this.lesson.cluster).flatMap((n) => parts(n).filter((cause) => cause.nodes.includes(id)).flatMap((cause) =>
      this.joined(cause.spans.map((s) => this.span(s))).map((s, i) => this.mark(`fault ${cause.evidence}${n === this.incident ? "" : " other"}`, s,
        i ? "" : faultWords[cause.kind]))));
    return row(name, [...led, ...faults.slice(0, mostMarks)]);
  }

  /** Returns the members, and other nodes only if the incident is about them. */
  nodes() {
    const named = this.incident ? parts(this.incident).flatMap((cause) => cause.nodes) : [], all = this.report.nodes.filter((n) => n.cluster === this.lesson.cluster && n.kind !== "client");
    const members = all.filter((n) => n.kind !== "tserver" || named.includes(n.id)), rank = (/** @type {{id: string}} */ n) =>
      (named.includes(n.id) ? 0 : this.leaders.some((l) => l.node === n.id) ? 1 : 2);
    const kept = (members.length ? members : all).toSorted((a, b) => rank(a) - rank(b)).slice(0, mostNodes);
    return all.filter((n) => kept.includes(n));
  }

  draw() {
    const { incident, lesson } = this, clock = (/** @type {number} */ at) => when(lesson, at).slice(0, this.to - this.from < 3e6 ? undefined : -4);
    return el("figure", { class: "time", role: "img", "aria-label": `Leaders, faults and failed requests from ${clock(this.from)} to ${clock(this.to)}` },
      incident && el("div", { class: "extent" }, this.mark("", this.span(incident))),
      ...this.clients(), ...this.tables(), ...this.copies(), ...this.nodes().map((n) => this.node(n)),
      el("p", { class: "axis" }, ...[0, 0.5, 1].map((part) => el("span", {}, clock(this.from + part * (this.to - this.from))))));
  }
}

/**
 * @param {string} name
 * @param {HTMLElement[]} marks
 */
const row = (name, marks) => el("div", { class: "lane" }, el("b", { title: name }, name), el("div", {}, ...marks));

/**
 * @param {Lesson} lesson
 * @param {Report} report
 * @param {Incident} [incident]
 */
export const lanes = (lesson, report, incident) => new Lanes(lesson, report, incident).draw();
