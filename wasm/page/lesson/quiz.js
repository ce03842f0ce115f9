// The quiz: what a scene asks at a stop, and what the run then decides. It never holds anybody up, and keeps no score.

import { el, fill, paragraphs, unbroken } from "../lib/dom.js";
import { withNames } from "../learn/names.js";
import { learning } from "../lib/learning.js";
import { currentLayout } from "../lib/look.js";
import { showsRun } from "../screens/table.js";

export class Quiz {
  constructor({ act, toast, pane }) {
    this.onAnswer = (..._seen) => {}; // is told the state, the lesson, the question and the guess when an answer is shown
    this.act = act;
    this.toast = toast;
    this.pane = pane;
    this.box = el("div", { class: "quiz", "aria-live": "polite" });
    // the stops whose question was shown open: a guess that only a link has brought is not this learner's
    this.posed = new Set();
    // the stops whose answer was shown
    this.told = new Set();
  }

  render(state, lesson, view) {
    if (!showsRun(state)) return; // an answer behind a card is not seen
    if (learning() && state.moving && !state.live) return; // Learn asks and answers when the picture is at rest
    if (lesson.version !== this.version) {
      this.posed.clear();
      this.told.clear();
    }
    this.version = lesson.version;
    this.guesses = view.guesses;
    this.hasTask = !!state.turn;
    this.set = (text) => (learning() ? withNames(text, state, lesson.names) : unbroken(text));
    this.path = view.learn ? view.path : [];
    // Learn tells no answer to a question that it has not asked.
    const isAsked = ({ position: stop }) => !view.learn || stop in view.guesses ||
      (!lesson.stops[stop - 1].decides && (stop === state.position || view.path.includes(stop)));
    const isCurrent = (q) => q.position <= state.position && state.position <= Math.max(q.position, this.answerStop(q, lesson));
    const answerIsLeftOut = (q) =>
      q.position !== view.prompt?.stop && this.path.includes(q.position) && this.answerStop(q, lesson) > this.path.at(-1);
    const raceTakesRoom = view.learn && (view.race || (view.decision?.race && view.decision.open));
    const questions = state.questions.map((q) => ({ ...q, position: 1 + lesson.stops.findIndex((s) => s.question === q.id) }));
    const isShown = (q) => isCurrent(q) && isAsked(q) && !answerIsLeftOut(q) && !view.unasked.includes(q.position);
    const asked = lesson.trace || raceTakesRoom ? [] : questions.filter(isShown);
    // which counts from 0, as traces do
    const decided = (q) => state.event > q.event;
    const shown = JSON.stringify([lesson.version, learning(), state.position, asked.map((q) => [q.position, decided(q)])]);
    if (shown === this.shown) return this.markGuesses(asked);
    this.shown = shown;
    for (const q of asked) this.announce(q, decided(q), state.position_in_sight);
    for (const q of asked) {
      if (decided(q)) this.onAnswer(state, lesson, q, this.posed.has(q.position) ? this.guesses[q.position] : undefined);
      else this.posed.add(q.position);
    }
    const held = this.box.contains(document.activeElement);
    const contentOf = (q) => {
      if (decided(q)) return this.answer(q, lesson);
      return q.position < state.position ? this.waiting(q, lesson, state.position) : this.question(q);
    };
    fill(this.box, ...asked.flatMap(contentOf));
    if (held && !this.box.contains(document.activeElement)) (learning() ? document.getElementById("stage") : this.pane).focus();
  }

  // markGuesses shows those that a script has made.
  markGuesses(asked) {
    for (const { position: stop } of asked) {
      const input = this.box.querySelector(`[data-key="ask-${stop}-${this.guesses[stop]}"]`);
      if (input) input.checked = true;
      for (const answer of this.box.querySelectorAll(`.answer[data-key^="ask-${stop}-"]`)) {
        answer.setAttribute("aria-pressed", answer === input);
      }
    }
  }

  // announce tells a room, which sees no side panel but while it is asked, what the answer was.
  announce(q, decided, step) {
    const news = decided && !this.told.has(q.position) && q.answer !== null;
    if (!decided && this.told.has(q.position)) this.toast.hide(); // it is asked again
    this.told[decided ? "add" : "delete"](q.position);
    const { version } = this;
    if (news && currentLayout() === "present" && !learning()) {
      const sentences = `${q.text} ${q.options[q.answer].text} ${verdict(q, this.guesses[q.position])}`;
      this.toast.sayWhile((state) => state.version === version && state.position <= step, sentences);
    }
  }

