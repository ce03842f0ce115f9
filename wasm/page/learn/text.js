// The text area of the Learn layout: the caption, the note, and the current task or question.

import { element } from "../lib/controls.js";
import { el, fill, setText, withLinks } from "../lib/dom.js";
import { instant } from "../lib/format.js";
import { learning } from "../lib/learning.js";
import { lessonLink } from "../open/taught.js";
import { wakingWords } from "../race/waking.js";
import { screens, showsRun, showsStop } from "../screens/table.js";
import { attemptWords, stopWords, watchWords, whyOwnRunEnds } from "./lessonwords.js";
import { liveWords } from "./livewords.js";
import { withNames } from "./names.js";
import { Overflow } from "./overflow.js";
import { withReferences } from "./references.js";

/** @import { Glossary } from "../lesson/glossary.js" */
/** @import { Quiz } from "../lesson/quiz.js" */
/** @import { Lines } from "../lines/lines.js" */
/** @import { Lesson, State, Stop, View } from "../protocol.js" */
/** @import { Services } from "../screens/table.js" */
/**
 * @typedef {object} Words
 * @property {string} caption
 * @property {string[]} note
 * @property {string} [struck] the caption of a stop that did not occur, shown struck through
 * @property {string} [below] a smaller line of the caption, which is also shown when presenting
 * @property {Stop} [stop] the stop whose time of day and log lines are shown
 * @property {"good" | "bad"} [tone]
 * @property {boolean} [watch] whether the caption says what to watch, rather than what happened
 */

/**
 * Returns the instruction for a task, whose own move has a button on the stage.
 * @param {NonNullable<State["turn"]>} turn
 */
const howToAct = ({ drag }) => (drag ? "Or drag a line to cut the network." : "Or click a node for other moves.");

export class LearnText {
  shown = "";
  turn = "";
  hints = 0;
  scene = "";
  pointed = JSON.stringify(["", ""]);
  /** While a step is played or rewound, this is the stop that it leads to. Otherwise it is 0. */
  heading = 0;
  praise = el("p", { id: "solved", class: "good", role: "status" });
  overflow = new Overflow(element("text"));

  /**
   * @param {object} needs
   * @param {Services} needs.services
   * @param {Lines} needs.lines
   * @param {Quiz} needs.quiz
   * @param {Glossary} needs.glossary
   */
  constructor({ services, lines, quiz, glossary }) {
    const { simulator } = services;
    this.services = services;
    this.simulator = simulator;
    this.lines = lines;
    this.quiz = quiz;
    this.glossary = glossary;
    for (const type of ["pointerover", "focusin"]) element("text").addEventListener(type, (event) => this.point(event.target));
    for (const type of ["pointerleave", "focusout"]) element("text").addEventListener(type, () => this.point(null));
  }

  /**
   * Lights the node or the thing that some words refer to.
   * @param {EventTarget | null} target
   */
  point(target) {
    const { node = "", words = "" } = target instanceof HTMLElement ? target.dataset : {};
    const pointed = JSON.stringify([node, words]);
    if (pointed === this.pointed || !learning()) return;
    this.pointed = pointed;
    // The words may lose the focus because a new state replaces them, and the simulator cannot be called meanwhile.
    queueMicrotask(() => this.simulator.call({ type: "point", node, text: words }));
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View} view
   */
  render(state, lesson, view) {
    if (state.scene !== this.scene) this.hints = 0;
    this.scene = state.scene;
    if (!learning()) {
      this.shown = "";
      return;
    }
    // For logs, space for quoted lines is reserved at every stop. Simulations rarely quote lines, so they get that
    // space only at such stops.
    const nearStops = lesson.recorded || lesson.trace ? lesson.stops
      : lesson.stops.slice(Math.max(0, state.position_in_sight - 1), state.position_in_sight);
    document.body.classList.toggle("quotes", showsStop(state) && nearStops.some((stop) => stop.lines.length));
    const underWay = (state.moving || state.position_in_sight > state.position) && !state.live && !state.leaving;
    this.heading = underWay ? state.position_in_sight : 0;
    element("text").classList.toggle("under-way", !!this.heading);
    const words = screens[state.screen].words?.({ ...this.services, state, lesson, view }) ??
      wakingWords(state, view) ?? this.ofRun(state, lesson, view);
    const shown = JSON.stringify([state.scene, words, view.references]), fresh = shown !== this.shown;
    // A screen reader cannot keep up with a playing run.
    element("caption").setAttribute("aria-live", state.live && state.playing ? "off" : "polite");
    if (fresh) this.write(words, state, lesson, view.references);
    this.shown = shown;
    this.ask(state, lesson, view);
    const showsTempo = state.moving && (state.playing || state.position_in_sight !== state.position || state.live);
    const timelineHasClock = !element("timeline").hidden;
    const atRest = timelineHasClock && !state.at_end ? "stopped: press ▶" : "";
    // A lesson's step has no one speed, since its clock stands still while a value travels.
    const tempo = [state.live && state.speed_words, !timelineHasClock && instant(state.at_us)].filter(Boolean).join(" · ");
    setText(element("tempo-now"), showsTempo ? tempo : atRest);
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View} view
   * @returns {Words}
   */
  ofRun(state, lesson, { replays, decision, logs, returns, tour }) {
    if (state.live) return liveWords(state, lesson, this.hints);
    const aboutOrder = decision?.invites ? "Now try the other order." : replays && "This is the other order.";
    const order = aboutOrder ? { below: aboutOrder } : {};
    if (this.heading) return { ...watchWords(lesson, this.heading), ...order };
    if (logs?.between) return { caption: logs.between, note: [] };
    if (state.attempt) return attemptWords(lesson, state.attempt, returns);
    if (returns) return { ...stopWords(lesson, state.position), below: whyOwnRunEnds };
    if (tour && !state.position && !state.between) return { caption: lesson.question, note: [lesson.story] };
    return { ...(state.between ? { caption: state.caption, note: [] } : stopWords(lesson, state.position)), ...order };
  }

