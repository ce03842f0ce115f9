// Lets an engineer change the stops of their incident, and save them as one file for the post-mortem.

import { button, element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";

/** @import { Editing, Lesson, State } from "../protocol.js" */
/** @import { Rehearsal } from "../rehearse/rehearsal.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Share } from "../shell/share.js" */
/** @import { Toast } from "../shell/toast.js" */
/** @typedef {(done: (bytes: Uint8Array<ArrayBuffer>, error?: string) => void, rehearsals: string, withTrace: boolean) => void} Writer */

/**
 * Reports whether a field's text is short enough, and tells the user if it is not. The maxlength attribute is not used,
 * because it silently cuts pasted text.
 * @param {HTMLTextAreaElement} field
 * @param {number} most the maximum number of characters
 */
function fits(field, most) {
  const length = [...field.value.trim()].length;
  field.setCustomValidity(length > most ? `This has ${length} characters. There is room for ${most}.` : "");
  return field.reportValidity();
}

export class StopEditor {
  dialog = /** @type {HTMLDialogElement} */ (element("editor"));
  /** @type {Set<string>} the incidents whose stops were changed since they were saved */
  unsaved = new Set();
  shown = "";

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {Share} needs.share
   * @param {Toast} needs.toast
   * @param {Rehearsal} needs.rehearsal
   */
  constructor({ simulator, act, share, toast, rehearsal }) {
    this.rehearsal = rehearsal;
    this.simulator = simulator;
    this.act = act;
    this.share = share;
    this.toast = toast;
    element("edit-stop").addEventListener("click", () => this.edit());
    element("save-stops").addEventListener("click", () => this.offerSaving());
    addEventListener("beforeunload", (event) => this.unsaved.size > 0 && event.preventDefault());
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  render(state, lesson) {
    const editable = !!lesson.editing && !["front", "results", "card"].includes(state.screen);
    element("edit-stop").hidden = element("save-stops").hidden = !editable;
    this.shown = `${state.trace_hash} ${lesson.cluster} ${lesson.editing?.title}`;
  }

  edit() {
    if (this.simulator.query("place").moving) this.act({ type: "stop" });
    const { stops, editing } = this.simulator.lesson;
    const { position, steps } = this.simulator.query("place");
    if (!editing) return;
    const stop = stops[Math.max(1, position) - 1];
    const caption = el("textarea", { rows: 2 }, stop.caption);
    const remark = el("textarea", { rows: 4 }, stop.remark ?? "");

    /** @param {string} type */
    const change = (type) => {
      const fitting = () => fits(caption, editing.longest_caption) && fits(remark, editing.longest_remark);
      if (type === "edit-stop" && !fitting()) return;
      if (!this.act({ type, text: caption.value, value: remark.value })) return;
      this.unsaved.add(this.shown);
      this.dialog.close();
    };
    const restore = `Bring back ${editing.dropped === 1 ? "the dropped stop" : `${editing.dropped} dropped stops`}`;
    this.open(stop.number ? `Stop ${stop.number} of ${steps}` : "This stop",
      el("label", {}, "Sentence. Empty it to get back the one that was opened.", caption),
      el("label", {}, "Your note. It is marked as the author's, like a sentence that you change.", remark),
      el("div", { class: "foot" },
        el("span", {},
          steps > 1 && button("Drop this stop", () => change("drop-stop")),
          editing.dropped > 0 && button(restore, () => change("restore-stops"))),
        button("Keep", () => change("edit-stop"), { class: "small-btn main" })));
    caption.focus();
  }

  offerSaving() {
    const { editing } = this.simulator.lesson;
    if (!editing) return;
    const count = editing.saved === 1 ? "this stop" : `these ${editing.saved} stops`;
    this.open("Save for the post-mortem",
      el("p", {}, `One file with ${count}, their pictures and your notes. It opens in any browser, without Tabletop.`),
      el("p", {}, this.rehearsal.trial?.running
        ? "The cures are still being simulated. Wait for them if the file is to keep them."
        : "If cures have been simulated, it keeps their result."),
      el("p", {}, el("b", {}, editing.holds)),
      editing.dropped > 0 && el("p", {}, "The dropped stops and their lines are left out. A table, key or client that only " +
        "they name gets a placeholder. The incident's summary stays, so read it before you pass the file on."),
      el("p", {}, "Open it here to play it, or to go on editing. A copy without a trace has only the text and the pictures, " +
        "and cannot be opened here."),
      el("p", { class: "small muted" }, "The file is made in this browser. Nothing is sent anywhere."),
      el("div", { class: "foot" },
        button("Save a copy without a trace", () => this.save(editing, false)),
        button("Save the file", () => this.save(editing, true), { class: "small-btn main" })));
  }

  /**
   * @param {Editing} editing
   * @param {boolean} withTrace whether the file can be opened again, so that it keeps the edits
   */
  save({ title }, withTrace) {
    const saved = this.shown;
    const write = /** @type {Writer} */ (/** @type {unknown} */ (this.simulator.go.postMortem));
    write((bytes, error) => {
      this.dialog.close();
      if (error) return this.toast.alert(error);
      if (withTrace) this.unsaved.delete(saved);
      const name = title.toLowerCase().replace(/\W+/g, "-") || "incident";
      this.share.save(new Blob([bytes], { type: "text/html" }), `${name}${withTrace ? "" : "-without-trace"}.html`);
    }, JSON.stringify(this.rehearsal.results()), withTrace);
  }

  /**
   * @param {string} title
   * @param {(HTMLElement | false)[]} parts
   */
  open(title, ...parts) {
    const head = el("div", { class: "head" }, el("h2", {}, title), button("Cancel", () => this.dialog.close()));
    fill(this.dialog, head, ...parts);
    this.dialog.ariaLabel = title;
    this.dialog.showModal();
  }
}
