// The front page, which lists the core path and the other cases and covers the stage. It consists of plain links, so it
// works before the simulator has loaded.

import { element } from "../lib/controls.js";
import { currentLayout } from "../lib/look.js";
import { stopNumber } from "../lib/stops.js";
import { showInList } from "./list.js";
import { Progress } from "./progress.js";
import { Results } from "./results.js";
import { tourID, tourLink } from "./tour.js";

/** @import { Lesson, State, View } from "../protocol.js" */

/** @param {HTMLElement} card */
const idOf = (card) => card.dataset.scene ?? "";

export class Front {
  progress = new Progress();
  results = new Results();
  page = element("front");
  /** @type {boolean | undefined} Whether the front page was showing at the last render. */
  covers;
  /** @type {Set<string>} The scene and seed of each drill whose solution was shown. Later answers to it do not count. */
  revealed = new Set();
  /**
   * The learner's guesses by lesson. The Continue link carries them, so that a guess is not lost if the learner leaves
   * before seeing the answer.
   * @type {Map<string, View["guesses"]>}
   */
  guesses = new Map();
  noted = "";
  cameFrom = ""; // The scene whose header has just led here. The page then opens at its place in the list.

  constructor() {
    element("forget").addEventListener("click", () => {
      this.progress.clear();
      this.results.clear();
      this.guesses.clear();
      this.showProgress();
    });
    element("home").addEventListener("click", () => {
      this.cameFrom = new URLSearchParams(location.hash.slice(1)).get("scene") ?? "";
    });
    this.cover(this.wanted());
  }

  // Reports whether the address asks for the front page. An empty address does, unless the page was made to open
  // particular files.
  wanted() {
    const { view, opening } = document.documentElement.dataset;
    const opensOwnFiles = view !== undefined || opening !== undefined;
    const namesFront = /^#(course$|result=)/.test(location.hash);
    return !currentLayout() && (namesFront || (location.hash === "" && !opensOwnFiles));
  }

  /** Returns the ids of a trainer's course, which the site has written into the list of lessons. */
  chosenLessons() {
    return this.cards("#chosen-course a").map(idOf);
  }

  /** @param {string} selector */
  cards(selector) {
    return /** @type {HTMLAnchorElement[]} */ ([...this.page.querySelectorAll(selector)]);
  }

  /** @param {boolean} on */
  cover(on) {
    if (on === this.covers) return;
    this.covers = on;
    const focused = this.page.contains(document.activeElement);
    this.page.hidden = !on;
    document.body.classList.toggle("fronted", on);
    for (const id of ["bar", "stage", "text", "transport", "side", "tools"]) element(id).inert = on;
    (on ? element("front-load") : element("first")).append(element("load"));
    if (on) {
      this.progress.merge();
      this.showProgress();
      showInList(this.cameFrom);
      this.cameFrom = "";
      document.title = "Tabletop";
    } else if (focused) {
      element("text").focus();
    }
  }

  /**
   * Returns the front page's lesson cards that count towards completing the course. A learner who finished an earlier
   * edition of the course stays finished: for them, unfinished lessons of the core path are left out.
   */
  course() {
    const isDone = (/** @type {string} */ id) => this.progress.lessons.get(id)?.done;
    const finished = this.cards("[data-earlier-course]")
      .some((list) => list.dataset.earlierCourse?.trim().split(" ").every(isDone));
    return this.cards("a[data-course]").filter((card) => !finished || !card.closest(".path") || this.reached(card).done);
  }

  /**
   * Returns how far the learner has come in a lesson. A lesson also counts as done if the lesson that it replaces was
   * done.
   * @param {HTMLElement} card
   */
  reached(card) {
    const { done, stop } = this.progress.lessons.get(idOf(card)) ?? { done: false, stop: 0 };
    return { stop, done: done || !!this.progress.lessons.get(card.dataset.replaces ?? "")?.done };
  }

  /**
   * Returns the link to where the learner left a lesson. If they only began the older lesson that it replaces, the link
   * leads to that lesson, because the two have different stops.
   * @param {HTMLAnchorElement} card
   */
  linkToContinue(card) {
    const { lessons } = this.progress, old = card.dataset.replaces ?? "";
    const isInOld = lessons.has(old) && !lessons.has(idOf(card));
    const id = isInOld ? old : idOf(card);
    const stop = lessons.get(id)?.stop;
    const guesses = Object.entries(this.guesses.get(id) ?? {}).map((pair) => pair.join(":")).join(",");
    return [isInOld ? `#scene=${old}` : card.hash, guesses && `guess=${guesses}`, stop && `at=${stop}`].filter(Boolean).join("&");
  }

