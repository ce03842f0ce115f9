// Reads the output of a plain `go test -json`, and prints it as go test would. It also writes a file with the arguments
// for go test that choose the tests which do more at the level full, one on each line.
//
//   go test -json ./... | node .ci/shortened.js FILE

import { writeFileSync } from "node:fs";
import process from "node:process";
import { createInterface } from "node:readline";

// testsize.IsShort logs this.
const mark = "this test does more with TABLETOP_TESTS=full";

/** @type {Map<string, Map<string, string>>} The output of the tests that have not passed, by package and test. */
const unpassed = new Map();
const packages = new Set(), tests = new Set();

for await (const line of createInterface({ input: process.stdin })) {
  const { Action: action, Package: inPackage, Test: test, Output: text = "" } = JSON.parse(line);
  const outputs = unpassed.getOrInsert(inPackage, new Map());
  if (!test) {
    // A test that panics or times out has no result of its own, so all output waits for that of its package.
    if (action === "fail") process.stdout.write([...outputs.values()].join(""));
    if (text !== "PASS\n") process.stdout.write(text);
  } else if (text.includes(mark)) {
    packages.add(inPackage);
    tests.add(test.split("/")[0]);
  } else if (action === "pass" || action === "skip") {
    outputs.delete(test);
  } else if (!text.startsWith("=== ")) {
    outputs.set(test, (outputs.get(test) ?? "") + text);
  }
}

if (tests.size === 0) throw new Error(`no test has logged "${mark}"`);
writeFileSync(process.argv[2], [`-run=^(${[...tests].sort().join("|")})$`, ...packages, ""].join("\n"));
