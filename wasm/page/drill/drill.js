// The screens that follow the drill's checks: three questions, the trial of the change, and after the solution a last card.

import { element } from "../lib/controls.js";
import { fill } from "../lib/dom.js";
import { chooseDetails, learning } from "../lib/learning.js";
import { currentLayout } from "../lib/look.js";
import { Overflow } from "../learn/overflow.js";
import { endCard, questionCard, trialCard } from "./cards.js";

/** @import { Words } from "../learn/text.js" */
/** @import { Answer, Option, DrillChoices, Intent, Lesson, State } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @typedef {"cause" | "node" | "change" | "trial" | "end"} Card */

const questions = { cause: "What is the cause?", node: "Where is it?", change: "What do you change?" };

export class DrillCards {
  box = element("drill");
  overflow = new Overflow(this.box);
  /** @type {Card | undefined} */
  card;
  place = ""; // at which it was opened; any movement closes it
  chosen = { cause: "", node: "" };
  /** @type {Set<number>} seeds that were answered or revealed; a later answer is no first one */
  known = new Set();
  shown = "";

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {() => void} needs.refresh
   * @param {(answer: Answer) => void} needs.onAnswered
   */
  constructor({ simulator, act, refresh, onAnswered }) {
    this.simulator = simulator;
    this.act = act;
    this.refresh = refresh;
    this.onAnswered = onAnswered;
  }

  /**
   * Returns the card that is shown, if any.
   * @param {State} state
   */
  cardAt(state) {
    return state.drill && learning() && this.place === placeOf(state) ? this.card : undefined;
  }

  /**
   * Returns what a card says, or the solution's first stop.
   * @param {State} state
   * @returns {Words | undefined}
   */
  words(state) {
    const card = this.cardAt(state), { trial, revealed } = state.drill ?? {};
    if (card === "trial" && trial) return { caption: trial.sentence, below: trial.counts, note: ["Step reveals the fault."] };
    if (card === "end") return { caption: this.simulator.lesson.next, note: [] };
    if (card && card !== "trial") return { caption: questions[card], note: [card === "change" ? "The engine will try it on the same incident." : "Back leads to the checks again."] };
    if (!revealed?.graded || state.step !== 1 || state.in_sight !== 1 || state.moving || state.between) return undefined;
    return { caption: revealed.truth, below: revealed.graded, note: [this.simulator.lesson.stops[0].note], tone: revealed.right ? "good" : undefined };
  }

  /**
   * Says what Step leads to from a card or from the last stop, for the speaker.
   * @param {State} state
   */
  next(state) {
    const card = this.cardAt(state);
    if (state.drill?.revealed) return card ? undefined : "What to remember";
    return card ? "The solution" : "The room names the cause";
  }

  /**
   * Returns what Step or Back is to do, and nothing if it is done with.
   * @param {"step" | "back"} type
   * @param {State} state
   * @param {boolean} last whether Step has no stop left
   * @returns {Partial<Intent> | undefined}
   */
  interpret(type, state, last) {
    const card = this.cardAt(state);
    if (!card && !last) return { type, unit: "stop" };
    if (!card) {
      if (!learning()) chooseDetails(false); // which has no cards
      this.simulator.call({ type: "seek", step: state.steps });
      return this.open(state.drill?.revealed ? "end" : state.drill?.answer ? "trial" : "cause");
    }
    if (type === "step") return this.reveals(card) ? { type: "reveal" } : undefined;
    const tried = this.chosen.node && state.drill?.answer ? "change" : "cause";
    return this.open(/** @type {Partial<Record<Card, Card>>} */ ({ node: "cause", change: "node", trial: tried })[card]);
  }

  /**
   * Reports whether Step leads from a card to the solution. A learner answers first; a speaker may have only a clicker.
   * @param {Card} card
   */
  reveals(card) {
    return card === "trial" || (card !== "end" && currentLayout() === "present");
  }

  /**
   * @param {Card | undefined} card
   * @returns {undefined}
   */
  open(card) {
    this.card = card;
    this.place = placeOf(this.simulator.query("place"));
  }

  /** @returns {DrillChoices} */
  choices() {
    return this.simulator.query("drillChoices", this.chosen.cause, this.chosen.node);
  }

  /**
   * Takes a choice, and goes on to the next question that has more than one.
   * @param {Card} card
   * @param {Option} choice
   */
  choose(card, { id }) {
    if (card === "change") return this.answer(id);
    this.chosen = card === "cause" ? { cause: id, node: "" } : { ...this.chosen, node: id };
    const { nodes, changes } = this.choices();
    if (nodes.length === 1) return this.answer(changes[0].id);
    this.open(card === "cause" ? "node" : "change");
    this.refresh();
  }

  /** @param {string} change */
  answer(change) {
    const answer = { seed: this.simulator.query("place").seed, ...this.chosen, change };
    if (!this.act({ type: "answer", ...this.chosen, change })) return;
    if (!this.known.has(answer.seed)) this.onAnswered(answer);
    this.known.add(answer.seed);
    this.open("trial");
    this.refresh();
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  render(state, lesson) {
    if (state.drill?.revealed) this.known.add(state.seed);
    const card = (this.card = this.cardAt(state)), trial = state.drill?.trial;
    const step = /** @type {HTMLButtonElement} */ (element("step")), shown = JSON.stringify([card, card && this.place, card && trial?.sides.map((side) => side.share)]);
    const focused = this.box.contains(document.activeElement) || document.activeElement === step;
    if (card) {
      step.disabled = !this.reveals(card);
      element("learn-why").hidden = true;
    }
    if (shown === this.shown) return;
    const turned = this.box.dataset.card !== (card ?? "");
    this.shown = shown;
    this.box.dataset.card = card ?? "";
    this.box.hidden = !card;
    fill(this.box, card && this.content(card, state, lesson));
    if (!turned) return;
    this.box.scrollTop = 0;
    this.overflow.changed();
    if (focused) (card && card !== "trial" ? this.box : step).focus({ preventScroll: true });
  }

  /**
   * @param {Card} card
   * @param {State} state
   * @param {Lesson} lesson
   */
  content(card, state, lesson) {
    if (card === "end") return endCard(state, lesson, this.simulator.catalogue);
    if (card === "trial") return state.drill?.trial && trialCard(state.drill.trial);
    const { causes, nodes, changes } = this.choices();
    return questionCard(lesson, questions[card], { cause: causes, node: nodes, change: changes }[card], (choice) => this.choose(card, choice));
  }
}

/** @param {State} state */
const placeOf = (state) => `${state.version} ${state.event} ${state.at_us}`;
