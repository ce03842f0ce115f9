// `tabletop serve` hands out the page while it still compiles the two programs. This follows that build.

const pollMs = 500;

/**
 * @typedef {object} Status as the server's building.go writes it
 * @property {number} percent of the simulator
 * @property {boolean} main whether the simulator is ready
 * @property {boolean} worker
 * @property {string} error
 */

const statusAddress = document.documentElement.dataset.build;
let workerIsBuilt = statusAddress === undefined;

/** Reports whether the page came before its programs were built. */
export const servedWhileBuilding = () => statusAddress !== undefined;

/** Returns a sentence for whoever waits for the worker, or none once that is built. */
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
