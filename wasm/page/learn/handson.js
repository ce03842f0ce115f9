// The buttons beside the text of the Learn layout. One is "Why?". A live run also has buttons that repair its troubles,
// send a client's request, show a hint and switch to another sandbox. What is used less often is under "More".

import { button, element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";
import { learning, valuesOnly } from "../lib/learning.js";
import { showsRun } from "../screens/table.js";
import { Hints } from "./hints.js";
import { lastStep } from "./livewords.js";

/** @import { Actions } from "../actions/actions.js" */
/** @import { SearchDialog } from "../explore/dialog.js" */
/** @import { Lesson, Shortcut, State } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Menu } from "../shell/menu.js" */
/** @import { Share } from "../shell/share.js" */
/** @import { Toast } from "../shell/toast.js" */
/** @import { LearnText } from "./text.js" */

/** At most so many repairs are in view, and so many single requests. */
const mostRepairs = 2, mostRequests = 3;

/**
 * Returns the troubles that a button can end, the gravest first.
 * @param {State} state
 */
const repairsOf = ({ live }) => (live?.troubles ?? []).filter(({ repair }, i, all) =>
  repair && all.findIndex((other) => other.repair === repair) === i);

/** @param {Shortcut} request */
const isUsual = ({ verb }) => verb !== "stop-workload";

export class HandsOn {
  client = "";
  server = ""; // The server that requests go to, or "" to let the client choose.
  scene = "";
  shown = "";
  switched = "";
  /** @type {{when: string, list: Shortcut[]}} The cached requests, and the instant for which they were fetched. */
  requests = { when: "", list: [] };

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {() => void} needs.refresh
   * @param {Toast} needs.toast
   * @param {Actions} needs.actions
   * @param {Share} needs.share
   * @param {LearnText} needs.text
   * @param {(event?: number) => void} needs.inspect
   * @param {(id: string) => Promise<void>} needs.openScene
   * @param {SearchDialog} needs.search
   * @param {Menu} needs.menu
   */
  constructor({ simulator, act, refresh, toast, actions, share, text, inspect, openScene, search, menu }) {
    this.menu = menu;
    this.search = search;
    this.simulator = simulator;
    this.act = act;
    this.refresh = refresh;
    this.toast = toast;
    this.actions = actions;
    this.share = share;
    this.text = text;
    this.openScene = openScene;
    this.hints = new Hints({ simulator, glossary: text.glossary, act, toast, command: (line) => actions.command(line) });
    element("learn-why").addEventListener("click", () => inspect(this.subject()));
    element("more-moves").addEventListener("click", () => this.offerMore());
  }

  /**
   * Returns the event that the button "Why?" explains. In a live run that is a recent event, preferably a wrong answer.
   * In a lesson it returns undefined, which means the event that the caption describes.
   */
  subject() {
    const state = this.simulator.query("shortState");
    if (!state.live) return undefined;
    const { news, latest } = state;
    return ([news?.main, news?.aside].find((s) => s?.wrong) ?? lastStep(state) ?? news?.main ?? latest)?.event;
  }

  /**
   * Chooses the client that sends the Write and Read requests, and the server that receives them.
   * @param {string} client
   * @param {string} server the server's name, or "" to let the client choose
   */
  aim(client, server) {
    const takes = server && this.simulator.query("requests", client, server)?.length;
    if (!this.simulator.query("shortState").live) {
      this.toast.say("In a lesson the script sends the requests. To send your own, click the client.", undefined);
      return;
    }
    Object.assign(this, { client, server: takes ? server : "" });
    const otherwise = server ? `${server} takes no such requests.` : "The client now chooses whom to ask.";
    this.toast.say(takes ? `Your requests now go to ${server}.` : otherwise, undefined);
    this.refresh();
  }

  /**
   * @param {string} label the label of a request button, or its beginning
   * @param {string} server the server's name, or "" to let the client choose
   */
  find(label, server) {
    return this.simulator.query("requests", this.client, server)?.find((s) => s.label.startsWith(label));
  }

  /** @param {string} label the label of a request button, or its beginning */
  request(label) {
    const shortcut = this.find(label, this.server) ?? this.find(label, "");
    if (shortcut) this.actions.command(shortcut.command);
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  render(state, lesson) {
    if (state.scene !== this.scene || (this.server && !state.nodes.some((n) => n.id === this.server))) {
      Object.assign(this, { scene: state.scene, client: "", server: "" });
    }
    document.body.classList.toggle("live", state.screen === "live");
    document.body.classList.toggle("unsolved", state.screen === "live" && !!state.challenge && !state.challenge.solved);
    if (!learning()) return;
    this.hints.render(state, lesson, this.text.hints);
    const hidesCauses = lesson.recorded || !!state.drill || valuesOnly(state);
    // A lesson that comes with the page explains each stop in its own words, to which the engine's reasons add nothing.
    const isExplained = !state.live && !lesson.file;
    element("learn-why").hidden = hidesCauses || isExplained || !state.event || !showsRun(state);
    const labels = state.screen === "live" ? this.requestsAt(state).map((s) => s.label) : [];
    const shown = JSON.stringify([state.scene, state.screen, state.challenge?.solved, this.server, this.text.hints, labels,
      repairsOf(state).map(({ commands }) => commands)]);
    if (shown !== this.shown) {
      const hadFocus = element("moves").contains(document.activeElement) && document.activeElement?.matches(".repair");
      fill(element("moves"), ...(state.screen === "live" ? this.buttons(state) : []));
      if (hadFocus && document.activeElement === document.body) element("step").focus();
    }
    element("hands").hidden = state.screen !== "live";
    element("more-moves").hidden = state.screen !== "live" || !!state.challenge;
    this.shown = shown;
    // The switch must stay while the other buttons change, or a click on it could be lost.
    const switched = `${state.scene} ${state.screen}`;
    if (switched !== this.switched) fill(element("sandboxes"), state.screen === "live" && this.systems(state));
    this.switched = switched;
  }

  /**
   * Returns the requests that the bar offers. While the run plays, they are refreshed only once per simulated second.
   * @param {State} state
   */
  requestsAt({ version, playing, at_us }) {
    const when = [version, this.client, playing ? Math.floor(at_us / 1e6) : at_us].join();
    if (when !== this.requests.when) this.requests = { when, list: this.simulator.query("requests", this.client, "") ?? [] };
    return this.requests.list;
  }

  /** @param {State} state */
  buttons(state) {
    if (state.challenge?.solved) return [button("Copy a link to your solution", () => this.share.link(), { class: "big" })];
    const requests = this.requestsAt(state).map((request) => this.requestButton(request));
    if (!state.challenge) {
      const repairs = repairsOf(state).map(({ repair, commands, text }) =>
        button(repair, () => this.act({ type: "repair", list: commands ?? [] }), { class: "big repair", title: text }));
      const back = !state.live?.sandbox && button("Back to the lesson", () => this.act({ type: "lesson" }), { class: "big" });
      const usual = this.requestsAt(state).filter(isUsual).map((request) => this.requestButton(request));
      // The presenter's window copies all of these buttons, while the page shows only the first few.
      const startsWorkload = this.requestsAt(state)[0]?.verb === "workload";
      for (const extra of usual.slice(mostRequests + Number(startsWorkload))) extra.classList.add("extra");
      return [...repairs.slice(0, mostRepairs), ...usual, back];
    }
    const { length } = state.challenge.hints;
    const hint = () => {
      this.text.hints = (this.text.hints + 1) % (length + 1);
      this.refresh();
    };
    const next = this.text.hints < length ? `Hint ${this.text.hints + 1} of ${length}` : "Hide the hints";
    return [...requests, length > 0 && button(next, hint, { class: "big", "data-key": "hint" })];
  }

  /** @param {Shortcut} request */
  requestButton({ label, help }) {
    const name = this.server && this.find(label, this.server) ? `${label} at ${this.server}` : label;
    return button(name, () => this.request(label), { class: "big", "data-key": label, title: help || false });
  }

  offerMore() {
    const { left, top } = element("more-moves").getBoundingClientRect();
    this.menu.open((/** @type {State} */ state) => state.live && { label: "More", name: "More", items: this.moreItems(state) },
      (/** @type {DOMRect} */ { width, height }) => [Math.min(left, innerWidth - width - 8), top - height - 4]);
  }

  /**
   * Returns every move, so that the menu does not change with the buttons that happen to be in view.
   * @param {State} state
   */
  moreItems(state) {
    const { lesson } = this.simulator;
    /** @type {(name: string, run: () => unknown, key?: string) => object} */
    const item = (name, run, key) => ({ name, key, run, on: true });
    const inSandbox = !!state.live?.sandbox;
    return [
      ...repairsOf(state).map(({ repair, commands }) => item(repair, () => this.act({ type: "repair", list: commands ?? [] }))),
      ...this.requestsAt(state).map(({ label }) => item(label, () => this.request(label))),
      inSandbox && lesson.adds_servers && item("Add a server", () => this.act({ type: "add-server" })),
      inSandbox && lesson.adds_nodes && !lesson.adds_servers && item("Add a node", () => this.act({ type: "add-node" })),
      inSandbox && item("Break it for me", () => this.search.open()),
      item("Why did this happen?", () => element("learn-why").click(), "W"),
      item("Step back", () => element("back").click(), "←"),
    ].filter(Boolean);
  }

  /**
   * Opens another sandbox where it was left. A new run gets a workload, so that the first fault has a visible cost.
   * @param {string} id
   */
  async switchTo(id) {
    await this.openScene(id);
    const { scene, undoable } = this.simulator.query("shortState");
    if (scene !== id || undoable) return;
    const start = this.simulator.query("requests", "", "")?.find((request) => request.verb === "workload");
    if (start) this.actions.command(start.command);
  }

  /** @param {State} state */
  systems(state) {
    const sandboxes = this.simulator.catalogue.filter((entry) => !entry.in_course && !entry.own);
    if (!sandboxes.some((entry) => entry.id === state.scene)) return false;
    const choices = sandboxes.filter((entry) => !entry.unlisted).map(({ id, system_title }) => {
      const isOpen = id === state.scene;
      return button(system_title, () => this.switchTo(id), { class: "", "aria-pressed": String(isOpen) });
    });
    return el("div", { class: "switch", role: "group", "aria-label": "Sandbox" }, ...choices);
  }
}
