// The page is served while its parts are still being built: the simulator, then the reader of logs, and after
// `go run ./cmd/start` also the command, which has the articles and the recorded logs. This module polls that build.

const pollMs = 500;

/** @typedef {"main.wasm" | "worker.wasm" | "command"} Part */

/**
 * @typedef {object} Status The build's progress, as the server's building.go writes it.
 * @property {string[]} [missing] the parts that are not ready, in the order in which they are built
 * @property {number} percent how much of the first of them is built
 * @property {string} error
 */

const missingAtFirst = document.documentElement.dataset.missing?.split(" ");

/** @type {Status} */
let status = { missing: missingAtFirst, percent: 0, error: "" };
/** @type {Promise<void> | undefined} The poll that is under way. All who wait share it. */
let polling;
let hasPolled = false;

/** @type {Record<Part, string>} */
const lateness = {
  "main.wasm": "Compiling the simulator",
  "worker.wasm": "The reader of logs is still being compiled",
  command: "Articles and recorded logs are still being built",
};

/**
 * Reports whether a part was missing when the page was served.
 * @param {Part} part
 */
export const cameLate = (part) => !!missingAtFirst?.includes(part);

/** @param {Part} part */
export const isBuilt = (part) => !status.missing?.includes(part);

/**
 * Returns a sentence that explains the wait for a part.
 * @param {Part} part
 */
function whyLate(part) {
  return status.missing?.[0] === part && status.percent > 0 ? `${lateness[part]}: ${status.percent}\u00a0%.` : `${lateness[part]}.`;
}

/**
 * Resolves when a part can be fetched.
 * @param {Part} part
 * @param {(why: string, share: number) => void} [progress] is told of each poll until then, with how much of the part is built
 */
export async function waitFor(part, progress) {
  while (!isBuilt(part)) {
    if (status.error) throw new Error(status.error);
    // Before the first poll, the part may already be ready, or have failed.
    if (hasPolled) progress?.(whyLate(part), status.missing?.[0] === part ? status.percent / 100 : 0);
    await (polling ??= poll().finally(() => (polling = undefined)));
  }
}

async function poll() {
  if (hasPolled) await new Promise((resolve) => setTimeout(resolve, pollMs));
  try {
    status = await (await fetch("build.json")).json();
    hasPolled = true;
  } catch {
    throw new Error("tabletop has ended during its build. Look at its terminal, start it again, and reload");
  }
}
