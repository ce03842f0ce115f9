// Opening files of one's own: picked, a whole folder, dropped or pasted. They are read in this browser and sent nowhere.

import { $, el } from "../lib/dom.js";
import { prepareReader } from "../runtime/reader.js";
import { exampleLinks } from "./examples.js";

const mostFiles = 10000;

export class Opener {
  constructor({ toast, openFiles }) {
    this.toast = toast;
    this.openFiles = openFiles;
    $("open").addEventListener("click", () => this.show());
    this.watchDrops();
    document.addEventListener("paste", (e) => {
      const text = e.clipboardData?.getData("text") ?? "";
      if (!e.target.closest?.("input, textarea") && text.trim()) this.pasted(text);
    });
    $("opener").addEventListener("click", (e) => { // on what is behind it
      const { left, right, top, bottom } = $("opener").getBoundingClientRect();
      const inside = left <= e.clientX && e.clientX <= right && top <= e.clientY && e.clientY <= bottom;
      if (e.target === $("opener") && !inside) $("opener").close();
    });
    if (new URLSearchParams(location.hash.slice(1)).has("log")) this.show();
  }

  // watchDrops opens dropped files, and treats dropped text as pasted: a field takes it, and elsewhere it is read as logs.
  watchDrops() {
    const hasFiles = (e) => e.dataTransfer.types.includes("Files");
    const isForField = (e) => !hasFiles(e) && e.target.closest?.("input, textarea");
    let fromThisPage = false; // A link or a sentence that is dragged by accident must not replace the run.
    document.addEventListener("dragstart", (e) => (fromThisPage = !e.defaultPrevented));
    document.addEventListener("dragend", () => (fromThisPage = false));
    document.addEventListener("dragover", (e) => isForField(e) || e.preventDefault());
    document.addEventListener("drop", (e) => {
      if (isForField(e)) return;
      e.preventDefault();
      const text = e.dataTransfer.getData("text");
      if (hasFiles(e)) this.dropped(e.dataTransfer);
      else if (text.trim() && !fromThisPage) this.pasted(text);
    });
  }

  // show offers to open files, together with those that are shown if they are logs and that is wanted.
  // A notice says why the dialog has opened by itself.
  show(together, notice) {
    const box = $("opener");
    this.together = together;
    prepareReader();
    const pick = (folder) => {
      const input = el("input", { type: "file", multiple: true, webkitdirectory: folder });
      input.addEventListener("change", () => {
        box.close();
        this.openFiles(input.files, together);
      });
      input.click();
    };
    const text = el("textarea", { rows: "5", "aria-label": "Paste log lines", placeholder: "or paste lines here, even with a ticket's text around them", spellcheck: "false" });
    const close = el("button", { type: "button", class: "small-btn", onclick: () => box.close() }, "Close");
    box.replaceChildren(el("div", { class: "head" }, el("h2", {}, together ? "Add logs" : "Open"), close),
      notice ? el("p", { role: "alert" }, el("b", {}, notice)) : "",
      el("p", {}, "Logs of Kudu, etcd, Cassandra, Consul, Vault or Nomad, from one node or from all, compressed or not, " +
        "with a client history if there is one. Or a scene, a trace or a saved post-mortem. You can also drop files on the page."),
      el("p", { class: "faults" },
        el("button", { type: "button", class: notice ? "small-btn" : "small-btn main", onclick: () => pick(false) }, "Files…"),
        el("button", { type: "button", class: notice ? "small-btn main" : "small-btn", autofocus: !!notice, onclick: () => pick(true) },
          "A folder…")),
      text,
      el("div", { class: "foot" }, el("span", { class: "small muted" }, "Everything stays in this browser. Nothing is sent anywhere."),
        el("button", { type: "button", class: "small-btn", disabled: true, onclick: () => this.pasted(text.value) }, "Read the text")),
      together ? "" : exampleLinks(() => box.close()));
    text.addEventListener("input", () => (box.querySelector(".foot button").disabled = !text.value.trim()));
    box.showModal();
  }

  pasted(text) {
    this.openFiles([new File([text], "pasted text")], this.closed());
  }

  // dropped opens files, and all files in folders, that were dropped.
  async dropped(data) {
    const together = this.closed();
    const entries = [...(data.items ?? [])].map((item) => item.webkitGetAsEntry?.()).filter(Boolean);
    if (!entries.some((e) => e.isDirectory)) return this.openFiles(data.files, together);
    const files = [];
    try {
      for (const entry of entries) await walk(entry, "", files);
    } catch {
      // Chromium refuses dropped folders in a page that was opened from disk. The files that were read so far are not
      // opened, because a part of the logs may tell another story than all of them.
      return this.show(together, "The browser could not read the dropped folder. Press “A folder…” and choose it there.");
    }
    if (files.length > mostFiles) {
      return this.toast.alert(`The folder has more than ${mostFiles.toLocaleString("en")} files. Drop only the folders with the logs.`);
    }
    if (!files.length) return this.toast.alert("The folder contains no files.");
    this.openFiles(files, together);
  }

  // closed closes the dialog and returns whether it was to add what is opened.
  closed() {
    const together = $("opener").open && this.together;
    $("opener").close();
    return together;
  }
}

async function walk(entry, path, files) {
  if (files.length > mostFiles) return;
  if (entry.isFile) {
    const file = await new Promise((resolve, reject) => entry.file(resolve, reject));
    files.push(new File([file], path + file.name));
    return;
  }
  const reader = entry.createReader();
  // a browser gives a hundred at a time
  for (;;) {
    const some = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (!some.length) return;
    for (const e of some) await walk(e, `${path}${entry.name}/`, files);
  }
}