  // reveal brings what is asked into view, where the lesson's text leaves it no room. A page that scrolls stays where it is,
  // and so does a pane that is too low for both, as on a phone: the note is read first.
  reveal() {
    if (!this.box.firstChild || (this.pane.clientHeight < 280 && !currentLayout())) return;
    const { scrollX, scrollY } = window;
    this.box.scrollIntoView({ block: "nearest" });
    scrollTo(scrollX, scrollY);
  }

  // question offers the options, as a group of radio buttons. Enter goes on; up and down choose.
  question(q) {
    const id = `ask-${q.position}`;
    if (learning()) return this.questionWithButtons(q, id);
    return [
      el("p", { class: "lead", id }, el("span", { class: "k" }, "What do you expect?"), ...this.set(q.text)),
      el("fieldset", { role: "radiogroup", "aria-labelledby": id, "aria-live": "off", onkeydown: (e) => this.enter(e) },
        ...q.options.map((o, i) => el("label", {},
          el("input", { type: "radio", name: id, value: i, "data-key": `${id}-${i}`, checked: this.guesses[q.position] === i,
            onchange: () => this.act({ type: "guess", id: q.id, option: i }) }),
          el("span", {}, ...this.set(o.text))))),
    ];
  }

  // questionWithButtons is the question of the Learn layout. An answer plays on, unless that would skip a task.
  questionWithButtons(q, id) {
    const choose = (option) => {
      this.act({ type: "guess", id: q.id, option });
      if (!this.hasTask) this.act({ type: "next" });
    };
    return [
      el("p", { class: "lead", id }, ...this.set(q.text), " ", !this.hasTask && this.skipLink()),
      el("fieldset", { "aria-label": q.text, "aria-live": "off" },
        ...q.options.map((o, i) => el("button", { type: "button", class: "answer", "data-key": `${id}-${i}`,
          "aria-pressed": String(this.guesses[q.position] === i), onclick: () => choose(i) }, ...this.set(o.text)))),
    ];
  }

  // skipLink goes on without an answer or a move.
  skipLink() {
    return el("button", { type: "button", class: "link skips", onclick: () => this.act({ type: "next" }) }, "Skip");
  }

  enter(event) {
    if (event.key !== "Enter") return;
    event.preventDefault();
    this.act({ type: "next" });
  }

  // waiting keeps a guess as it is: what the next stops tell may hint at the answer.
  waiting(q, lesson, step) {
    if (learning() && !(q.position in this.guesses)) return [];
    const stop = this.answerStop(q, lesson), ahead = this.path.filter((n) => step < n && n <= stop).length;
    const { number } = lesson.stops[stop - 1];
    const when = !learning() ? (number ? `at stop ${number}` : "at an extra stop") : ahead > 1 ? `in ${ahead} steps` : "with the next step";
    return [el("p", { class: "lead" }, el("span", { class: "k" }, ...this.set(q.text)), `The answer comes ${when}.`),
      this.expected(q)];
  }

  // expected repeats a guess.
  expected(q) {
    const guess = this.guesses[q.position];
    return guess !== undefined && el("p", { class: "muted" }, "You expected: ", ...this.set(q.options[guess].text));
  }

  // answer tells what the run has done, beside what the viewer expected; why, it tells who asks or has guessed wrong.
  answer(q, lesson) {
    const guess = this.guesses[q.position], missed = learning() && q.answer !== null && guess !== undefined && guess !== q.answer;
    const came = missed ? `✗ You expected: ${q.options[guess].text}` : verdict(q, guess);
    return [el("details", { open: missed, class: missed && "missed" },
      el("summary", { class: "lead" }, el("span", { class: "k" }, ...this.set(q.text)),
        q.answer !== null && el("span", {}, missed && "Answer: ", ...this.set(q.options[q.answer].text)),
        ...(came ? [" ", el("strong", { class: q.answer !== null && (guess === q.answer ? "good" : "bad") }, came)] : [])),
      guess !== q.answer && !missed && this.expected(q),
      q.answer === null && el("p", { class: "muted" }, "None of the answers came true, or more than one did."),
      ...paragraphs(q.because))];
  }

  // answerStop is the stop at which the answer is told, the last one if it is known only later.
  answerStop(q, lesson) {
    const known = lesson.stops.findIndex((s) => s.event > q.event) + 1 || lesson.stops.length;
    return (this.path.includes(q.position) && this.path.find((n) => n >= known)) || known;
  }
}

// verdict is what came of a guess.
const verdict = (q, guess) => (q.answer === null ? "This run does not settle it." : guess === undefined ? "" : guess === q.answer ? "✓ As you expected." : "✗ Not what you expected.");
