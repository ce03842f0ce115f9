// `tabletop serve` serves the page while it is still compiling the simulator and the worker. This module polls the
// progress of that build.

const pollMs = 500;

/**
 * @typedef {object} Status The build's progress, as the server's building.go writes it.
 * @property {number} percent how much of the simulator is built
 * @property {boolean} main whether the simulator is ready
 * @property {boolean} worker
 * @property {string} error
 */

const statusAddress = document.documentElement.dataset.build;
let workerIsBuilt = statusAddress === undefined;

/** Reports whether the page was served before its programs were built. */
export const servedWhileBuilding = () => statusAddress !== undefined;

/** Returns a sentence that explains the wait for the worker, or "" once the worker is built. */
export const whyTheWorkerIsLate = () => (workerIsBuilt ? "" : "The reader of logs is still being compiled.");

/**
 * Resolves when the simulator can be fetched.
 * @param {(share: number, words: string) => void} progress
 */
export async function waitForSimulator(progress) {
  await pollUntil((status) => {
    progress(status.percent / 100, `Compiling the simulator: ${status.percent}\u00a0%. It starts by itself.`);
    return status.main;
  });
}

/** Resolves when the worker can be fetched. */
export async function waitForWorker() {
  await pollUntil((status) => status.worker);
}

/** @param {(status: Status) => boolean} isReady */
async function pollUntil(isReady) {
  while (!workerIsBuilt) {
    const status = await fetchStatus();
    workerIsBuilt = status.worker;
    if (isReady(status)) return;
    if (status.error) throw new Error(status.error);
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
}

/** @returns {Promise<Status>} */
async function fetchStatus() {
  try {
    const response = await fetch(String(statusAddress));
    return await response.json();
  } catch {
    throw new Error("tabletop ended before it had built the page. Look at its terminal, start it again, and reload");
  }
}
