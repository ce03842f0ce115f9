// Fails if the given scripts use an API that the oldest promised browser lacks, according to MDN's data. It asks
// TypeScript for types, because the usual linters see only globals, and miss a method such as an element's.
// A use that has a fallback is allowed: `a.b?.()`, `a.b?.c` and `a.b ?? c`.

import { createRequire } from "node:module";
import process from "node:process";
import * as ts from "typescript/ast";
import { API, ModuleKind } from "typescript/sync";

/** @import { CompatData, Identifier } from "@mdn/browser-compat-data" */

/** @type {CompatData} */
const compat = createRequire(import.meta.url)("@mdn/browser-compat-data");

const oldestSafari = "16.4"; // docs/install.md promises this version.

/** @type {Record<string, Identifier>} */
const interfaces = { ...compat.javascript.builtins, ...compat.api };
interfaces.Window = { ...interfaces, ...interfaces.Window }; // MDN lists globals such as fetch beside the interfaces.

/** @param {Identifier} feature */
function isLacking(feature) {
  const statements = [feature.__compat?.support.safari ?? []].flat();
  const plain = statements.filter((s) => !s.prefix && !s.alternative_name && !s.flags);
  /** @param {string | false} version */
  const isOldEnough = (version) => version && version.replace("≤", "").localeCompare(oldestSafari, "en", { numeric: true }) <= 0;
  return !plain.some((s) => isOldEnough(s.version_added));
}

/**
 * Returns the features that a name may refer to. If the type of a method's receiver is unknown, those are all methods
 * of that name, unless our own code also declares one.
 * @param {ts.Identifier} name
 * @returns {Identifier[]}
 */
function featuresOf(name) {
  const { parent, text } = name;
  /** @param {string} owner */
  const memberOf = (owner) => [text, `${text}_static`]
    .filter((key) => Object.hasOwn(interfaces[owner] ?? {}, key)).map((key) => interfaces[owner][key]);
  const declarations = checker.getSymbolAtLocation(name)?.declarations.flatMap((handle) => handle.resolve() ?? []) ?? [];
  const isOurs = declarations.some((d) => !program.isSourceFileDefaultLibrary(d.getSourceFile()));
  if (isOurs) return [];
  const isMember = ts.isPropertyAccessExpression(parent) && parent.name === name;
  if (!isMember) return declarations.length > 0 ? memberOf("Window") : [];
  const isCalled = ts.isCallExpression(parent.parent) && parent.parent.expression === parent;
  const owners = declarations.filter((d) => !ts.isIndexSignatureDeclaration(d))
    .map((d) => (ts.isInterfaceDeclaration(d.parent) ? d.parent.name.text : "Window"));
  if (owners.length === 0 && (!isCalled || ownNames.has(text))) return [];
  const exact = [parent.expression.getText(), ...owners.map(inMDN)].flatMap(memberOf);
  return exact.length > 0 ? exact : Object.keys(interfaces).flatMap(memberOf);
}

/**
 * Returns MDN's name for an interface of TypeScript's library.
 * @param {string} name
 */
const inMDN = (name) => name.replace(/^Readonly|Constructor$/, "").replace("IteratorObject", "Iterator");

/** @param {ts.Identifier} name */
function hasFallback({ parent: access }) {
  const use = access.parent;
  if (ts.isBinaryExpression(use)) return use.left === access && use.operatorToken.kind === ts.SyntaxKind.QuestionQuestionToken;
  return ts.isOptionalChain(use) && "questionDotToken" in use && !!use.questionDotToken;
}

/**
 * @param {ts.Node} node
 * @param {ts.Identifier[]} found
 */
function identifiersIn(node, found = []) {
  if (ts.isIdentifier(node)) found.push(node);
  node.forEachChild((child) => void identifiersIn(child, found));
  return found;
}

const files = process.argv.slice(2);
const api = new API();
const program = api.createProgram(files, { allowJs: true, types: [], target: ts.ScriptTarget.ESNext, module: ModuleKind.Preserve });
const { checker } = program.getProject();
const names = files.flatMap((file) => identifiersIn(/** @type {ts.SourceFile} */ (program.getSourceFile(file))));
const ownNames = new Set(names.filter(({ parent }) => ts.isObjectLiteralElement(parent)).map(({ text }) => text));

for (const name of names) {
  const features = featuresOf(name);
  if (features.length === 0 || !features.every(isLacking) || hasFallback(name)) continue;
  const file = name.getSourceFile();
  const { line } = file.getLineAndCharacterOfPosition(name.getStart());
  console.log(`${file.fileName}:${line + 1}: Safari ${oldestSafari} lacks ${name.text}`);
  process.exitCode = 1;
}
api.close();
