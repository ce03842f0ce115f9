// Fetches what logs need: their reader, and the built-in recordings. A learner who opens no logs never gets the reader.

import { waitFor } from "./build.js";
import { compilable, fetchProgram, refusal, unpacked } from "./program.js";

/**
 * Returns a function that fetches a large file at its first call, and keeps it for offline visits. After a failure, the next
 * call tries again.
 * @template T
 * @param {string} name
 * @param {string} offline the error if there is no network
 * @param {(response: Response) => Promise<T>} read must fail for a server's error page, so that none is kept
 * @returns {() => Promise<T>}
 */
function onDemand(name, offline, read) {
  /** @type {Promise<T> | undefined} */
  let result;
  const get = async () => {
    // A request that the server holds would take one of the few connections that all tabs share.
    await waitFor(name === "worker.wasm" ? name : "command");
    const { response, keep } = await fetchProgram(name, document.documentElement.dataset.programs)
      .catch(() => Promise.reject(new Error(offline)));
    if (!response.ok) throw refusal(name, response);
    const content = await read(response);
    await keep();
    return content;
  };
  return () => (result ??= get().catch((error) => {
    result = undefined;
    throw error;
  }));
}

/** Returns the compiled program that reads logs and simulates their incidents. */
export const readerProgram = onDemand("worker.wasm", "Reading logs needs the network once. Connect, and try again",
  (response) => WebAssembly.compileStreaming(compilable(response)));

/** Returns the archive with the logs of the recorded lessons and of the examples. */
export const recordedLogs = onDemand("recordings.zip", "Recorded logs need the network once. Connect, and try again", async (response) => {
  const blob = await new Response(await unpacked(response)).blob();
  if ((await blob.slice(0, 2).text()) !== "PK") throw new Error("recordings.zip: the server has sent something else");
  return { name: "recordings.zip", blob };
});

/**
 * Returns what the reader made of each recorded lesson's logs when the site was built.
 * @type {() => Promise<Record<string, {answer: any, trace: string} | undefined>>}
 */
export const recordedLessons = onDemand("recordings.json", "Recorded lessons need the network once. Connect, and try again",
  async (response) => new Response(await unpacked(response)).json());

/** Fetches the reader while the user is still choosing files. An error is reported when the reader is needed. */
export function prepareReader() {
  for (const get of [readerProgram, recordedLogs]) get().catch(() => {});
}
