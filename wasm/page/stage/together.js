// Keeps the caption and the picture in step: it renders the caption, and has the matching picture shown in the same
// paint.

import { element } from "../lib/controls.js";

/** @import { Lesson, State, View } from "../protocol.js" */
/** @import { Frames } from "../runtime/frames.js" */

/** @typedef {{render: (state: State, lesson: Lesson, view: View) => void}} Writer */

export class CaptionAndPicture {
  subject = "";

  /**
   * @param {object} needs
   * @param {Writer[]} needs.writers the parts that write the caption, one for each layout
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

    // Compare the run as well as the caption, because two different pictures may have the same caption.
    const { screen, scene, variant, seed, settings, position, cure } = state;
    const run = [screen, scene, variant, seed, settings, position, cure?.changed.variant, cure?.shown];
    const subject = JSON.stringify([element("caption").textContent, run]);
    if (subject !== this.subject) this.frames.catchUp();
    this.subject = subject;
  }
}
