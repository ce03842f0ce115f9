// The names that buttons and menus give to the command of a task.

/** @import { State, Turn } from "../protocol.js" */

/**
 * Returns a command's label in the menu of one of its nodes, such as "Forget node4".
 * @param {string} command
 * @param {string[]} nodes the nodes that the command names
 * @param {string} node the node whose menu is open
 */
export function commandName(command, nodes, node) {
  const [verb, ...words] = command.split(" ");
  const [from, to, messages] = words;
  const peer = from === node ? to : from;
  if (verb === "partition" && words.length === 2) return `Cut the link to ${peer}`;
  if (verb === "heal-link") return `Heal the link to ${peer}`;
  if (verb === "filter" && messages) return `Drop ${from}'s messages to ${to} (${messages.replaceAll(",", ", ")})`;
  const actor = nodes.includes(words[0]) ? words.shift() : node;
  const text = [verb.replaceAll("-", " "), ...words].join(" ");
  return actor === node ? text[0].toUpperCase() + text.slice(1) : `${actor}: ${text}`;
}

/**
 * Returns the label of the button that makes a task's move, such as "Crash A". It stands on the task's first node.
 * @param {Turn} turn
 * @param {State["nodes"]} cluster
 */
export function moveName({ command, nodes }, cluster) {
  const [verb, ...words] = command.split(" ");
  const names = words.map((word) => cluster.find(({ id }) => id === word)?.name ?? word);
  if (verb === "split" || verb === "isolate") return `Cut off ${names.join(" and ")}`;
  if (verb === "transfer-leadership") return `Let ${names[0]} lead`;
  const name = commandName(command, nodes, nodes[0]).replace(/ \(.*\)$| \w+=\S+/g, ""); // The details would cover the picture.
  return words.length === 1 && words[0] === nodes[0] ? `${name} ${names[0]}` : name;
}
