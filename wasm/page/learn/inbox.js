// The panel beside the picture: what waits for a paused node, of which the learner puts one sender first, and then
// the order in which things happened. A knob shows its two racers there too.

import { button, element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";

/** @import { Inbox, InboxRow, Lesson, Race, Racer, State, View } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */
/** @import { Words } from "./text.js" */

export class InboxPanel {
  box = element("inbox");
  node = ""; // whose inbox is shown
  first = ""; // the sender that the learner has put first
  opened = false; // from the node's menu, or by a choice
  deciding = false;
  shown = "";

  /**
   * @param {object} needs
   * @param {Dispatch} needs.act
   * @param {(command: string) => boolean} needs.command
   */
  constructor({ act, command }) {
    this.act = act;
    this.command = command;
    this.box.addEventListener("keydown", (event) => this.key(event));
  }

  /**
   * Stops the run, and asks what a node is to read first.
   * @param {string} node
   */
  open(node) {
    this.act({ type: "select", node });
    this.choose(this.first);
  }

  /** @param {string} sender empty for none */
  choose(sender) {
    this.first = sender;
    this.opened = true;
    this.act({ type: "hold" });
  }

  /** @param {string} first empty for chance */
  wake(first) {
    const woken = this.command(first ? `resume ${this.node} first=${first}` : `resume ${this.node}`);
    if (woken) element("step").focus();
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!by) return;
    const buttons = [...this.box.querySelectorAll("button")];
    buttons[buttons.findIndex((b) => b === event.target) + by]?.focus();
    event.preventDefault();
  }

  /**
   * Returns the text below the stage while the learner decides, and nothing otherwise.
   * @param {State} state
   * @param {View} view
   * @returns {Words | undefined}
   */
  words(state, { inbox }) {
    if (!inbox || !this.deciding || !state.live) return undefined;
    const stands = "Time stands still while you decide. ▶ lets it run.";
    const goal = state.challenge ? `Goal: ${state.challenge.goal}` : "";
    if (inbox.rows.length < 2) return { caption: `${inbox.node} reads nothing until it wakes.`, note: [goal, stands] };
    return {
      caption: `What does ${inbox.node} read first when it wakes? You decide.`,
      note: [goal, `Each sender has its own connection, so any can come first. ${stands}`],
    };
  }

  /**
   * @param {State} state
   * @param {Lesson} _lesson
   * @param {View} view
   */
  render(state, _lesson, { inbox, race }) {
    const sameNode = inbox?.node === this.node;
    if (!sameNode || !inbox.rows.some((row) => row.sender === this.first)) this.first = "";
    if (!sameNode || state.playing) this.opened = false;
    this.node = inbox?.node ?? "";
    const wasDeciding = this.deciding;
    this.deciding = !!inbox && !state.playing && (inbox.blocks || this.opened);

    const hadFocus = this.box.contains(document.activeElement);
    this.box.hidden = !inbox && !race;
    document.body.classList.toggle("with-inbox", !this.box.hidden);
    document.body.classList.toggle("deciding", this.deciding);
    document.body.classList.toggle("with-race", !!race);
    // A count changes with every message, and a button that is replaced under the pointer loses its click.
    const shown = JSON.stringify([inbox, race, this.first], (key, value) => (key === "detail" ? undefined : value));
    if (shown !== this.shown) fill(this.box, ...(race ? this.order(race) : []), ...(inbox ? this.choice(inbox) : []));
    this.shown = shown;
    if (inbox) this.showDetails(inbox);

    if (this.deciding && !wasDeciding && !this.first) this.box.querySelector("button")?.focus();
    else if (hadFocus && !this.box.contains(document.activeElement)) element("step").focus();
  }

  /** @param {Inbox} inbox */
  sorted({ rows }) {
    return rows.toSorted((a, b) => Number(b.sender === this.first) - Number(a.sender === this.first));
  }

  /** @param {Inbox} inbox */
  showDetails(inbox) {
    const rows = this.sorted(inbox);
    this.box.querySelectorAll("li small").forEach((small, i) => (small.textContent = rows[i].detail));
  }

  /** @param {Inbox} inbox */
  choice(inbox) {
    const { node, rows, ask } = inbox;
    const chance = this.first && rows.length > 1 && button("Leave it to chance", () => this.wake(""), { class: "quiet" });
    return [
      el("h2", {}, `Waiting for ${node}`, rows.length > 1 && el("span", {}, ". What does it read first?")),
      rows.length ? el("ul", {}, ...this.sorted(inbox).map((row) => this.row(row))) : el("p", {}, "Nothing so far."),
      !!ask && button(`+ Send ${node} a read`, () => this.command(ask), { class: "add", id: "inbox-ask" }),
      el("footer", {},
        chance || el("p", {}, rows.length > 1 ? "Put one first, or chance decides." : ""),
        button(`Wake ${node}`, () => this.wake(this.first), { class: "big", id: "wake" })),
    ];
  }

  /** @param {InboxRow} row */
  row({ sender, text, request }) {
    const isFirst = sender === this.first;
    const choose = button("", () => this.choose(sender), {
      "class": request ? "row risky" : "row",
      "data-key": `first-${sender}`,
      "data-sender": sender,
      "aria-pressed": String(isFirst),
    });
    // A row that is dragged upwards is put first too: with the pointer captured, the drag ends in a click.
    choose.addEventListener("pointerdown", (event) => choose.setPointerCapture(event.pointerId));
    choose.append(el("span", {}, text, el("small", {})), el("i", {}, isFirst ? "First" : "Put first"));
    return el("li", {}, choose);
  }

  /** @param {Race} race */
  order({ title, racers, sentence, other }) {
    /** @type {(racer: Racer, i: number) => HTMLElement} */
    const row = ({ text, when, happened, risky }, i) =>
      el("li", { class: ["row", risky && "risky", !happened && "open"].filter(Boolean).join(" ") },
        el("b", {}, happened ? String(i + 1) : "–"),
        el("span", {}, text, el("small", {}, when)));
    const reorder = () => this.act({ type: "reorder" });
    return [
      el("h2", {}, title),
      racers.length ? el("ol", {}, ...racers.map(row)) : el("p", {}, "Nothing so far."),
      !!sentence && el("p", { id: "race-sentence", role: "status" }, sentence),
      !!other && el("footer", {}, button("Try the other order", reorder, { class: "big", id: "reorder" })),
    ];
  }
}
