import assert from "node:assert/strict";
import { test } from "node:test";
import { watchPresses } from "./press.js";

function control(textContent, x = 0) {
  const self = { textContent, x, closest: () => self };
  return self;
}

// Clicks on each target in turn, as one series of quick clicks, and returns which of the clicks arrive.
function clickQuickly(...targets) {
  const listeners = [];
  watchPresses({ addEventListener: (type, listener) => type === "click" && listeners.push(listener) });
  return targets.map((target, i) => {
    let arrives = true;
    const event = { target, detail: i + 1, clientX: target.x, clientY: 0, preventDefault() {},
      stopImmediatePropagation: () => (arrives = false) };
    for (const listener of listeners) listener(event);
    return arrives;
  });
}

test("a double click does not press a button that its first click has brought up", () => {
  const other = control("Try the other order"), picture = { x: 0, closest: () => null };
  assert.deepEqual(clickQuickly(control("The news"), other, other), [true, false, true]);
  assert.deepEqual(clickQuickly(picture, other), [true, false]);
});

test("quick clicks on one button all count, even if it is drawn anew", () => {
  assert.deepEqual(clickQuickly(control("Step"), control("Step"), control("Step")), [true, true, true]);
});

test("a quick tap on a button beside the first counts", () => {
  assert.deepEqual(clickQuickly(control("Step"), control("Back", 60)), [true, true]);
});
