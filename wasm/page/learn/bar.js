// The top bar of the Learn layout, including the switch between Learn and Details.

import { element } from "../lib/controls.js";
import { setText } from "../lib/dom.js";
import { variantName } from "../lib/format.js";
import { chooseDetails, learning, renderLearn, wantsLearn } from "../lib/learning.js";
import { currentLayout } from "../lib/look.js";
import { inSandbox } from "../live/whatif.js";
import { exampleNamed } from "../open/examples.js";
import { openArticle } from "./article.js";
import { showGlossary } from "./glossarydialog.js";

/** @import { Item } from "../actions/actions.js" */
/** @import { Tabs } from "../details/tabs.js" */
/** @import { Lesson, State, View } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Menu } from "../shell/menu.js" */
/** @import { Share } from "../shell/share.js" */
/** @import { Toast } from "../shell/toast.js" */

export class LearnBar {
  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {Menu} needs.menu
   * @param {Tabs} needs.tabs
   * @param {Share} needs.share
   * @param {Toast} needs.toast
   */
  constructor({ simulator, act, menu, tabs, share, toast }) {
    this.simulator = simulator;
    this.act = act;
    this.menu = menu;
    this.tabs = tabs;
    this.share = share;
    this.toast = toast;
    element("details").addEventListener("click", () => {
      chooseDetails(learning());
      act({ type: "learn", on: !learning() });
    });
    element("more").addEventListener("click", () => this.openMenu());
    element("drawer-close").addEventListener("click", () => this.closeDrawer());
    element("side").addEventListener("keydown", (event) => event.key === "Escape" && learning() && this.closeDrawer());
    this.tellLayout();
  }

  /** Tells the simulator which layout is in use, because that decides where Step leads. */
  tellLayout() {
    this.simulator.call({ type: "layout", text: currentLayout(), on: parent !== window });
    this.simulator.call({ type: "learn", on: wantsLearn() });
  }

  closeDrawer() {
    this.tabs.open("lesson", undefined);
    element("stage").focus();
  }

  openMenu() {
    const { right, top, bottom } = element("more").getBoundingClientRect();
    this.menu.open((/** @type {State} */ state) => ({ label: "More", name: "More", items: this.items(state) }),
      (/** @type {DOMRect} */ { width, height }) => [right - width, top > innerHeight / 2 ? top - height - 4 : bottom + 4]);
  }

  /**
   * @param {State} state
   * @returns {Item[]}
   */
  items(state) {
    /** @type {(name: string, id: string, key?: string) => Item} */
    const press = (name, id, key) => ({ name, key, on: true, run: () => element(id).click() });
    const isAtStopOfLesson = state.screen === "stop" && !state.attempt && !this.simulator.lesson.trace;
    return [
      ...(inSandbox(state) ? [press("New cluster", "new-cluster", "F"), press("Try a change", "try-change")]
        : [{ name: "Start again", key: "Home", on: true, run: () => this.act({ type: "reset" }) }]),
      ...(isAtStopOfLesson ? [{ name: "Read as one page", on: true, run: () => openArticle(this.simulator, this.toast) }] : []),
      ...(element("operator-switch").hidden ? [] : [press("Operator’s view", "operator-switch", "J")]),
      { name: "Glossary", on: true, run: () => showGlossary(this.simulator) },
      ...(this.simulator.lesson.editing
        ? [press("Edit this stop", "edit-stop"), press("Save for the post-mortem", "save-stops")] : []),
      ...(state.undoable ? [press("Undo", "undo", "U")] : []),
      { name: "Setup", on: true, run: () => this.tabs.open("setup", "select, input, button") },
      state.live?.sandbox && !state.challenge ? press("All actions", "actions", "M") : press("Sandbox", "sandbox"),
      press("Open your logs", "open", "O"),
      { name: "Share", key: "›", on: true, run: () => this.share.offer(element("more")) },
      press(currentLayout() === "present" ? "Leave Present" : "Present", "present", "Ctrl+Enter"),
      press("Theme", "theme", "T"),
      press("Keys and marks", "help", "?"),
    ];
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View} view
   */
  render(state, lesson, view) {
    const was = learning();
    renderLearn(view.learn);
    document.body.dataset.screen = state.screen;
    // In Learn, any other tab would cover the stage.
    if (learning() && !was) queueMicrotask(() => this.tabs.open("lesson", undefined));
    element("details").hidden = !view.switchable;
    setText(element("details"), learning() ? "Details" : "Learn");
    for (const id of ["title", "heading"]) setText(element(id), view.tour?.title ?? this.title(state, lesson));
    const { number, lessons } = view.onward;
    const isInCourse = number > 0 && !view.talk?.part && !view.tour && !["results", "course-end", "card"].includes(state.screen);
    setText(element("in-course"), isInCourse ? `Lesson ${number} of ${lessons}` : "");
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  title(state, lesson) {
    if (state.screen === "results" || state.screen === "course-end") return "Your results";
    if (state.screen === "card") return this.simulator.query("view").talk?.title ?? "";
    const variant = lesson.variants.find((v) => v.id === lesson.variant);
    const example = lesson.recorded && exampleNamed(lesson.file);
    if (example) return `Example · ${example.title}`;
    if (lesson.trace && !lesson.carried) return `Your logs · ${variant?.text}`;
    const namesVariant = variant && variant !== lesson.variants[0] && !state.leaving;
    return [lesson.title, namesVariant && variantName(variant)].filter(Boolean).join(" · ");
  }
}
