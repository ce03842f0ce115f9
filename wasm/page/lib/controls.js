// What the hands-on controls share: their view of the app, and typed calls into the session.

import { el } from "./dom.js";

/** @import { Action, CatalogueEntry, Completion, DiagramChoice, Inspection, Intent, LegendEntry, Lesson, Message, State, Target, Term } from "../protocol.js" */

/**
 * @typedef {object} App
 * @property {Record<string, (...args: (string | number)[]) => string>} go
 * @property {(intent: Partial<Intent>) => object | undefined} act shows an error, and then returns nothing
 * @property {Lesson} lesson
 * @property {boolean} finished what is shown takes no commands
 * @property {CatalogueEntry[]} catalogue
 * @property {string | undefined} hash the address that was written last
 * @property {() => Promise<void>} followLink
 * @property {() => void} refresh
 * @property {(work: () => Promise<void>) => Promise<boolean>} attempt shows an error
 * @property {boolean} leaves the next address is a new entry of the browser's history
 * @property {{desk: import("../runtime/archive.js").Desk}} archive
 * @property {import("../rehearse/rehearsal.js").Rehearsal} rehearsal
 * @property {import("../rehearse/sweep.js").Sweep} sweep
 * @property {import("../course/front.js").Front} front
 * @property {import("../shell/keys.js").Keys} keys
 * @property {import("../present/laststop.js").LastStop} lastStop
 * @property {import("../actions/actions.js").Actions} actions
 * @property {import("../stage/diagram.js").Diagram} diagram
 * @property {import("../details/inspector.js").Inspector} inspector
 * @property {import("../shell/menu.js").Menu} menu
 * @property {import("../details/tabs.js").Tabs} tabs
 * @property {import("../shell/toast.js").Toast} toast
 * @property {import("../shell/share.js").Share} share
 */

/**
 * @typedef {{place: State, hit: Target, split: string, complete: Completion, menu: Action[], messages: Message[],
 *   inspection: Inspection | null, diagrams: DiagramChoice[], diagramText: string[], legend: LegendEntry[], glossary: Term[], sceneText: string}} Answers
 */

/**
 * @template {keyof Answers} Name
 * @param {App} app
 * @param {Name} name
 * @param {(string | number)[]} args
 * @returns {Answers[Name]}
 */
export const query = (app, name, ...args) => JSON.parse(app.go[name](...args));

/** @param {string} id of an element that index.html has */
export const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @param {string} name
 * @param {(event: MouseEvent) => void} onclick
 * @param {object} [attributes]
 * @returns {HTMLButtonElement}
 */
export const button = (name, onclick, attributes) => el("button", { type: "button", class: "small-btn", "data-key": name, onclick, ...attributes }, name);
