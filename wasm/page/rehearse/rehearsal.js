// "Rehearse this": makes a scene of a finding in logs, opens it beside the recording, and says how well it fits.

import { Desk } from "../runtime/archive.js";
import { button, element, query } from "../lib/controls.js";
import { el, paragraphs } from "../lib/dom.js";
import { thousands } from "../lib/format.js";
import { lowWindow } from "../lib/look.js";

/** @import { App } from "../lib/controls.js" */
/** @import { Lesson, State } from "../protocol.js" */
/** @typedef {{text: string, shown: number, seeds: number, notes: string[], who: string, begins_us: number}} Made */

// The scene opens after a few seeds. The others are counted meanwhile.
const firstSeeds = 100, allSeeds = 1000;
const fileName = "incident.scene";

export class Rehearsal {
  dialog = /** @type {HTMLDialogElement} */ (element("rehearsal"));
  /** @type {Desk | undefined} */
  desk;
  /** @type {Made | undefined} */
  made;
  counting = Promise.resolve();
  opened = ""; // the text of the scene that was opened
  logs = ""; // the address that was left

  /** @param {App} app */
  constructor(app) {
    this.app = app;
    element("fit").addEventListener("click", () => this.tell());
  }

  /** @param {number} [at_us] when the finding began; without it the gravest one is taken */
  async begin(at_us) {
    const { app } = this, { version, cluster } = app.lesson;
    this.desk?.end();
    const desk = (this.desk = new Desk());
    await app.attempt(async () => {
      const { answer: incident } = await app.archive.desk.ask({ type: "incident", cluster, at_us });
      app.toast.say("Making a simulation", { name: "Cancel", run: () => desk.end() });
      const { answer } = await desk.ask({ type: "rehearse", incident, seeds: firstSeeds }, [], (done = 0) => app.toast.progress(`: ${done} %`))
        .finally(() => app.toast.hide());
      if (app.lesson.version !== version) return; // something else was opened meanwhile
      this.logs = location.hash;
      app.leaves = true;
      this.open(answer);
      this.counting = this.count(desk, incident).catch(() => {}); // the first figure stands, with its number of seeds
    });
  }

  /** @param {Made} made */
  open(made) {
    this.made = made;
    this.opened = made.text;
    const on = innerWidth > 700 && !lowWindow();
    if (this.app.act({ type: "rehearse", files: [{ name: fileName, text: made.text }], at_us: made.begins_us, on })) this.announce(made);
  }

  /**
   * @param {Desk} desk
   * @param {object} incident
   */
  async count(desk, incident) {
    /** @type {{answer: Made}} */
    const { answer } = await desk.ask({ type: "rehearse", incident, seeds: allSeeds }).finally(() => desk.end());
    const first = !this.made?.shown && answer.shown > 0; // only a later seed shows the finding
    this.made = answer;
    if (!query(this.app, "place").rehearsal) return;
    if (first) this.open(answer);
    else this.announce(answer);
    this.app.refresh();
    if (this.dialog.open) this.tell();
  }

  /** @param {Made} made */
  announce({ shown, seeds }) {
    const words = `This is a simulation. It shows the finding in ${shown || "none"} of ${thousands(seeds)} seeds${seeds < allSeeds ? " so far" : ""}.`;
    this.app.toast.say(words, { name: "What it assumes", run: () => this.tell() });
  }

  tell() {
    const { app, dialog, made } = this;
    if (!made) return;
    /** @type {(name: string, run: () => void) => HTMLElement} */
    const leave = (name, run) => button(name, () => {
      dialog.close();
      run();
    });
    dialog.replaceChildren(el("div", { class: "head" }, el("h2", {}, "A simulation of your incident"), button("Close", () => dialog.close())),
      el("p", { class: "muted" }, made.seeds < allSeeds && `The fit is provisional: ${thousands(allSeeds)} seeds are being counted.`),
      ...paragraphs(made.notes.join("\n\n"), new Set()), el("p", {}, el("b", {}, "Who is who: "), `${made.who} The file does not say that.`),
      el("p", { class: "faults" }, leave("What decides it?", () => app.sweep.open()),
        leave("Save the scene", () => this.save()), leave("Back to the logs", () => (location.hash = this.logs))));
    if (!dialog.open) dialog.showModal();
  }

  // The file has the whole fit, so it waits for that.
  async save() {
    if (this.made && this.made.seeds < allSeeds) this.app.toast.say("The scene will be saved as soon as all seeds are counted.", undefined);
    await this.counting;
    this.app.share.save(new Blob([this.made?.text ?? ""]), fileName);
  }

  /** @param {string} text of a scene that is about to be swept */
  warning(text) {
    return text === this.opened && !this.made?.shown ? "This simulation never showed the logged finding. Draw no conclusion about cures from it." : "";
  }

  /**
   * Returns what stays beside a run that a sweep opens: the recording, but no other variant.
   * @param {string | undefined} other
   */
  beside(other) {
    return other === "recording" ? other : "";
  }

  /** @param {State} state */
  render(state) {
    const chip = element("fit");
    chip.hidden = !state.rehearsal;
    if (this.made) chip.textContent = `Fit ${this.made.shown}/${this.made.seeds}`;
  }
}

/**
 * @param {App} app
 * @param {Lesson} lesson
 * @param {number} [at_us]
 */
export const rehearseButton = (app, lesson, at_us) => lesson.recorded && lesson.system !== "cassandra" &&
  button("Rehearse this", () => app.rehearsal.begin(at_us), { class: at_us === undefined ? "small-btn" : "link", "data-key": `rehearse-${at_us}`, title: "Repeat its faults in the simulator, and try cures" });
