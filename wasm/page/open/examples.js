// The recordings that a visitor without logs can try. Their files are stored with those of the recorded lessons.

import { el } from "../lib/dom.js";

/**
 * @typedef {object} Example
 * @property {string} name the file name under which the example is opened, also in the address
 * @property {string} logs its folder in scenes/recorded
 * @property {string} title
 */

/** @type {Example[]} The front page in index.html links to the same examples. */
const examples = [
  { name: "example-stale-leader", logs: "kudu-3266-recorded", title: "The stale leader" },
  { name: "example-lost-tablets", logs: "example-lost-tablets", title: "Kudu's lost tablets" },
  { name: "example-slow-disk", logs: "etcd-slow-disk-recorded", title: "etcd's slow disk" },
  { name: "example-cassandra-node", logs: "example-cassandra-node", title: "A Cassandra node" },
];

/** @param {string | undefined} name the name of the open file */
export const exampleNamed = (name) => examples.find((example) => example.name === name);

/** @param {() => void} chosen is called when one of the links is followed */
export function exampleLinks(chosen) {
  const links = examples.map(({ name, title }) => el("a", { class: "small-btn", href: `#file=${name}`, onclick: chosen }, title));
  return el("div", { class: "examples" }, el("p", {}, "No logs at hand? Try a recording of a real cluster:"),
    el("p", {}, ...links));
}
