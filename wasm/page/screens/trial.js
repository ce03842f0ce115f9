// What is said on the screens of a knob and of a cure. A room is told what happens, and not what to do.

import { variantName } from "../lib/format.js";
import { currentLayout } from "../lib/look.js";
import { barWords } from "../race/curve.js";
import { sideCount } from "../trial/cure.js";
import { variantOf } from "./changes.js";

/** @import { Side } from "../protocol.js" */
/** @import { Row } from "./table.js" */

/** @type {Row} */
export const knob = {
  title: "The knob",

  words({ state: { knob } }) {
    if (!knob) return undefined;
    const { sentence, caption } = knob;
    if (currentLayout() || !caption) return { caption: sentence, note: [] };
    const counted = knob.bars.some((bar) => bar.value === knob.value && bar.runs === knob.of);
    const which = knob.chosen ? "Another run" : counted ? "A typical run" : "One run";
    return { caption, note: [`${which}: ${sentence} ${knob.other_roles ?? ""}`] };
  },

  notes({ state: { knob } }) {
    const bar = knob?.bars.find(({ value }) => value === knob.value);
    if (!knob || !bar) return undefined;
    return { title: knob.sentence, notes: [
      `${knob.label} ${bar.label}. ${knob.bad_name}: ${barWords(bar)}.`,
      knob.conditions,
      "The curve is the share of bad runs at each value. The picture shows a typical run.",
    ] };
  },

  announce: (_context, { value }) => ({ title: `The knob, at ${value}`, notes: [] }),
};

/** @param {Side} side */
const counted = (side) => `${side.title}. ${sideCount(side)}.`;

/** @type {Row} */
export const cure = {
  words({ state, view: { coming }, rehearsal }) {
    if (!state.cure) return undefined;
    const { original, changed, shown, sentence, parting, price, assumes, arranged, other_roles } = state.cure;
    const conditions = [arranged && `Arranged: ${arranged}`, other_roles].filter(Boolean).join(" ");
    if (state.moving) {
      const both = `Two runs: “${original.title}” and “${changed.title}”.`;
      const one = `The run “${shown === "original" ? original.title : changed.title}”.`;
      return { caption: shown === "both" ? both : one, note: [], watch: true };
    }
    const next = `Next: a run with “${changed.title}”.`;
    if (shown === "original") return { caption: original.sentence, below: currentLayout() ? conditions : undefined, note: [conditions, next] };
    const verdict = rehearsal.verdict(state);
    if (verdict) return { caption: verdict, note: [`${sentence} ${price}`] };
    const ahead = coming?.screen === "cure" ? "Step shows another change." : "";
    const note = [price, conditions || (!changed.race && parting), ahead].filter(Boolean).join(" ");
    const forRoom = [assumes, conditions].filter(Boolean).join(" ");
    return { caption: sentence, below: currentLayout() ? forRoom : undefined, note: [note] };
  },

  notes({ state: { cure, variant }, lesson }) {
    if (!cure) return undefined;
    return { title: cure.sentence, notes: [
      `The change: ${variantOf(lesson, variant).text}`,
      `Without it: ${cure.original.sentence}`,
      `${cure.price} ${cure.parting}`.trim(),
      counted(cure.original),
      counted(cure.changed),
    ] };
  },

  announce({ lesson, view }, coming) {
    const inTalk = view.talk?.cures?.find(({ variant }) => variant === coming.variant);
    const variant = lesson.variants.find((v) => v.id === coming.variant);
    return { title: `A change: ${inTalk?.text ?? variantName(variant ?? { id: coming.variant })}`, notes: [variant?.text ?? ""] };
  },
};
