import assert from "node:assert/strict";
import { test } from "node:test";
import { mended } from "./mend.js";

test("a link loses what a mail has added, and keeps its own punctuation", () => {
  for (const [pasted, want] of [
    ["#kudu-3266", "#scene=kudu-3266"],
    ["#course", "#course"],
    ["#scene%3Da%26at%3D3", "#scene=a&at=3"],
    ["#Scene=a&amp;AT=3).", "#scene=a&at=3"],
    ["#scene=v1.", "#scene=v1."],
    ["#scene=a&file=logs%20(2)", "#scene=a&file=logs%20(2)"],
    ["#scene=a&do=1s%20heal).", "#scene=a&do=1s%20heal"],
  ]) assert.equal(mended(pasted, (id) => id === "v1."), want, pasted);
});
