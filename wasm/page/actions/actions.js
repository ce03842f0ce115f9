// The buttons and menus with which the user acts on the cluster. Their entries come from the system's table of verbs.

import { button, element } from "../lib/controls.js";
import { learning } from "../lib/learning.js";
import { currentLayout } from "../lib/look.js";
import { commandName } from "./commandname.js";
import { askArguments, commandLine, commandOf } from "./prompt.js";

/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Menu } from "../shell/menu.js" */
/** @import { Share } from "../shell/share.js" */
/** @import { Toast } from "../shell/toast.js" */
/** @import { Diagram } from "../stage/diagram.js" */
/** @import { Action, Lesson, State, Target } from "../protocol.js" */
/** @typedef {{name: string, on: boolean, run: () => void, key?: string, verb?: string, title?: string, why?: string}} Item */
/** @typedef {{x: number, y: number}} Point */

/** The submenu that Learn opens under More. It holds the node's full menu, as Details shows it. */
const everything = "All actions";

export class Actions {
  keepScript = false;
  seen = { branch: "", until: 0 };

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {Toast} needs.toast
   * @param {Menu} needs.menu
   * @param {Diagram} needs.diagram
   * @param {Share} needs.share
   * @param {(event?: number) => void} needs.inspect
   */
  constructor({ simulator, act, toast, menu, diagram, share, inspect }) {
    this.simulator = simulator;
    this.act = act;
    this.toast = toast;
    this.menu = menu;
    this.diagram = diagram;
    this.share = share;
    this.inspect = inspect;
    element("actions").addEventListener("click", () => this.open({}));
    element("why").addEventListener("click", () => this.inspect());
    element("undo").addEventListener("click", () => this.act({ type: "undo" }));
    element("to-lesson").addEventListener("click", () => this.act({ type: "lesson" }));
  }

  /**
   * Runs a command at the cursor. Normally that stops the lesson's script. While two runs are compared, the script
   * keeps running, because only a script can drive both.
   * @param {string} text
   * @returns {boolean} whether it was carried out
   */
  command(text) {
    if (learning() && this.simulator.query("isTurn", text)) return !!this.act({ type: "solve" });
    const isLearner = learning() && currentLayout() !== "present"; // A speaker's commands are not graded.
    const before = this.simulator.query("shortState");
    if ((isLearner || before.attempt) && this.simulator.query("isAttempt", text)) {
      return !!this.act({ type: "attempt", text, on: true });
    }
    const scripted = !before.live && (this.keepScript || before.beside);
    if (!this.act({ type: scripted ? "command" : "act", text })) return false;
    if (!scripted && !before.live) {
      if (learning()) this.act({ type: "play", on: true });
      this.sayTakenOver(text, learning() && !!before.turn);
      this.toast.undoes = this.simulator.query("shortState").branch;
    } else if (before.live && this.wentBack(before)) {
      this.toast.say("You acted in the past. What came after is kept in the branch before.", undefined);
    }
    return true;
  }

  /**
   * @param {string} text the command that has stopped the script
   * @param {boolean} atTurn whether the lesson had asked the learner for a different command at this stop
   */
  sayTakenOver(text, atTurn) {
    if (atTurn) {
      this.toast.say("The lesson makes another move here. See where yours leads.",
        { name: "Try again", run: () => this.act({ type: "lesson" }) });
      return;
    }
    this.toast.say("You have taken over: the script has stopped.", { name: "Keep the script running", run: () => {
      this.keepScript = true;
      if (this.act({ type: "lesson" })) this.command(text);
    } });
  }

  /**
   * Reports whether the viewer has gone back in time, that is, has already seen a later instant of this branch. The end
   * of the run cannot tell that, because the simulation may have run further than Step has shown.
   * @param {State} state
   */
  wentBack({ scene, branch, at_us }) {
    return this.seen.branch === `${scene} ${branch}` && at_us < this.seen.until;
  }

  /** @param {Target} target */
  list({ node = "", peer = "", message = 0 }) {
    return this.simulator.query("menu", node, peer, message);
  }

  /**
   * @param {Action} action
   * @param {Target} target
   */
  choose(action, target) {
    if (action.args.some((a) => a.label)) {
      askArguments({ toast: this.toast, run: (text) => this.command(text) }, action, nameOf(target));
    } else {
      this.command(commandOf(action));
    }
  }

  commandLine() {
    commandLine({ simulator: this.simulator, toast: this.toast, run: (text) => this.command(text) });
  }

  /**
   * Returns the first level of a menu as buttons.
   * @param {Target} target
   */
  buttons(target) {
    return this.list(target).filter((a) => !a.submenu).map((a) => button(a.label, () => this.choose(a, target),
      { disabled: !!a.unavailable, title: a.unavailable || a.help, "data-key": `${a.verb}-${target.node ?? ""}` }));
  }

