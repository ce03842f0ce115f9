// The front page, which lists the core path and the other cases and covers the stage. It consists of plain links, so it
// works before the simulator has loaded.

import { element } from "../lib/controls.js";
import { currentLayout } from "../lib/look.js";
import { editions, showInList } from "./list.js";
import { Progress } from "./progress.js";
import { Results } from "./results.js";
import { tourID, tourLink } from "./tour.js";

/** @import { Lesson, State, View } from "../protocol.js" */

/** @param {HTMLElement} card */
const idOf = (card) => card.dataset.scene ?? "";

export class Front {
  progress = new Progress(editions);
  results = new Results();
  page = element("front");
  /** @type {boolean | undefined} Whether the front page was showing at the last render. */
  covers;
  /** @type {Set<string>} The scene and seed of each drill whose solution was shown. Later answers to it do not count. */
  revealed = new Set();
  /** @type {(View["reached"] & {id: string, isOwnFile: boolean}) | undefined} How far the learner is in what is shown. */
  record;
  noted = "";
  unsolved = ""; // The challenge that the last render showed unsolved.
  cameFrom = ""; // The scene whose header has just led here. The page then opens at its place in the list.

  constructor() {
    element("forget").addEventListener("click", () => {
      this.progress.clear();
      this.results.clear();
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
    return this.cards("#chosen-course a[data-course]").map(idOf);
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
    const finished = this.progress.finishedEarlierCourse();
    return this.cards("a[data-course]").filter((card) => !finished || !card.closest(".path") || this.reached(card).done);
  }

  /**
   * Returns how far the learner has come in a lesson.
   * @param {HTMLElement} card
   */
  reached(card) {
    return this.progress.lessons.get(idOf(card)) ?? { done: false, stop: 0 };
  }

  showProgress() {
    element("start-at-kudu").hidden = !this.cards('a[data-course][data-scene="kudu-tablets"]').length;
    const all = this.cards("a.card[data-scene]"), course = this.course();
    const reached = (/** @type {HTMLElement} */ card) => this.reached(card);
    for (const card of all) {
      const { done, stop, place } = reached(card);
      card.classList.toggle("done", done);
      card.querySelector("b")?.replaceChildren(done ? " ✓ Done" : stop || place ? " Begun" : "");
    }
    const begun = all.some((card) => this.progress.lessons.has(idOf(card)));
    // A learner may skip the challenges, so only lessons are counted, as in a lesson's header.
    const lessons = course.filter((card) => !card.closest(".exercise"));
    const done = lessons.filter((card) => reached(card).done).length;
    element("done").textContent = begun && lessons.length ? `${done} of ${lessons.length} done.` : "";
    element("forget").hidden = !begun && !this.progress.lessons.has(tourID);

    // Continue prefers the last lesson opened, even outside the course or if only its cures are left. Then it takes the
    // lessons after it, and then skipped ones.
    const last = all.filter((card) => idOf(card) === this.progress.last);
    const next = last.find((card) => reached(card).place) ??
      [...last, ...course.slice(course.indexOf(last[0]) + 1), ...course].find((card) => !reached(card).done);
    const toured = this.progress.lessons.get(tourID);
    const isNew = !begun && next?.dataset.scene === "keeping-copies";
    const offersTour = !element("lesson-list").dataset.own && !toured?.done && (isNew || this.progress.last === tourID);
    element("to-tour").hidden = offersTour;
    const start = /** @type {HTMLAnchorElement} */ (element("start"));
    // A talk is given from its beginning every time, but a course with chapters is taken in several sittings.
    const resumes = begun && this.cards("#chosen-course .chapter").length > 0;
    if (element("lesson-list").dataset.own === "talk" && !resumes) {
      start.href = "#part=1";
      start.textContent = "Start";
    } else if (offersTour) {
      start.href = this.progress.linkTo(tourID, tourLink);
      start.textContent = toured?.stop ? "Continue: Raft in five minutes" : "Raft in five minutes";
    } else if (next) {
      start.href = this.progress.linkTo(idOf(next), next.hash);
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
   * Shows the front page if it is the current screen. On other screens, records a solved challenge.
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View} view
   */
  render(state, lesson, view) {
    this.cover(state.screen === "front");
    if (state.drill?.revealed) this.revealed.add(`${state.scene} ${state.seed}`);
    const counts = currentLayout() !== "embed", { challenge, scene } = state;
    this.record = counts && view.reached && !challenge?.solved
      ? { ...view.reached, id: view.tour ? tourID : scene, isOwnFile: !!state.file } : undefined;
    // Record a challenge as solved only if this page showed it unsolved just before. A link may open somebody else's
    // solution.
    if (counts && challenge?.solved && this.unsolved === scene) {
      this.progress.note(scene, { stop: 0, done: true });
      this.results.solved(state, lesson);
    }
    this.unsolved = challenge && !challenge.solved ? scene : "";
  }

  /**
   * Stores the learner's progress in what is shown. The page keeps no files, so a place in one could not be opened again.
   * @param {string} place the page's address
   */
  keep(place) {
    const isNew = this.noted !== place;
    this.noted = place;
    if (!this.record || !isNew) return;
    const { id, stop, done, ends, isOwnFile } = this.record;
    const isFinished = ends && (done || this.progress.lessons.get(id)?.done);
    this.progress.note(id, { stop, done, place: isOwnFile || isFinished ? undefined : place });
  }
}
