const ownAnchors = ["#course", "#results", "#log", "#text"];

/**
 * Returns a link's hash without what it has picked up in a mail or a chat: escaped separators, capital letters in the
 * names of fields, and the punctuation of the sentence around it. An id alone is taken as that of a scene.
 * @param {string} hash
 * @param {(id: string) => unknown} isLesson
 */
export function mended(hash, isLesson) {
  const unescaped = hash.includes("=") ? hash : hash.replace(/%3D/gi, "=").replace(/%26/g, "&");
  const isBareID = /^#[\w-]+$/.test(hash) && !ownAnchors.includes(hash);
  const named = isBareID ? `#scene=${hash.slice(1)}` : unescaped;
  const link = named.replace(/&(amp;)+/g, "&").replace(/[#&][a-z]+=/gi, (name) => name.toLowerCase());
  const endsInKnownID = /[#&]scene=[^&]*$/.test(link) && isLesson(new URLSearchParams(link.slice(1)).get("scene") ?? "");
  if (endsInKnownID) return link;
  // A command, a condition or a file's name can end in punctuation of its own, but not in a bracket that it did not open.
  const freeText = link.match(/[#&](?:acts|do|until|show|file)=([^&]*)$/)?.[1];
  if (freeText === undefined) return link.replace(/([.,;:!?)\]>'"*]|%22|%3E)+$/i, "");
  return /\(|%28/.test(freeText) ? link : link.replace(/\)[.,;:!?]*$/, "");
}
