// The buttons beside Step that leave a screen, such as to the next lesson or to a whole run.

import { otherWay } from "../learn/decision.js";
import { courseLink, onwardLink } from "../lesson/ending.js";
import { button, element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";
import { currentLayout } from "../lib/look.js";
import { nextIncident } from "./drill.js";
import { showsRun } from "./table.js";
import { deeperLink } from "./tour.js";

/** @import { Lesson, State, View } from "../protocol.js" */
/** @import { Context, Services } from "./table.js" */

export class Onward {
  box = element("onward");
  shown = "";

  /** @param {Services} services */
  constructor(services) {
    this.services = services;
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View} view
   */
  render(state, lesson, view) {
    const shown = JSON.stringify([state.screen, state.version, state.challenge?.solved, view.step, view.trying, view.decision,
      view.tour, state.cure?.shown, view.talk?.part]);
    if (shown === this.shown) return;
    this.shown = shown;
    const hadFocus = this.box.contains(document.activeElement);
    fill(this.box, ...buttons({ ...this.services, state, lesson, view }));
    // Let a screen reader start at the new caption.
    if (hadFocus && document.activeElement === document.body) element("text").focus();

    // The Step button has the focus and is about to be disabled. Move the focus now, or it would go to Back.
    if (view.learn && !view.step && document.activeElement === element("step")) {
      const main = /** @type {HTMLElement | null} */ (this.box.querySelector(".main"));
      if (main) main.focus();
      else if (view.question) element("text").focus(); // From there, Tab reaches the question's answers.
    }
  }
}

/** @param {Context} context */
function buttons(context) {
  const { state, view, act, finds } = context;
  switch (state.screen) {
    case "cure":
      return [...summary(context), (state.rehearsal || state.cure?.shown === "both") && wholeRun(context)];
    case "card":
      return [];
    case "results":
    case "course-end":
      return [link("#course", "All lessons", true)];
  }
  const onLastCard = !showsRun(state) && !view.step && !view.question;
  const { tour } = view;
  if (tour && onLastCard) return [button("Go deeper", () => (location.hash = deeperLink(tour)), { class: "big main", id: "go-deeper" })];
  if (onLastCard && state.drill?.revealed?.left) return [link(nextIncident(state), "Next incident", true)];
  if (onLastCard) return finds.has(state) ? finds.onward(state) : nextLesson(view);
  const part = partAfterSandbox(state, view);
  if (part) return [link(`#part=${part}`, state.challenge?.solved === false ? "Skip" : "Next part", !!state.challenge?.solved)];
  if (state.challenge?.solved) return nextLesson(view);
  if (state.attempt) return [button("Try again", () => act({ type: "previous" }), { class: "big", id: "try-again" })];
  if (state.challenge && view.learn && view.onward.next) return [link(courseLink(view.onward.next), "Skip", false)];
  if (view.decision && !view.decision.open) return [otherWay(view.decision, act)];
  const back = () => act({ type: "screen", screen: "changes" });
  if (view.trying) return [button("Changes", back, { class: "big", title: "Back to the choice of changes" })];
  return summary(context);
}

/**
 * Returns the number of the course's next part if a learner is in a sandbox or a challenge, where Step does not lead there.
 * Otherwise it returns 0.
 * @param {State} state
 * @param {View} view
 */
function partAfterSandbox({ live }, { talk, learn }) {
  const isWalked = element("lesson-list").dataset.own === "talk" && learn && !currentLayout();
  return isWalked && live?.sandbox && talk?.part && talk.part < talk.outline.length ? talk.part + 1 : 0;
}

/**
 * Returns the button that leads from a simulated incident back to its report.
 * @param {Context} context
 */
function summary({ state, view, rehearsal }) {
  if (!state.rehearsal || state.live || !view.learn) return [];
  return [button("Summary", () => rehearsal.backToLogs(), { class: "big", title: "Back to the incident screen" })];
}

/**
 * @param {string} href
 * @param {string} name
 * @param {boolean} main
 */
const link = (href, name, main) => el("a", { class: main ? "big main" : "big", "data-key": name, href }, name);

/** @param {View} view */
function nextLesson({ onward }) {
  const { href, name } = onwardLink(onward);
  return [onward.lesson && link(courseLink(onward.lesson), "Skip it", false), link(href, name, true)];
}

/**
 * Returns the button "Whole run". It leaves the cure, and opens the changed run at its first stop.
 * @param {Context} context
 */
function wholeRun({ state, act, rehearsal }) {
  const open = () => {
    if (state.rehearsal) rehearsal.besideRecording(state.variant);
    else act({ type: "seek", step: 1 });
    element("step").focus();
  };
  return button("Whole run", open, { class: "big", id: "whole-run", title: "Step through the run with this change" });
}
