// The box above a challenge's feed of events, with its goal, its hints and its verdict.

import { button } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";
import { learning } from "../lib/learning.js";
import { remember } from "./ending.js";

/** @import { Dispatch } from "../runtime/simulator.js" */
/** @import { Share } from "../shell/share.js" */
/** @import { Toast } from "../shell/toast.js" */
/** @import { Glossary } from "./glossary.js" */
/** @import { Challenge, Lesson, State } from "../protocol.js" */

export class ChallengeBox {
  box = el("div", { class: "challenge" });
  scene = "";
  shown = "";
  hints = 0;
  solved = false;

  /**
   * @param {object} needs
   * @param {Dispatch} needs.act
   * @param {Toast} needs.toast
   * @param {Share} needs.share
   * @param {Glossary} needs.glossary
   */
  constructor({ act, toast, share, glossary }) {
    this.act = act;
    this.toast = toast;
    this.share = share;
    this.glossary = glossary;
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  render(state, lesson) {
    const { challenge, scene } = state;
    if (scene !== this.scene) this.hints = 0;
    const news = scene === this.scene && !!challenge?.solved && !this.solved;
    const shown = JSON.stringify([scene, { ...challenge, guide: null }, this.hints]);
    Object.assign(this, { scene, solved: !!challenge?.solved });
    if (shown === this.shown) return;
    this.shown = shown;
    fill(this.box, ...(challenge ? this.parts(challenge, lesson, () => this.render(state, lesson)) : []));
    if (news && !learning() && this.box.getClientRects().length === 0) this.toast.say(`Solved. ${challenge.solution}`, undefined);
  }

  /**
   * @param {Challenge} challenge
   * @param {Lesson} lesson
   * @param {() => void} again
   */
  parts({ goal, labels, hints, solved, solution, failure }, lesson, again) {
    const situation = lesson.variants.find((v) => v.id === lesson.variant)?.text;
    const head = [el("h2", {}, lesson.title),
      ...this.glossary.mark([el("p", {}, situation), el("p", {}, el("b", {}, "Goal: "), goal)])];
    const restart = button("Start again", () => this.act({ type: "reset" }));
    if (solved) {
      return [...head, el("p", { role: "status" }, el("span", { class: "chip" }, "✓ Solved"), " ", solution), remember(lesson),
        el("p", { class: "faults" }, button("Copy a link to your solution", () => this.share.link()), restart)];
    }
    const hint = () => {
      this.hints++;
      again();
    };
    return [...head,
      el("p", { class: "small muted" },
        `Click a node or the client to act, and press Play to see what comes of it. You may use: ${labels.join(", ")}.`),
      !!failure && el("p", { role: "status" }, `That did not work. ${failure} `,
        button("Go back", () => this.act({ type: "retry" }))),
      el("ol", { "aria-label": "Hints", "aria-live": "polite" },
        ...this.glossary.mark(hints.slice(0, this.hints).map((text) => el("li", {}, text)))),
      el("p", { class: "faults" },
        this.hints < hints.length && button(`Hint ${this.hints + 1} of ${hints.length}`, hint, { "data-key": "hint" }), restart)];
  }
}
