// The Checks tab, which shows a run's verdict, expectations, findings and operations up to the cursor.

import { element } from "../lib/controls.js";
import { Pages, el, fill, unbroken } from "../lib/dom.js";
import { duration, ending, when } from "../lib/format.js";
import { rehearseButton } from "../rehearse/rehearsal.js";
import { complete, findingsSoFar, operationsSoFar } from "./sofar.js";

/** @import { GoTo } from "../logs/goto.js" */
/** @import { CatalogueEntry, Finding, Lesson, OperationReport, State } from "../protocol.js" */
/** @import { ShownLesson, Simulator } from "../runtime/simulator.js" */

export class ChecksPane {
  /** @type {string | undefined} */
  version;
  /** @type {number | undefined} */
  bad;

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {() => void} needs.refresh
   * @param {GoTo} needs.goTo
   */
  constructor({ simulator, refresh, goTo }) {
    this.simulator = simulator;
    this.refresh = refresh;
    this.goTo = goTo;
    this.pane = element("pane-checks");
    const again = () => { this.version = undefined; this.refresh(); };
    this.found = new Pages(again);
    this.asked = new Pages(again);
  }

  /**
   * @param {State} state
   * @param {ShownLesson} lesson
   */
  render(state, lesson) {
    const findings = findingsSoFar(state, lesson), bad = findings.filter((f) => f.alarm).length;
    const now = complete(state, lesson) ? Infinity : state.at_us;
    if (bad !== this.bad) {
      this.bad = bad;
      element("tab-checks").replaceChildren("Checks",
        ...(bad ? [el("sup",
          { "aria-label": `${bad} alarming`, title: `${bad} of ${findings.length} findings: somebody was misled` },
          String(bad))] : []));
    }
    const shown = state.playing
      ? `${lesson.version} ${lesson.stops.length} ${lesson.operations} ${state.position} ${findings.length} ${now === Infinity}`
      : `${lesson.revision} ${now} ${state.position} ${findings.length}`;
    if (shown === this.version || this.pane.hidden) return; // The pane can be long, so it is rebuilt only when needed.
    this.version = shown;
    fill(this.pane, ...(now === Infinity ? this.verdict(state, lesson) : this.interim(state, lesson, bad)),
      ...this.findings(lesson, findings),
      ...this.expectations(lesson, now, lesson.stops[state.position]?.at_us ?? Infinity), ...this.operations(lesson, now));
  }

  /**
   * Returns the provisional verdict that is shown before the run's end.
   * @param {State} state
   * @param {ShownLesson} lesson
   * @param {number} bad
   */
  interim(state, lesson, bad) {
    const end = () => this.goTo.instant(state.live?.present_us ?? lesson.end_us);
    return [el("h2", {}, `Up to ${when(lesson, state.at_us)}`),
      el("div", { class: "verdict" },
        el("span", { class: bad ? "chip bad" : "chip" }, bad ? "somebody was misled" : "nobody was misled so far")),
      el("p", { class: "small" }, "The verdict on the whole run comes at its end. ",
        el("button", { type: "button", class: "link", "data-key": "to-end", onclick: end }, "Go there"))];
  }

  /**
   * @param {State} state
   * @param {ShownLesson} lesson
   */
  verdict(state, lesson) {
    const fits = lesson.verdict === "as-documented";
    // A trace has no verdict, because it does not record what its scene expects.
    const judged = lesson.verdict !== "";
    // Recorded logs without a client history do not show which answers clients got.
    const noHistory = lesson.recorded && !lesson.operations;
    const uncheckable = !noHistory && lesson.operations > 0 && !lesson.checkable;
    /** @type {Record<string, string>} */
    const outcomes = { anomaly: "it contradicts what was acknowledged before",
      timeout: "an operation ended without a definite answer",
      clean: lesson.linearizable === null && lesson.operations
        ? "no contradiction was found among the answers that were checked"
        : "every answer was definite, and none contradicts an earlier one" };
    return [
      el("h2", {}, lesson.recorded ? "These logs"
        : lesson.trace ? "This trace" : lesson.branch === "main" ? "This run" : `Branch ${lesson.branch_name}`),
      el("div", { class: "verdict" },
        judged && el("span", { class: fits ? "chip" : "chip bad" }, fits ? "as documented" : "deviates from the ticket"),
        !noHistory && !uncheckable &&
          el("span", { class: lesson.outcome === "anomaly" ? "chip bad" : "chip" }, ending(lesson.outcome)),
        !noHistory && !uncheckable && el("span", { class: "muted small" }, outcomes[lesson.outcome]),
        !lesson.recorded && el("span", { class: "muted small" }, `seed ${state.seed_text}`)),
      !noHistory && !uncheckable &&
        el("div", { class: lesson.linearizable === false ? "ribbon bad" : "ribbon", "aria-hidden": "true" }),
      el("p", { class: "small" }, noHistory ? "There is no client history, so what clients were told cannot be judged."
        : uncheckable ? "Nothing here can be checked: the checker has models for operations " +
          "such as create, open, read, write and cas, and for none of these."
        : linearizability(lesson)),
      ...caveats(lesson).map((text) => el("p", { class: "small" }, text)),
      el("p", { class: "small muted", id: "census-line" }),
    ];
  }

