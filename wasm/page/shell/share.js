// What can be taken along: a link to an instant, its picture, the trace, what logs tell as text. The browser copies or saves it;
// nothing is sent.

import { verdictLines } from "../details/checkspane.js";
import { articleOfRun } from "../learn/article.js";
import { el } from "../lib/dom.js";
import { since, when } from "../lib/format.js";
import { answerText, warningCount } from "../logs/answer.js";
import { whose } from "../logs/summary.js";

export class Share {
  constructor({ simulator, archive, toast, menu, presenter, saveRehearsal }) {
    this.saveRehearsal = saveRehearsal;
    this.simulator = simulator;
    this.archive = archive;
    this.toast = toast;
    this.menu = menu;
    this.presenter = presenter;
  }

  // offer opens the menu at a button.
  offer(button) {
    const { right, bottom } = button.getBoundingClientRect();
    this.menu.open(() => this.choices(), ({ width, height }) => [right - width, Math.min(bottom + 4, innerHeight - height - 8)]);
  }

  choices() {
    const { trace, recorded } = this.simulator.lesson;
    const article = articleOfRun(this.simulator);
    const copyArticle = () => this.copy(article, "Link to the article copied.");
    return { label: "Share", name: "Share", items: [
      { name: "Copy a link to this instant", key: "Y", on: !trace, title: trace ? local : undefined, run: () => this.link() },
      article && { name: "Copy a link to the lesson's article", key: "URL", on: true, run: copyArticle },
      recorded && { name: "Copy what the logs tell", key: "text", on: true, run: () => this.copy(account(this.simulator.lesson, this.archive), "What the logs tell is copied as text.") },
      { name: "Open the presenter window", key: "S", on: true, run: () => this.presenter.open() },
      { name: "Save this instant as a picture", key: "PNG", on: true, run: () => this.picture() },
      !this.simulator.finished && { name: "Save as scene", key: "text", on: true, title: "tabletop run reproduces it, and this page opens it", run: () => this.scene() },
      { name: "Save the trace", key: "NDJSON", on: true, title: "Tabletop opens it here and on the command line", run: () => this.trace() },
    ].filter(Boolean) };
  }

  link() {
    if (this.simulator.lesson.trace) return this.toast.say(local);
    // the address waits until nothing moves
    const { file } = this.simulator.lesson;
    const { href } = new URL(this.simulator.query("sharedAddress"), location.href);
    return this.copy(href, `Link to this instant copied.${file ? ` It does not contain ${file}: whoever follows it must open that file first.` : ""}`,
      // in a frame the browser shows the address of the page around it
      parent === window ? () => this.toast.say("The page's address is the link to this instant.") : () => this.toast.alert(`The browser did not allow copying. The link is ${href}`));
  }

  async copy(text, done, refused = () => this.toast.say("The browser did not allow copying.")) {
    try {
      await navigator.clipboard.writeText(text);
      this.toast.say(done);
    } catch {
      refused();
    }
  }

  // picture saves the stage as a slide; two runs that are compared stand side by side.
  picture() {
    const slides = this.simulator.go.slides();
    const canvas = el("canvas", { width: slides.reduce((sum, [, width]) => sum + width, 0), height: slides[0][2] });
    let x = 0;
    for (const [pixels, width, height] of slides) {
      canvas.getContext("2d").putImageData(new ImageData(pixels, width, height), x, 0);
      x += width;
    }
    canvas.toBlob((blob) => this.save(blob, `${this.name()}-${this.place()}.png`));
  }

  scene() {
    if (this.simulator.query("shortState").rehearsal) return this.saveRehearsal(); // what is shown has the names of the logs
    this.save(new Blob([this.simulator.query("sceneFile")]), `${this.name()}.scene`);
  }

  trace() {
    const name = `${this.name()}.ndjson`;
    const { recorded, trace, cluster, editing } = this.simulator.lesson;
    const holds = trace && (recorded || editing) &&
      "This trace has all events and names, and the lines of any stops that you have dropped. A post-mortem has less.";
    const written = (bytes, error) => {
      if (error) return this.toast.alert(error);
      this.save(new Blob([bytes], { type: "application/x-ndjson" }), name);
      if (holds) this.toast.say(`Saved as ${name}. ${holds}`);
    };
    const showsOwnLogs = recorded && trace && this.archive.last.files.length > 0;
    if (!showsOwnLogs) return this.simulator.go.trace(written);
    this.toast.say("Writing the trace…");
    this.archive.desk.ask({ ...this.archive.last.request, type: "trace", cluster })
      .then((reply) => written(reply.trace), (error) => written(undefined, error.message));
  }

  // name is what a file is called: kudu-3266-read-index-seed-7.
  name() {
    const { file, scene, variant, seed_text, branch } = this.simulator.state();
    const { trace, recorded, branch_name } = this.simulator.lesson;
    const words = trace ? [file.replace(/\.\w+$/, "")] : [scene, variant, recorded ? "" : `seed-${seed_text}`, branch === "main" ? "" : branch_name];
    return words.filter(Boolean).join("-").replace(/[^\w.-]+/g, "-");
  }

  place() {
    const { step, at_us } = this.simulator.state();
    return this.simulator.lesson.stops.length ? `stop-${step}` : when(this.simulator.lesson, at_us).replace(/\D+/g, "-");
  }

  save(blob, name) {
    const link = el("a", { href: URL.createObjectURL(blob), download: name });
    link.click();
    // the browser reads it after the click
    setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
    this.toast.say(`Saved as ${name}.`);
  }
}

const local = "What you open from files has no link: it stays in this browser.";

// account is what logs tell, in the order of time and with the lines that show it: text for a ticket.
function account(lesson, archive) {
  const report = archive.report(lesson.import);
  const here = new Map(report.nodes.filter((n) => n.cluster === lesson.cluster).map((n) => [n.id, n]));
  const told = [
    ...report.accidents.filter((a) => here.has(a.node)).map((a) => ({ at: since(lesson, a.at), text: a.why ? `${a.what}: ${a.why}` : a.what })),
    ...lesson.findings.map((f) => ({ at: f.from_us, text: `${f.title}: ${f.text}`, refs: f.refs })),
    ...report.warnings.filter((w) => here.has(w.node)).slice(0, 20).map((w) => ({ at: since(lesson, w.first), text: `Unexplained warning of ${warningCount(w, here.get(w.node).name)}: ${w.sample}` })),
  ].sort((a, b) => a.at - b.at);
  return [`${lesson.heading}: ${lesson.variants.find((v) => v.id === lesson.variant).text}. ${lesson.date}, times in UTC`,
    "", ...answerText(lesson, report), "", ...[whose(report, here)].filter(Boolean), ...verdictLines(lesson),
    ...told.flatMap(({ at, text, refs = [] }) => [`${when(lesson, at)}  ${text}`, ...(refs.length ? [`    ${refs.slice(0, 3).join(", ")}${refs.length > 3 ? ` and ${refs.length - 3} more` : ""}`] : [])]), ""].join("\n");
}
