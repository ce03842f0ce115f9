// The files that `tabletop view` hands to its page.

/**
 * Fetches the files one at a time, because a folder may hold thousands. Returns none unless `tabletop view` serves the
 * page.
 * @param {(share: number, words: string) => void} progress
 * @returns {Promise<File[]>}
 */
export async function viewedFiles(progress) {
  const address = document.documentElement.dataset.view;
  if (!address) return [];
  /** @type {{name: string, url: string, modified_ms: number}[]} */
  const list = JSON.parse(await (await download(address, "the list of files")).text());
  const files = [];
  for (const { name, url, modified_ms } of list) {
    progress(files.length / list.length, `Loading ${name}…`);
    files.push(new File([await download(url, name)], name, { lastModified: modified_ms }));
  }
  return files;
}

/**
 * @param {string} url
 * @param {string} name the name to use in an error
 */
async function download(url, name) {
  const blob = await fetch(url).then((response) => (response.ok ? response.blob() : undefined)).catch(() => undefined);
  if (!blob) {
    throw new Error(`${name} could not be loaded. If it has changed, start tabletop view again; if it is very large, use Open.`);
  }
  return blob;
}