  /**
   * @param {ShownLesson} lesson
   * @param {Finding[]} findings
   */
  findings(lesson, findings) {
    if (!findings.length) return [];
    /** @type {Finding[]} */
    const shown = this.found.of(findings.toSorted((a, b) => a.rank - b.rank));
    return [el("h3", {}, "Findings"), ...rankHeadings.flatMap((head, i) => {
      const some = shown.filter((f) => f.rank === i);
      return some.length
        ? [el("p", { class: "small muted" }, head), kinds(this.goTo, lesson, some, this.simulator.catalogue)] : [];
    }), this.found.foot(findings.length)];
  }

  /**
   * @param {ShownLesson} lesson
   * @param {number} now
   * @param {number} next
   */
  expectations(lesson, now, next) {
    const isPast = (/** @type {number} */ at_us) => at_us > 0 && at_us <= now && at_us < next;
    const settled = lesson.expectations.filter((e) => now === Infinity || (e.ok && isPast(e.at_us)));
    if (!settled.length) return [];
    return [el("h3", {}, "Expectations of the scene"), el("ul", { class: "rows" }, ...settled.map((e) => el("li", {},
      el("span", { class: e.ok ? "" : "x" }, e.ok ? "✓" : "✗"),
      el("span", {}, ...unbroken(e.text), el("span", { class: "sr" }, e.ok ? " held" : " did not hold")),
      e.at_us != null && place(this.goTo, lesson, e.at_us))))];
  }

  /**
   * @param {ShownLesson} lesson
   * @param {number} now
   */
  operations(lesson, now) {
    if (!lesson.operations) return [];
    // The operations are fetched only here, because they are too many to send with every state.
    const { operations, nodes } = this.simulator.query("state"), all = operationsSoFar(operations, now);
    if (!all.length) return [];
    const names = new Map(nodes.map((n) => [n.id, n.name]));
    const name = (/** @type {string} */ id) => names.get(id) ?? id;
    const head = ["Client", "Operation", "Server", "Result", "Took"];
    return [el("h3", {}, "Operations"),
      el("table", { "aria-rowcount": all.length + 1 },
        el("thead", {}, el("tr", {}, ...head.map((h) => el("th", { scope: "col" }, h)))),
        el("tbody", {}, ...this.asked.of(all).map((/** @type {OperationReport} */ o) => el("tr", {},
          el("td", {}, name(o.client)),
          el("td", {}, ...unbroken(`${o.op} ${o.target}`)),
          el("td", { title: o.server }, name(o.server) || "–"),
          el("td", {}, o.result || o.gave_up || "open"),
          el("td", { class: "num" },
            o.return_us != null ? duration(o.return_us - o.call_us) : o.gave_up ? duration(o.waited_us ?? 0) : "–"))))),
      this.asked.foot(all.length)];
  }
}

/** @param {Lesson} lesson */
function linearizability(lesson) {
  /** @type {Record<string, string>} */
  const words = { true: "one order explains all answers", false: "no order explains the wrong answer",
    null: lesson.operations ? "unknown" : "no client did anything" };
  return `Linearizability: ${words[String(lesson.linearizable)]}.`;
}

/** @param {Lesson} lesson */
const caveats = (lesson) =>
  (lesson.operations ? lesson.caveats ?? [] : []).map((text) => `${text[0].toUpperCase()}${text.slice(1)}.`);

/**
 * Returns the verdict on a client history together with its caveats, so that neither is shown alone.
 * @param {Lesson} lesson
 */