  /**
   * @param {Words} words
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View["references"]} references
   */
  write({ caption, struck, below, note, tone, watch, stop }, state, lesson, references) {
    const bold = (/** @type {string} */ text, following = "") => withNames(text, state, lesson.names, following);
    const named = (/** @type {string} */ text) => withReferences(text, references, bold);
    // Words that the caption has may mean something else in the note.
    const ofNote = references.filter(({ words }) => !caption.includes(words));
    const noted = (/** @type {string} */ text) => withReferences(text, ofNote, bold);
    // Words that go away tell nobody that the pointer has left them.
    const hadFocus = !!document.activeElement?.matches(".reference");
    this.point(null);
    // URLs in a trace are untrusted, so they do not become links.
    const linked = (/** @type {string} */ text) => (lesson.trace ? noted(text) : withLinks(text, noted));
    element("caption").className = [tone, watch && "watch", caption.length > 100 && "longer"].filter(Boolean).join(" ");
    element("caption").title = "";
    // Hide the "what to watch" text from screen readers, which would still be speaking it when the result appears.
    if (watch) {
      fill(element("caption"), el("span", { "aria-hidden": "true" }, ...named(caption), below && el("small", {}, " ", below)));
    } else {
      fill(element("caption"), struck && el("s", {}, struck), ...named(caption), below && el("small", {}, " ", below));
    }
    for (const hidden of element("caption").querySelectorAll("[aria-hidden] .reference")) hidden.removeAttribute("tabindex");
    if (hadFocus) element("step").focus();
    if (stop?.clock) element("caption").dataset.clock = stop.clock;
    else delete element("caption").dataset.clock;
    fill(element("lines"), ...this.lines.of(stop, lesson));
    fill(element("note"), ...this.glossary.explain(note.filter(Boolean).map((text) => el("p", {}, ...linked(text)))));
    const link = !watch && showsRun(state) && lessonLink(lesson.stops[(this.heading || state.position) - 1], this.simulator.catalogue);
    if (link) (element("note").lastElementChild ?? element("note")).append(" ", link);
    element("note").scrollTop = element("ask").scrollTop = 0;
    // A live run's text changes often, and must not jump while the user scrolls.
    if (!state.live) element("text").scrollTop = 0;
    this.overflow.changed();
  }

  /**
   * Shows a stop's task and question once the picture has stopped moving.
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View} view
   */
  ask(state, lesson, view) {
    const solved = !view.decision && view.solved; // A decision needs the room, and on a phone its picture would shrink.
    const box = element("ask"), turn = this.heading ? null : state.turn;
    if (this.quiz.box.parentNode !== box) box.append(this.quiz.box);
    if (JSON.stringify(turn) !== this.turn) {
      this.turn = JSON.stringify(turn);
      const hadFocus = element("turn").contains(document.activeElement);
      fill(element("turn"), ...(turn ? this.turnCard(turn, state, lesson) : []));
      if (hadFocus) element("step").focus();
    }
    if (!this.praise.isConnected) box.prepend(this.praise);
    setText(this.praise, solved && !this.heading ? "✓ You solved the task." : "");
    const asksNothing = !turn && !solved && !this.quiz.box.firstChild;
    const silent = !!state.live || !!this.heading || !showsRun(state) || asksNothing;
    if (silent && box.contains(document.activeElement)) element("step").focus();
    if (box.hidden !== silent) this.overflow.changed();
    box.hidden = silent;
    element("text").classList.toggle("asks", !silent);
  }

  /**
   * @param {NonNullable<State["turn"]>} turn
   * @param {State} state
   * @param {Lesson} lesson
   */
  turnCard(turn, state, lesson) {
    return [
      el("p", { class: "lead" }, el("span", { class: "k" }, "Your turn"), ...withNames(turn.text, state, lesson.names)),
      el("p", {}, el("span", { class: "how" }, howToAct(turn)), " ", this.quiz.skipLink()),
    ];
  }
}
