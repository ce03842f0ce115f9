// The screen with the learner's results, which ends the course: the scores, what to revisit, what to do next, and the
// link for the trainer.

import { lessonPicture } from "../course/pictures.js";
import { courseLink, sceneLink } from "../lesson/ending.js";
import { button } from "../lib/controls.js";
import { el, setText } from "../lib/dom.js";

/** @import { Front } from "../course/front.js" */
/** @import { CourseResults, Graded, Score } from "../protocol.js" */
/** @import { Row } from "./table.js" */

/** At most this many lessons are suggested. The course's unfinished lessons come first. */
const mostLeft = 3;

/** @type {Row} */
export const results = {
  title: "Your results",
  words: () => ({ caption: "Your results stay in this browser, unless you send the link.", note: [] }),

  card({ simulator, front, state }) {
    front.results.read(); // Another tab may have added results.
    front.progress.merge();
    const graded = simulator.query("results", front.results.json(front.progress));
    return el("div", { class: "course-results" },
      state.screen === "course-end" && ideas(graded),
      el("h2", { class: "point", id: "score" }, heading(graded)),
      !!graded.problem && el("p", { class: "bad" }, graded.problem),
      el("ul", { class: "scores" },
        score(graded.lessons, "lessons done"),
        score(graded.challenges, "challenges solved"),
        score(graded.guesses, "first guesses right"),
        score(graded.drills, "drills right")),
      el("div", { class: "columns" }, answers(graded), onward(graded), link(front)));
  },
};

/**
 * Lists the main idea of each lesson of the course.
 * @param {CourseResults} graded
 */
function ideas({ ideas: lessons }) {
  const item = (/** @type {CourseResults["ideas"][number]} */ entry) =>
    el("li", {}, lessonPicture(entry.id), el("a", { href: courseLink(entry) }, entry.title), el("p", {}, entry.idea));
  const toScore = button("Skip to your score", () => document.getElementById("score")?.scrollIntoView(), { class: "link" });
  return lessons.length > 0 && el("div", { class: "ideas" },
    el("header", {}, el("h2", { class: "point" }, "What the course has shown"), toScore),
    el("ol", {}, ...lessons.map(item)));
}

/**
 * Puts an answer in quotation marks, unless it has its own.
 * @param {string} text
 */
const quoted = (text) => (/[“”]/.test(text) ? text : `“${text}”`);

/** @param {CourseResults} graded */
function heading({ left, lessons }) {
  if (!left.length) return "You have finished the course";
  return lessons.got > 0 && lessons.got === lessons.of ? "You have finished the course's lessons" : "Your results so far";
}

/**
 * @param {Score} score
 * @param {string} what
 */
const score = ({ got, of }, what) => of > 0 && el("li", {}, el("b", {}, `${got} of ${of}`), ` ${what}`);

/** @param {CourseResults} graded */
function answers({ revisit, right, changed }) {
  const nothing = right.length ? "Nothing: no answer that counts was wrong." : "No answer counts yet.";
  const counts = "A question at a stop or in the drill counts if you answer it before you have seen its solution.";
  return el("section", {},
    el("h3", {}, "To revisit"),
    revisit.length ? el("ul", { id: "revisit" }, ...byLesson(revisit)) : el("p", {}, `${nothing} ${counts}`),
    ...changed.map((title) => el("p", { class: "changed" },
      `“${title}” has changed since you took it. Your guesses at its old questions are not graded.`)),
    right.length > 0 && el("details", { id: "right", open: !revisit.length },
      el("summary", {}, `What you got right (${right.length})`),
      el("ul", {}, ...byLesson(right))));
}

/** @param {Graded[]} questions */
function byLesson(questions) {
  return [...new Set(questions.map((q) => q.scene))].map((scene) => {
    const own = questions.filter((q) => q.scene === scene);
    const [{ title, stop }] = own;
    return el("li", {},
      el("a", { href: sceneLink(scene) + (stop ? `&at=${stop}` : "") }, title),
      ...own.map(({ question, answer, mistake }) => el("p", {},
        mistake ? `${question} You expected: ${quoted(mistake)} ` : `${question} `,
        el("span", {}, `The answer: ${quoted(answer)}`))));
  });
}

/** @param {CourseResults} graded */
function onward({ left, further }) {
  /** @type {(href: string, name: string) => HTMLElement} */
  const item = (href, name) => el("li", {}, el("a", { href }, name));
  const entries = [...left, ...further].slice(0, mostLeft);
  const more = left.length - mostLeft;
  return el("section", { id: "go-on" },
    el("h3", {}, "What to do next"),
    el("ul", {},
      ...entries.map((entry) => item(courseLink(entry), entry.challenge ? `Challenge: ${entry.title}` : entry.title)),
      more > 0 && el("li", {}, el("p", {}, `and ${more} more of the course`)),
      item(sceneLink("drill-kudu"), "Find a hidden fault in the Kudu drill"),
      item(sceneLink("kudu-live"), "Break a cluster in the sandbox"),
      item("#log", "Open your own logs")));
}

/** @param {Front} front */
function link({ results, progress }) {
  const status = el("p", { role: "status" });
  const address = el("input", { id: "result-link", readonly: true, onfocus: () => address.select() });
  const name = el("input", { id: "result-name", maxlength: 80, autocomplete: "name" });
  address.value = results.link(progress);
  name.value = results.name;
  name.addEventListener("input", () => {
    results.update(() => (results.name = name.value));
    address.value = results.link(progress);
    setText(status, "");
  });
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(address.value);
      setText(status, "The link is copied.");
    } catch {
      setText(status, "The browser did not allow copying. Select the link, and copy it.");
    }
  };
  return el("section", {},
    el("h3", {}, "For your trainer"),
    el("label", {}, "Your name, if you like", name),
    el("label", {}, "The link, with these results and your solutions", address),
    button("Copy the link", copy, { class: "big" }),
    status);
}
