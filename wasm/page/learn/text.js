// The one text of the Learn layout: caption, note and what is asked, with the progress above it.

import { following } from "../lesson/ending.js";
import { element } from "../lib/controls.js";
import { el, fill, setText } from "../lib/dom.js";
import { instant } from "../lib/format.js";
import { learning } from "../lib/learning.js";
import { liveWords } from "./livewords.js";
import { recolour, withNames } from "./names.js";

/** @import { Finds } from "../explore/finds.js" */
/** @import { Glossary } from "../lesson/glossary.js" */
/** @import { Quiz } from "../lesson/quiz.js" */
/** @import { Lesson, State } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Steps } from "./steps.js" */
/** @typedef {{caption: string, struck?: string, note: string[], tone?: "good" | "bad"}} Words */

export class LearnText {
  shown = "";
  progress = "";
  hints = 0;
  scene = "";

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {Steps} needs.steps
   * @param {Finds} needs.finds
   * @param {Quiz} needs.quiz
   * @param {Glossary} needs.glossary
   */
  constructor({ simulator, act, steps, finds, quiz, glossary }) {
    this.finds = finds;
    this.simulator = simulator;
    this.steps = steps;
    this.quiz = quiz;
    this.glossary = glossary;
    /** @param {EventTarget | null} target */
    const point = (target) => learning() && simulator.call({ type: "point", node: (target instanceof HTMLElement && target.dataset.node) || "" });
    element("text").addEventListener("pointerover", (event) => point(event.target));
    element("text").addEventListener("pointerleave", () => point(null));
    element("stops").addEventListener("click", ({ target }) => {
      if (target instanceof HTMLElement && target.dataset.stop) act({ type: "seek", step: Number(target.dataset.stop) });
    });
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  render(state, lesson) {
    if (state.scene !== this.scene) this.hints = 0;
    this.scene = state.scene;
    if (!learning()) {
      this.shown = "";
      return;
    }
    const words = state.live ? liveWords(state, lesson, this.hints) : this.ofLesson(state, lesson);
    const shown = JSON.stringify([state.scene, words, state.turn]);
    if (shown !== this.shown) this.write(words, state, lesson);
    this.shown = shown;
    recolour(element("text"), state);
    element("caption").setAttribute("aria-live", state.live && state.playing ? "off" : "polite"); // nobody can listen as fast as a run plays
    if (this.quiz.box.parentNode !== element("ask")) element("ask").append(this.quiz.box);
    const silent = !!state.live || state.in_sight !== state.step || this.steps.closing(state) || (!state.turn && !this.quiz.box.firstChild);
    if (silent && element("ask").contains(document.activeElement)) element("step").focus();
    element("ask").hidden = silent;
    this.showProgress(state);
    setText(element("tempo-now"), state.moving && (state.playing || state.in_sight !== state.step || state.live) ? `${state.speed_words} · ${instant(state.at_us)}` : "");
  }

  /**
   * @param {Words} words
   * @param {State} state
   * @param {Lesson} lesson
   */
  write({ caption, struck, note, tone }, state, lesson) {
    const named = (/** @type {string} */ text) => withNames(text, state, lesson.names);
    element("caption").className = [tone, caption.length > 100 && "longer"].filter(Boolean).join(" ");
    element("caption").title = "";
    fill(element("caption"), struck && el("s", {}, struck), ...named(caption));
    fill(element("note"), ...this.glossary.explain(note.filter(Boolean).map((text) => el("p", {}, ...named(text)))));
    element("note").scrollTop = element("ask").scrollTop = 0;
    const { turn } = state, how = turn?.drag ? "Drag along the dotted line, or press Step." : turn?.nodes.length ? "Click what is marked, or press Step." : "Press Step.";
    fill(element("turn"), ...(turn ? [el("p", { class: "lead" }, el("span", { class: "k" }, "Your turn"), ...named(turn.text)), el("p", {}, how)] : []));
  }

  /**
   * While the run moves on, the text is already that of the stop in sight: it says what to watch.
   * @param {State} state
   * @param {Lesson} lesson
   * @returns {Words}
   */
  ofLesson(state, lesson) {
    if (this.steps.closing(state)) {
      if (this.finds.has(state)) return { caption: "Try a change, or leave a command out.", note: ["A change that ends this failure may leave another. A new search looks for that."] };
      const next = following(this.simulator.catalogue, state);
      const source = lesson.source && lesson.source !== "no ticket" ? `Source: ${lesson.source}. ` : "";
      return { caption: next ? `Next${next.challenge ? ", a challenge" : ""}: ${next.title}` : "That was the last lesson.",
        note: [`${source}Details says what this ${lesson.recorded ? "recording" : "model"} leaves out.`] };
    }
    const stop = lesson.stops[state.in_sight - 1];
    if (state.between && !state.moving) return { caption: state.caption, note: [] };
    if (!stop) return { caption: lesson.intro, note: lesson.story.split(/\n\s*\n/) };
    if (!stop.occurred) return { struck: stop.caption, caption: stop.instead, note: ["This run did not go as the lesson tells."] };
    return { caption: stop.caption, note: [stop.note.replace(/\n\s*\n/g, " ")] };
  }

  /** @param {State} state */
  showProgress(state) {
    const stops = state.live ? 0 : state.steps, bar = element("stops"), progress = `${state.in_sight}/${stops}`;
    if (progress === this.progress) return;
    this.progress = progress;
    bar.classList.toggle("none", !stops);
    bar.setAttribute("aria-valuemax", String(stops));
    bar.setAttribute("aria-valuenow", String(Math.min(stops, state.in_sight)));
    bar.setAttribute("aria-valuetext", `Stop ${state.in_sight} of ${stops}`);
    fill(bar, ...Array.from({ length: stops }, (_, i) => el("i", { class: i < state.in_sight && "reached", "data-stop": i + 1, title: `Stop ${i + 1}` })));
  }
}
