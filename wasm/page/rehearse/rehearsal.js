// "Rehearse this": makes a scene of a finding in logs, opens it beside the recording, and says how well it fits.

import { Desk } from "../runtime/archive.js";
import { button, element } from "../lib/controls.js";
import { el, paragraphs } from "../lib/dom.js";
import { thousands } from "../lib/format.js";
import { lowWindow } from "../lib/look.js";

/** @import { AddressBar } from "../open/addressbar.js" */
/** @import { Archive } from "../runtime/archive.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Share } from "../shell/share.js" */
/** @import { Toast } from "../shell/toast.js" */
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

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {() => void} needs.refresh
   * @param {Archive} needs.archive
   * @param {AddressBar} needs.addressBar
   * @param {Toast} needs.toast
   * @param {Share} needs.share
   * @param {(work: () => Promise<void>) => Promise<boolean>} needs.attempt
   * @param {() => void} needs.openSweep
   */
  constructor({ simulator, act, refresh, archive, addressBar, toast, share, attempt, openSweep }) {
    this.simulator = simulator;
    this.act = act;
    this.refresh = refresh;
    this.archive = archive;
    this.addressBar = addressBar;
    this.toast = toast;
    this.share = share;
    this.attempt = attempt;
    this.openSweep = openSweep;
    element("fit").addEventListener("click", () => this.tell());
  }

  /** @param {number} [at_us] when the finding began; without it the gravest one is taken */
  async begin(at_us) {
    const { version, cluster } = this.simulator.lesson;
    this.desk?.end();
    const desk = (this.desk = new Desk());
    await this.attempt(async () => {
      const { answer: incident } = await /** @type {Desk} */ (this.archive.desk).ask({ type: "incident", cluster, at_us });
      this.toast.say("Making a simulation", { name: "Cancel", run: () => desk.end() });
      const { answer } = await desk.ask({ type: "rehearse", incident, seeds: firstSeeds }, [], (done = 0) => this.toast.progress(`: ${done} %`))
        .finally(() => this.toast.hide());
      if (this.simulator.lesson.version !== version) return; // something else was opened meanwhile
      this.logs = location.hash;
      this.addressBar.leaves = true;
      this.open(answer);
      this.counting = this.count(desk, incident).catch(() => {}); // the first figure stands, with its number of seeds
    });
  }

  /** @param {Made} made */
  open(made) {
    this.made = made;
    this.opened = made.text;
    const on = innerWidth > 700 && !lowWindow();
    if (this.act({ type: "rehearse", files: [{ name: fileName, text: made.text }], at_us: made.begins_us, on })) this.announce(made);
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
    if (!this.simulator.query("place").rehearsal) return;
    if (first) this.open(answer);
    else this.announce(answer);
    this.refresh();
    if (this.dialog.open) this.tell();
  }

  /** @param {Made} made */
  announce({ shown, seeds }) {
    const words = `This is a simulation. It shows the finding in ${shown || "none"} of ${thousands(seeds)} seeds${seeds < allSeeds ? " so far" : ""}.`;
    this.toast.say(words, { name: "What it assumes", run: () => this.tell() });
  }

  tell() {
    const { dialog, made } = this;
    if (!made) return;
    /** @type {(name: string, run: () => void) => HTMLElement} */
    const leave = (name, run) => button(name, () => {
      dialog.close();
      run();
    });
    dialog.replaceChildren(el("div", { class: "head" }, el("h2", {}, "A simulation of your incident"), button("Close", () => dialog.close())),
      el("p", { class: "muted" }, made.seeds < allSeeds && `The fit is provisional: ${thousands(allSeeds)} seeds are being counted.`),
      ...paragraphs(made.notes.join("\n\n"), new Set()), el("p", {}, el("b", {}, "Who is who: "), `${made.who} The file does not say that.`),
      el("p", { class: "faults" }, leave("What decides it?", () => this.openSweep()),
        leave("Save the scene", () => this.save()), leave("Back to the logs", () => (location.hash = this.logs))));
    if (!dialog.open) dialog.showModal();
  }

  // The file has the whole fit, so it waits for that.
  async save() {
    if (this.made && this.made.seeds < allSeeds) this.toast.say("The scene will be saved as soon as all seeds are counted.", undefined);
    await this.counting;
    this.share.save(new Blob([this.made?.text ?? ""]), fileName);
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
 * @param {(at_us?: number) => void} rehearse
 * @param {Lesson} lesson
 * @param {number} [at_us]
 */
export const rehearseButton = (rehearse, lesson, at_us) => lesson.recorded && lesson.traits.raft &&
  button("Rehearse this", () => rehearse(at_us), { class: at_us === undefined ? "small-btn" : "link", "data-key": `rehearse-${at_us}`, title: "Repeat its faults in the simulator, and try cures" });
