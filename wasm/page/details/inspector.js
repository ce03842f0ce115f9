// The Inspect tab, which explains why one event or message happened, and lists the messages in flight.

import { button, element } from "../lib/controls.js";
import { Pages, el, fill } from "../lib/dom.js";
import { clock } from "../lib/format.js";
import { learning, valuesOnly } from "../lib/learning.js";

/** @import { Actions } from "../actions/actions.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Tabs } from "./tabs.js" */
/** @import { Inspection, Lesson, Message, State, Step } from "../protocol.js" */

export class Inspector {
  pane = element("pane-inspect");
  details = el("div");
  table = el("div", { class: "flights" });
  shown = "";
  listed = "";
  askedForTable = false;

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {Tabs} needs.tabs
   * @param {Actions} needs.actions
   */
  constructor({ simulator, act, tabs, actions }) {
    this.simulator = simulator;
    this.act = act;
    this.tabs = tabs;
    this.actions = actions;
    this.pages = new Pages(() => this.listMessages());
    const close = () => {
      this.tabs.open("lesson", undefined);
      element("stage").focus();
    };
    this.pane.append(button("Close", close, { class: "small-btn close" }), this.details, this.table);
  }

  /** @param {number} [event] the event's number, or 0 to show only the table; by default, the caption's event */
  show(event) {
    this.askedForTable = event === 0;
    this.act({ type: "inspect", event });
    this.tabs.open("inspect", undefined);
    this.pane.scrollTop = 0;
    this.pane.focus();
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  render(state, lesson) {
    element("tab-inspect").hidden = lesson.recorded;
    if (this.pane.hidden) return;
    const plain = valuesOnly(state);
    this.table.hidden = plain || (learning() && !this.askedForTable);
    const shown = [state.version, state.inspected, state.playing || state.event, plain, learning()].join();
    const listed = [state.version, state.event].join();
    if (shown !== this.shown) {
      const inspection = this.simulator.query("inspection");
      if (plain) {
        fill(this.details, el("h2", {}, "Why?"),
          el("p", {}, "This picture shows only who holds which value. Details shows every message, and why it was sent."));
      } else {
        const parts = inspection && (learning() ? this.explain(inspection, state) : this.describe(inspection, state));
        fill(this.details, ...(parts ?? []));
      }
    }
    if (listed !== this.listed) this.listMessages();
    [this.shown, this.listed] = [shown, listed];
  }

  /**
   * @param {Inspection} inspection
   * @param {State} state
   */
  describe({ event, message, fate, rules, chain }, state) {
    const explained = rules.length > 0 || chain.length > 1;
    return [
      el("h2", {}, event.text),
      ...(message ? [this.messageActions(message), fields(message), el("h3", {}, "What became of it"),
        fate.length ? this.steps(fate, state, rules) : el("p", { class: "small" }, "It is still on the wire.")] : []),
      el("h3", {}, "Why?"),
      ...rules.map((rule) => el("p", { class: "rule" }, rule)),
      explained ? this.steps(chain, state, rules)
        : el("p", { class: "small muted" }, "The simulator has recorded no reason for this event."),
    ];
  }

  /**
   * Gives the reasons for an event without a message's fields, for Learn. Only a live run has a narrator who puts the
   * earlier events into a learner's words.
   * @param {Inspection} inspection
   * @param {State} state
   */
  explain({ event, message, rules, chain }, state) {
    return [
      el("h2", {}, event.text),
      !!message && this.messageActions(message),
      ...rules.map((rule) => el("p", { class: "rule" }, rule)),
      !!state.live && chain.length > 1 ? this.steps(chain, state, rules)
        : el("p", { class: "small muted" }, "Details shows every message, and what led to it."),
    ];
  }

  /** @param {Message} message */
  messageActions({ id }) {
    const why = this.actions.list({ message: id }).find((a) => a.unavailable)?.unavailable;
    return el("div", {}, el("div", { class: "faults" }, ...this.actions.buttons({ message: id })),
      why && el("p", { class: "small muted" }, `Disabled: ${why}. `,
        button("Go to its sending", () => this.act({ type: "seek", event: id }), { class: "link" })));
  }

  /**
   * @param {Step[]} steps
   * @param {State} state
   * @param {string[]} shownRules the rules that are already shown above, and are not repeated
   */
  steps(steps, state, shownRules) {
    return el("ol", { class: "steps" }, ...steps.map((s) => el("li", { "aria-current": s.event === state.event && "step" },
      el("button", { type: "button", "data-key": `event-${s.event}`, title: "Go to this event",
        onclick: () => this.act({ type: "seek", event: s.event }) },
        el("time", {}, clock(s.at_us)), el("span", {}, s.text, !shownRules.includes(s.rule) && el("small", {}, s.rule))))));
  }

  listMessages() {
    const all = this.simulator.query("messages");
    const row = (/** @type {Message} */ m) => el("tr", {},
      el("td", {}, button(m.label, () => this.show(m.id),
        { class: "link", "data-key": `message-${m.id}`, "aria-label": `${m.label} from ${m.from} to ${m.to}` })),
      ...[m.from, m.to, m.fields.term ?? m.fields.ballot ?? "–", m.queued ? "queued" : "on the wire"].map((text) =>
        el("td", {}, text)));
    fill(this.table,
      el("table", { "aria-rowcount": all.length + 1 }, el("caption", {}, "Messages in flight"),
        el("thead", {}, el("tr", {},
          ...["Message", "From", "To", this.simulator.lesson.traits.ballots ? "Ballot" : "Term", "Where"].map((name) =>
            el("th", { scope: "col" }, name)))),
        el("tbody", {}, ...this.pages.of(all).map(row))),
      this.pages.foot(all.length),
      !all.length && el("p", { class: "small muted" }, "None at this instant."),
      el("p", {}, button("Step to the next message sent", () => this.act({ type: "next-send" }))));
  }
}

/** @param {Message} message */
function fields({ type, from, to, fields }) {
  const rows = Object.entries({ type, sender: from, receiver: to, ...fields });
  return el("dl", { class: "fields" }, ...rows.flatMap(([name, value]) => [el("dt", {}, name), el("dd", {}, value)]));
}
