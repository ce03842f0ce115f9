// Shows why an attempt at a challenge failed, and the hints that were requested. They have their own row, because they
// do not fit beside the goal. The last hint is a step-by-step guide, which advances as the run reaches each step.

import { button } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";
import { withNames } from "./names.js";

/** @import { Glossary } from "../lesson/glossary.js" */
/** @import { Guide, Lesson, State } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Toast } from "../shell/toast.js" */

export class Hints {
  list = el("ol", {});
  failure = el("p", { id: "failure" });
  box = el("section",
    { id: "hints", class: "learn-only", "aria-label": "Hints so far", "aria-live": "polite", tabindex: "0",
      hidden: true }, this.list, this.failure);
  shown = "";
  tried = { at: "", works: true };

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Glossary} needs.glossary
   * @param {Dispatch} needs.act
   * @param {Toast} needs.toast
   * @param {(command: string) => void} needs.command
   */
  constructor({ simulator, glossary, act, toast, command }) {
    this.simulator = simulator;
    this.toast = toast;
    this.glossary = glossary;
    this.act = act;
    this.command = command;
    document.body.append(this.box);
  }

  /**
   * Returns why the guide can no longer be followed, or "" if it can. Checking needs a simulation, so the result is
   * cached for each step.
   * @param {State} state
   * @param {Guide} guide
   */
  obstacle(state, guide) {
    if (guide.overdue) return "What the hint needs has not happened in this run.";
    if (!guide.command) return "";
    const at = `${state.version} ${guide.text}`;
    if (at !== this.tried.at) this.tried = { at, works: this.simulator.query("guideWorks") };
    return this.tried.works ? "" : "The steps of the hint no longer lead to the goal from here.";
  }

  goBack() {
    const { notice } = this.act({ type: "retry" }) ?? {};
    this.act({ type: "play", on: true });
    if (notice) this.toast.say(notice, undefined);
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   * @param {number} count how many hints the learner has asked for
   */
  render(state, lesson, count) {
    const open = state.screen === "live" && !state.challenge?.solved ? state.challenge : undefined;
    const hints = open?.hints.slice(0, count) ?? [];
    const guide = count === open?.hints.length ? open.guide : null;
    const failure = open?.failure || (guide ? this.obstacle(state, guide) : "");
    const stopped = !state.playing && !state.moving;
    const shown = JSON.stringify([hints, guide, failure, stopped]), focused = this.box.contains(document.activeElement);
    if (shown === this.shown) return;
    this.shown = shown;
    this.box.hidden = !hints.length && !failure;
    const named = (/** @type {string} */ text) => withNames(text, state, lesson.names);
    fill(this.list, ...this.glossary.explain(hints.map((text, i) =>
      el("li", {}, ...(guide && i === count - 1 ? this.step(guide, named) : named(text))))));
    fill(this.failure,
      ...(failure ? [el("strong", { class: "bad" }, "That did not work. "), ...named(failure), " ",
        button("Go back", () => this.goBack(), { id: "retry" })] : []));
    // The guide waits for an event, which cannot happen while the run is stopped.
    if (guide && !guide.command && stopped && !failure) {
      this.list.lastElementChild.append(button("Let time run", () => this.act({ type: "play" })));
    }
    this.box.scrollTop = this.box.scrollHeight;
    if (focused && !this.box.contains(document.activeElement)) (this.box.querySelector("button") ?? this.box).focus();
  }

  /**
   * @param {Guide} guide
   * @param {(text: string) => (string | HTMLElement)[]} named
   */
  step({ text, command }, named) {
    const act = () => {
      this.command(command);
      this.act({ type: "play", on: true });
    };
    return [el("b", { class: "now" }, "Now: "), ...named(text), " ", command ? button("Do it", act, { id: "do-it" }) : ""];
  }
}