  /**
   * @param {Target} target
   * @param {Point} [at] the click's position in the window; without it the menu opens below the stage's buttons
   */
  open(target, at, submenu = "") {
    if (this.simulator.finished) {
      if (learning()) this.toast.say("This is a recording: it shows what happened, and takes no commands.", undefined);
      return;
    }
    if ((!target.node || target.peer) && this.simulator.query("shortState").drill) {
      return this.toast.say("The drill takes no commands. Click a node or a message to inspect it.", undefined);
    }
    const stage = element("stage").getBoundingClientRect();
    const tools = element(learning() ? "more" : "tools").getBoundingClientRect();
    const name = nameOf(target);
    const more = submenu && ` › ${submenu}`;
    this.menu.open(
      (/** @type {State} */ state) => ({ label: `Actions: ${name}`, name, more, items: this.items(state, target, at, submenu) }),
      (/** @type {DOMRect} */ { width, height }) => {
        if (!at) return [Math.min(tools.left, innerWidth - width - 8), Math.min(tools.bottom + 4, innerHeight - height - 8)];
        // Place the menu beside the node's labels if there is room, or else just beside the node.
        const left = (learning() ? [44] : [170, 44]).flatMap((gap) => [at.x + gap, at.x - gap - width])
          .find((x) => x >= 8 && x + width <= innerWidth - 8) ?? 8;
        return [left, Math.min(at.y + 8, stage.bottom - height - 8)]; // Do not cover the caption.
      });
  }

  /**
   * @param {State} state
   * @param {Target} target
   * @param {Point | undefined} at
   * @param {string} submenu
   * @returns {Item[]}
   */
  items(state, target, at, submenu) {
    const all = this.list(target);
    /** @type {(name: string, to: Target, level?: string) => Item} */
    const leadTo = (name, to, level) => ({ name, on: true, key: "›", run: () => this.open(to, at, level) });
    // Learn shows only the common actions at first, and the full menu under More.
    const brief = learning() && !!target.node && !target.peer && !state.drill;
    if (brief && !submenu) return [...this.common(state, target), leadTo("More", target, everything)];
    if (submenu === everything) submenu = "";
    const verbs = all.filter((a) => a.submenu === submenu).map((a) => ({
      name: a.label + (a.args.some((arg) => arg.label) ? "…" : ""), verb: a.verb, title: a.help, on: !a.unavailable,
      why: a.unavailable,
      run: () => this.choose(a, target),
    }));
    if (submenu) return [...verbs, { ...leadTo("Back", target), key: "‹" }];
    const more = [...new Set(all.map((a) => a.submenu))].filter(Boolean)
      .map((name) => leadTo(brief && name === "More" ? "Rarely needed" : name, target, name));
    if (target.peer) return [...verbs, ...more, leadTo("Other direction", { node: target.peer, peer: target.node })];
    const { node } = target;
    if (node) {
      return [...verbs, ...more, { name: "See what it believes", key: "V", on: true, run: () => this.diagram.lens(node) }];
    }
    return [
      ...state.nodes.map((n) => leadTo(n.name, { node: n.id })), ...verbs, ...more,
      { name: "Messages in flight", key: "I", on: true, run: () => this.inspect(0) },
      { name: "Command line…", key: "C", on: true, run: () => this.commandLine() },
      { name: "Save as scene", on: true, run: () => this.share.scene() },
      ...(state.live ? [] : [{ name: "Keep the script running", key: this.keepScript ? "on" : "off", on: true, run: () => {
        this.keepScript = !this.keepScript;
        this.open(target, at);
      } }]),
    ];
  }

  /**
   * Returns the short menu that a learner sees first for a node. While the lesson asks how to continue, the menu lists
   * the possible ways. At a task for which the learner has taken the hint, it has only the command that solves the
   * task.
   * @param {State} state
   * @param {Target} target
   * @returns {Item[]}
   */
  common({ turn, attempt, live, nodes }, { node = "" }) {
    const { decision } = this.simulator.query("view");
    if (decision?.open) {
      return decision.ways.map(({ variant, text }) =>
        ({ name: decision.race ? `First: ${text}` : text, on: true,
          run: () => this.act({ type: "decide", variant, on: true }) }));
    }
    // At a task, hide a client's requests: they would not solve it, and would take the learner out of the lesson. They
    // stay available under "More".
    const isClient = nodes.some(({ id, kind }) => id === node && kind === "client");
    if ((turn || attempt) && isClient && !turn?.nodes.includes(node)) {
      return [{ name: "For this task, choose another node", on: false, run: () => {} }];
    }
    /** @type {Item[]} */
    const items = this.simulator.query("common", node)
      .map((s) => ({ name: s.label, verb: s.verb, title: s.help, on: !s.unavailable, why: s.unavailable,
        key: this.simulator.query("isTurn", s.command) ? "your turn" : "", run: () => this.command(s.command) }));
    const resume = items.findIndex((item) => item.verb === "resume" && live);
    const askForOrder = () => {
      this.act({ type: "select", node });
      this.act({ type: "hold" });
    };
    const chooseFirst = { name: "Choose what it reads first", on: true, run: askForOrder };
    if (resume >= 0) items.splice(resume + 1, 0, chooseFirst);
    if (!turn?.nodes.includes(node)) return items;
    const own = items.find((item) => item.key) ??
      { name: commandName(turn.command, turn.nodes, node), key: "your turn", on: true, run: () => this.act({ type: "solve" }) };
    if (turn.hinted) return [own];
    return [...new Set([...items, own])].map((item) => ({ ...item, key: "" }));
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  render(state, lesson) {
    if (!this.wentBack(state)) this.seen = { branch: `${state.scene} ${state.branch}`, until: state.at_us };
    element("tools").hidden = false;
    element("actions").hidden = this.simulator.finished;
    element("why").hidden = lesson.recorded || (!state.position && !state.between);
    element("undo").hidden = !state.undoable;
    element("to-lesson").hidden = !state.live || state.live.sandbox;
    document.body.classList.toggle("commands", !this.simulator.finished);
  }
}

/** @param {Target} target */
const nameOf = ({ node, peer, message }) => (peer ? `Link ${node} → ${peer}` : node ?? (message ? "Message" : "Cluster"));
