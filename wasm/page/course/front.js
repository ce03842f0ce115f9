// The front page: the core path and the other cases. It is plain links, so it works before the simulator has come, and it lies over the stage.

import { element } from "../lib/controls.js";
import { currentLayout } from "../lib/look.js";
import { Progress } from "./progress.js";
import { Results } from "./results.js";

/** @import { Lesson, State } from "../protocol.js" */

export class Front {
  progress = new Progress();
  results = new Results();
  page = element("front");
  /** @type {string | undefined} what the simulator showed when the front page came */
  behind;
  noted = "";

  constructor() {
    element("forget").addEventListener("click", () => {
      this.progress.clear();
      this.results.clear();
      this.showProgress();
    });
    if (this.wanted()) this.show();
  }

  get shown() {
    return !this.page.hidden;
  }

  // wanted reports whether the address asks for the front page. A page that was made for its own files opens those.
  wanted() {
    const { view, opening } = document.documentElement.dataset;
    return !currentLayout() && (/^#(course$|result=)/.test(location.hash) || (location.hash === "" && view === undefined && opening === undefined));
  }

  show() {
    this.behind = undefined;
    this.progress.merge();
    this.showProgress();
    this.cover(true);
    document.title = "Tabletop";
  }

  hide() {
    if (!this.shown) return;
    const focused = this.page.contains(document.activeElement);
    this.cover(false);
    if (focused) element("text").focus();
  }

  /** @param {boolean} on */
  cover(on) {
    this.page.hidden = !on;
    document.body.classList.toggle("fronted", on);
    for (const id of ["bar", "stage", "text", "transport", "side", "tools"]) element(id).inert = on;
    (on ? element("front-load") : element("first")).append(element("load"));
  }

  showProgress() {
    const cards = /** @type {HTMLAnchorElement[]} */ ([...this.page.querySelectorAll("a[data-course]")]);
    /** @type {(card: HTMLElement) => import("./progress.js").Reached | undefined} */
    const reached = (card) => this.progress.lessons.get(card.dataset.scene ?? "");
    for (const card of cards) {
      const { done = false, stop = 0 } = reached(card) ?? {};
      card.classList.toggle("done", done);
      card.querySelector("b")?.replaceChildren(done ? " ✓ Done" : stop ? ` At stop ${stop}` : "");
    }
    const last = cards.findIndex((card) => card.dataset.scene === this.progress.last), done = cards.filter((card) => reached(card)?.done).length;
    const next = [...cards.slice(Math.max(0, last)), ...cards].find((card) => !reached(card)?.done) ?? cards[0];
    const start = /** @type {HTMLAnchorElement} */ (element("start")), stop = reached(next)?.done ? 0 : reached(next)?.stop;
    start.href = next.hash + (stop ? `&at=${stop}` : "");
    start.textContent = last < 0 ? "Start the course" : `Continue: ${next.querySelector("h3")?.textContent}`;
    element("done").textContent = last < 0 && !done ? "" : `${done} of ${cards.length} done.`;
    element("forget").hidden = last < 0 && !done;
  }

  /**
   * Notes the learner's progress, and gives way as soon as anything is done with the run behind the front page.
   * @param {State} state
   * @param {Lesson} lesson
   */
  render(state, lesson) {
    const now = `${state.scene} ${state.version} ${state.event} ${state.playing} ${state.moving}`;
    if (this.shown && (this.behind ??= now) !== now) this.hide();
    if (this.shown || lesson.trace || state.leaving || state.drill || (state.live && !state.challenge) || currentLayout() === "embed") return;
    const stop = state.challenge ? 0 : state.step;
    const done = state.challenge ? state.challenge.solved : stop === lesson.stops.length;
    const noted = `${state.scene} ${stop} ${done}`;
    const own = !state.challenge || this.noted === `${state.scene} 0 false`; // else a link has brought somebody else's solution
    if (noted !== this.noted && own && (stop || done)) this.progress.note(state.scene, { stop, done });
    if (noted !== this.noted && own && state.challenge?.solved) this.results.solved(state, lesson);
    this.noted = noted;
  }
}
