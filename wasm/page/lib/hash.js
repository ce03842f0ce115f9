// A place in a run as the fragment of an address: #scene=ID&variant=V&seed=N&set=k:v,…&at=STOP.

// readHash returns what to open, where to go in it, and what cannot be read.
export function readHash(hash) {
  const problems = [];
  const reading = (read, text) => {
    try {
      return read(text);
    } catch (error) {
      problems.push(error.message);
      return undefined;
    }
  };
  const fields = new URLSearchParams(hash.replace(/^#/, ""));
  const open = {};
  for (const name of ["scene", "variant", "beside", "seed", "file", "from", "until", "show"]) if (fields.get(name)) open[name] = fields.get(name);
  if (fields.get("set")) {
    open.settings = Object.fromEntries(fields.get("set").split(",").filter(Boolean).map((pair) => {
      const colon = pair.indexOf(":");
      return colon < 0 ? [pair, ""] : [pair.slice(0, colon), pair.slice(colon + 1)];
    }));
  }
  if (fields.get("acts")) open.acts = reading((acts) => acts.split(";").map(readAct), fields.get("acts"));
  if (fields.has("do")) open.do = fields.getAll("do");
  const at = fields.get("at");
  return { open, seek: readTrial(fields) ?? (at ? reading(readPlace, at) : undefined), problems };
}

// readTrial returns the intent that shows a knob or a cure, if the address names one.
function readTrial(fields) {
  const seed = fields.get("run") || undefined;
  if (fields.has("knob")) return { type: "knob", value: fields.get("knob"), seed };
  return fields.get("cure") ? { type: "cure", variant: fields.get("cure"), seed } : undefined;
}

function readAct(text) {
  const [, after, command] = text.match(/^(-?\d+):(.*)$/) ?? [];
  if (!command) throw new Error(`acts=${text}: a number, a colon and a command are expected`);
  return { after: Number(after), text: command };
}

function readPlace(at) {
  if (/^\d+$/.test(at)) return { step: Number(at) };
  if (/^e\d+$/.test(at)) return { event: Number(at.slice(1)) };
  if (/^\d+(\.\d+)?s$/.test(at)) return { at_us: Math.round(Number(at.slice(0, -1)) * 1e6) };
  throw new Error(`at=${at}: a stop number, e and an event number, or seconds such as 12.345s are expected`);
}

// writeHash names the exact state shown.
export function writeHash(state, lesson) {
  if (state.leaving) return join(trialFields(state));
  const fields = state.trace ? [] : [["scene", state.scene], ["variant", state.variant]];
  if (state.trace && lesson.recorded && lesson.variants.length > 1) fields.push(["variant", state.variant]); // a cluster
  if (!state.trace && !lesson.recorded) fields.push(["seed", state.seed_text]);
  if (state.beside) fields.push(["beside", state.beside.variant]);
  if (state.file) fields.push(["file", state.file]);
  const changed = state.trace ? [] : lesson.settings.filter((s) => s.value !== s.default).map((s) => `${s.key}:${s.value}`);
  if (changed.length) fields.push(["set", changed.join(",")]);
  if (lesson.acts.length) fields.push(["acts", lesson.acts.map((a) => `${a.after}:${a.text}`).join(";")]);
  if (state.live?.from) fields.push(["from", state.live.from]);
  if (state.live) fields.push(...lesson.do.map((action) => ["do", action]), ["until", state.live.until]);
  if (state.show) fields.push(["show", state.show]);
  fields.push(["at", place(state, lesson)]);
  return join(fields);
}

// trialFields names the lesson's own run, so that Back finds it after a reload, and then the knob's value or the cure.
function trialFields({ scene, file, variant, seed, leaving, knob, cure }) {
  return [["scene", scene], ["variant", leaving.variant], ["seed", leaving.seed], ["file", file], ["set", leaving.changed.join(",")],
    knob ? ["knob", knob.value] : ["cure", variant], ["run", (knob ?? cure).chosen && seed]].filter(([, value]) => value);
}

const join = (fields) => "#" + fields.map(([k, v]) => `${k}=${encode(v)}`).join("&");

function encode(value) {
  return encodeURIComponent(value).replace(/%2C/g, ",").replace(/%3A/g, ":").replace(/%3B/g, ";").replace(/%40/g, "@");
}

function place(state, lesson) {
  if (!state.event && !state.at_us) return "0";
  const stop = !state.live && lesson.stops[state.step - 1];
  if (stop && stop.event === state.event && stop.at_us === state.at_us) return String(state.step);
  if (state.event_at_us === state.at_us) return `e${state.event}`;
  return `${(state.at_us / 1e6).toFixed(6)}s`;
}