export function verdictLines(lesson) {
  return lesson.operations ? [linearizability(lesson), ...caveats(lesson)] : [];
}

/**
 * Returns a button that shows a time, and moves the cursor to it.
 * @param {GoTo} goTo
 * @param {Lesson} lesson
 * @param {number} at_us
 */
export function place(goTo, lesson, at_us) {
  return el("button", { type: "button", class: "at", title: "Go there", onclick: () => goTo.instant(at_us) },
    when(lesson, at_us));
}

/**
 * Lists findings grouped by kind. Each group shows its longest finding and folds the rest away, because one stale
 * leader can cause many findings.
 * @param {GoTo} goTo
 * @param {ShownLesson} lesson
 * @param {Finding[]} findings
 * @param {CatalogueEntry[]} catalogue
 */
export function kinds(goTo, lesson, findings, catalogue) {
  /** @type {Map<string, Finding[]>} */
  const all = new Map();
  for (const f of findings) all.set(f.kind, [...(all.get(f.kind) ?? []), f]);
  const longest = (/** @type {Finding[]} */ some) => some.reduce((a, b) => (b.to_us - b.from_us > a.to_us - a.from_us ? b : a));
  const ahead = [...all.values()].map((some) => {
    const first = longest(some);
    return [first, ...some.filter((f) => f !== first)];
  });
  return el("ul", { class: "rows" }, ...ahead.map(([first, ...rest]) => el("li", {},
    el("span", { class: first.alarm ? "x" : "muted", "aria-hidden": "true" }, first.alarm ? "✗" : "◆"),
    el("div", { class: "what" }, ...findingRow(goTo, lesson, catalogue, first, el("b", { title: first.kind }, first.title)),
      rest.length > 0 && el("details", {}, el("summary", {}, `and ${rest.length} more`),
        el("ul", { class: "rows" },
          ...rest.map((f) => el("li", { class: "what" }, ...findingRow(goTo, lesson, catalogue, f)))))))));
}

/**
 * Returns the parts of a finding's row: its time, its text, and links to its log lines, its cause and its lesson.
 * @param {GoTo} goTo
 * @param {ShownLesson} lesson
 * @param {CatalogueEntry[]} catalogue
 * @param {Finding} f
 * @param {HTMLElement} [title]
 */
function findingRow(goTo, lesson, catalogue, f, title) {
  return [place(goTo, lesson, f.from_us), title, ...unbroken(f.text.replace(/(\d) (?=[µm]?s\b)/g, "$1\u00a0")),
    refsButton(goTo, lesson, f.from_us, f.refs),
    f.event > 0 && el("button", { type: "button", class: "link refs", onclick: () => goTo.cause(f.event) }, "Why?"),
    title && f.scene &&
      el("button", { type: "button", class: "link", onclick: () => goTo.scene(f.scene) },
        `${f.like} ${catalogue.find((s) => s.id === f.scene)?.source}`),
    f.rank < 3 && rehearseButton(goTo.rehearsal, lesson, f.from_us)].filter(Boolean);
}

/**
 * Returns a button that names the first few of some log lines, and opens the log at them.
 * @param {GoTo} goTo
 * @param {Lesson} lesson
 * @param {number} at
 * @param {string[]} refs
 */
export function refsButton(goTo, lesson, at, refs) {
  const more = refs?.length > 3 ? ` and ${refs.length - 3} more` : "";
  const lines = () => goTo.lines(refs, Math.max(0, Math.min(at, lesson.end_us)));
  return refs?.length > 0 &&
    el("button", { type: "button", class: "link refs", title: `Show these lines\n${refs.join("\n")}`, onclick: lines },
      `${refs.slice(0, 3).map(shortRef).join(", ")}${more}`);
}

// The heading above the findings of each rank.
const rankHeadings = ["What misled somebody", "What happened", "What went along with it", "What was done on purpose",
  "Lines that seem to say something else"];

/**
 * Shortens a line's reference to its last folder and its file name. A long name loses its middle, as in
 * m1/kudu-ma…421.15571:139.
 * @param {string} ref
 */
function shortRef(ref) {
  const [name, folder] = ref.split("/").reverse();
  return `${folder ? `${folder}/` : ""}${name.length > 24 ? `${name.slice(0, 7)}…${name.slice(-14)}` : name}`;
}
