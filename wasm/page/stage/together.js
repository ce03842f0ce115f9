// Renders the parts that write the caption in one go, and has the picture shown with it.

import { element } from "../lib/controls.js";

/** @import { Lesson, State, View } from "../protocol.js" */
/** @import { Frames } from "../runtime/frames.js" */

/** @typedef {{render: (state: State, lesson: Lesson, view: View) => void}} Writer */

export class CaptionAndPicture {
  subject = "";

  /**
   * @param {object} needs
   * @param {Writer[]} needs.writers of the caption, one for each layout
   * @param {Frames} needs.frames
   */
  constructor({ writers, frames }) {
    this.writers = writers;
    this.frames = frames;
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View} view
   */
  render(state, lesson, view) {
    for (const writer of this.writers) writer.render(state, lesson, view);

    // Another run may have the same caption, as two cures or two positions of a handle do.
    const { screen, scene, variant, seed, settings, step, cure } = state;
    const run = [screen, scene, variant, seed, settings, step, cure?.changed.variant, cure?.shown];
    const subject = JSON.stringify([element("caption").textContent, run]);
    if (subject !== this.subject) this.frames.catchUp();
    this.subject = subject;
  }
}