  showProgress() {
    element("start-at-kudu").hidden = !this.cards('a[data-course][data-scene="kudu-tablets"]').length;
    const all = this.cards("a.card"), course = this.course();
    const reached = (/** @type {HTMLElement} */ card) => this.reached(card);
    const idsOf = (/** @type {HTMLElement} */ card) => [idOf(card), card.dataset.replaces ?? idOf(card)];
    for (const card of all) {
      const { done, stop } = reached(card);
      card.classList.toggle("done", done);
      card.querySelector("b")?.replaceChildren(done ? " ✓ Done" : stop ? " Begun" : "");
    }
    const begun = all.flatMap(idsOf).some((id) => this.progress.lessons.has(id));
    const done = course.filter((card) => reached(card).done).length;
    element("done").textContent = begun ? `${done} of ${course.length} done.` : "";
    element("forget").hidden = !begun && !this.progress.lessons.has(tourID);

    // Continue prefers the last lesson opened, even outside the course, then the lessons after it, and then skipped
    // ones.
    const last = all.filter((card) => idsOf(card).includes(this.progress.last));
    const next = [...last, ...course.slice(course.indexOf(last[0]) + 1), ...course].find((card) => !reached(card).done);
    const toured = this.progress.lessons.get(tourID);
    const isNew = !begun && next?.dataset.scene === "keeping-copies";
    const offersTour = !element("lesson-list").dataset.own && !toured?.done && (isNew || this.progress.last === tourID);
    element("to-tour").hidden = offersTour;
    const start = /** @type {HTMLAnchorElement} */ (element("start"));
    if (element("lesson-list").dataset.own === "talk") {
      start.href = "#part=1";
      start.textContent = "Start";
    } else if (offersTour) {
      start.href = toured?.stop ? `${tourLink}&at=${toured.stop}` : tourLink;
      start.textContent = toured?.stop ? "Continue: Raft in five minutes" : "Raft in five minutes";
    } else if (next) {
      start.href = this.linkToContinue(next);
      start.textContent = begun ? `Continue: ${next.querySelector("h3")?.textContent}` : "Start the course";
    } else if (course.length) {
      start.href = "#results";
      start.textContent = "See your results";
    }
  }

  /**
   * Records the learner's answer to a drill, once the answer is complete.
   * @param {State} state
   */
  drillAnswered({ drill, scene, seed }) {
    if (!drill?.answer) return;
    if (!this.revealed.has(`${scene} ${seed}`)) this.results.answered(drill.answer);
    this.progress.note(scene, { stop: 0, done: true });
  }

  /**
   * Shows the front page if it is the current screen. On other screens, records the learner's progress.
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View} view
   */
  render(state, lesson, view) {
    this.cover(state.screen === "front");
    if (state.drill?.revealed) this.revealed.add(`${state.scene} ${state.seed}`);
    const covered = ["front", "results", "card"].includes(state.screen);
    const isDetour = state.leaving || state.attempt || (state.live && !state.challenge);
    const hasProgress = !lesson.trace && !state.drill && !isDetour;
    if (covered || !hasProgress || currentLayout() === "embed") return;
    const guesses = Object.entries(view.guesses).map(([position, option]) => [stopNumber(lesson, Number(position)), option]);
    const id = view.tour ? tourID : state.scene;
    if (lesson.original && !view.tour) this.guesses.set(state.scene, Object.fromEntries(guesses));
    const stop = state.challenge ? 0 : stopNumber(lesson, state.step);
    const done = state.challenge ? state.challenge.solved : state.step >= (view.path.at(-1) ?? 0);
    const noted = `${id} ${stop} ${done}`;
    // Record a challenge as solved only if this page showed it unsolved just before. A link may open somebody else's
    // solution.
    const own = !state.challenge || this.noted === `${state.scene} 0 false`;
    if (noted !== this.noted && own && (stop || done)) this.progress.note(id, { stop, done });
    if (noted !== this.noted && own && state.challenge?.solved) this.results.solved(state, lesson);
    this.noted = noted;
  }
}
