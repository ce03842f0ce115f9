// The dialog that asks for a command: a form for the arguments of one action, or a command line with completion.

import { button, element } from "../lib/controls.js";
import { el } from "../lib/dom.js";

/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Toast } from "../shell/toast.js" */
/** @import { Action, Argument } from "../protocol.js" */
/** @typedef {{toast: Toast, run: (command: string) => boolean}} Needs `run` returns whether it succeeded. */

/** @param {Action} action */
export const commandOf = ({ verb, args }) =>
  [verb, ...args.filter((a) => a.value.trim()).map((a) => a.prefix + a.value.trim())].join(" ");

/**
 * Shows a form that runs a command. If the command is refused, the form stays open and shows the reason.
 * @param {Needs} needs
 * @param {string} title
 * @param {Node[]} content
 * @param {() => string} command
 */
function show({ toast, run }, title, content, command) {
  const dialog = /** @type {HTMLDialogElement} */ (element("prompt"));
  const error = el("p", { role: "alert", class: "x" });
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (run(command())) return dialog.close();
    error.textContent = element("alert").textContent;
    toast.clear();
  };
  dialog.replaceChildren(el("form", { onsubmit }, el("h2", { id: "prompt-title" }, title), ...content, error,
    el("p", { class: "faults" }, el("button", { class: "small-btn main" }, "Run"), button("Cancel", () => dialog.close()))));
  dialog.showModal();
  dialog.querySelector("input")?.setSelectionRange(0, -1);
}

const plainText = { autocomplete: "off", autocapitalize: "off", spellcheck: "false" };

/**
 * @param {Needs} needs
 * @param {Action} action
 * @param {string} target
 */
export function askArguments(needs, action, target) {
  const fields = action.args.filter((a) => a.label).map(field);
  show(needs, `${target}: ${action.label}`, [el("p", { class: "help" }, action.help), ...fields], () => commandOf(action));
}

/**
 * @param {Argument} argument receives what is entered
 * @param {number} index
 */
function field(argument, index) {
  const id = `argument-${index}`, options = argument.choices.map((c) => el("option", { value: c.value }, c.label));
  const input = argument.closed ? el("select", { id }, ...options)
    : el("input", { id, value: argument.value, list: `${id}-list`, required: !argument.optional, ...plainText });
  input.addEventListener("input", () => (argument.value = input.value));
  return el("div", { class: "field" }, el("label", { for: id }, argument.label), input,
    !argument.closed && el("datalist", { id: `${id}-list` }, ...options));
}

/** @param {Needs & {simulator: Simulator}} needs */
export function commandLine({ simulator, ...needs }) {
  /** @type {HTMLInputElement} */
  const input = el("input",
    { class: "line", role: "combobox", "aria-label": "Command", "aria-controls": "completions", "aria-autocomplete": "list",
      "aria-describedby": "usage", ...plainText });
  const usage = el("p", { id: "usage", class: "muted" });
  const list = el("ul", { id: "completions", role: "listbox", "aria-label": "Completions", tabindex: "-1" });
  let chosen = -1;
  const update = (line = input.value) => {
    input.value = line;
    const completion = simulator.query("complete", line);
    usage.textContent = completion.usage || "Tab completes, ↑ and ↓ choose, Enter runs.";
    list.replaceChildren(...completion.choices.map((c, i) =>
      el("li", { id: `completion-${i}`, role: "option", onclick: () => update(c.value) }, c.label)));
    list.hidden = !completion.choices.length;
    input.setAttribute("aria-expanded", String(!list.hidden));
    choose(-1);
    input.focus();
  };
  const choose = (/** @type {number} */ index) => {
    chosen = index;
    [...list.children].forEach((option, i) => option.setAttribute("aria-selected", String(i === index)));
    input.setAttribute("aria-activedescendant", list.children[index]?.id ?? "");
    list.children[index]?.scrollIntoView({ block: "nearest" });
  };
  input.addEventListener("input", () => update());
  input.addEventListener("keydown", (event) => {
    const count = list.children.length;
    if (!count || event.shiftKey) return;
    if (event.key === "ArrowDown") choose((chosen + 1) % count);
    else if (event.key === "ArrowUp") choose((Math.max(chosen, 0) + count - 1) % count);
    else if (event.key === "Tab" || (event.key === "Enter" && chosen >= 0)) list.children[Math.max(chosen, 0)].click();
    else return;
    event.preventDefault();
  });
  show(needs, "Command line", [input, usage, list], () => input.value);
  update();
}
