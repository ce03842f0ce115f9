// The first script of the page: it defines window.tabletop at once, then loads the simulator and hands over to the app.

import { $, el } from "./lib/dom.js";
import { Example } from "./course/example.js";
import { Front } from "./course/front.js";
import { entryOf } from "./course/list.js";
import { opensTour } from "./course/tour.js";
import { addFonts, load } from "./load.js";
import { applyLayout, applyTheme, chooseTheme, currentTheme, takeThemeOfAddress } from "./lib/look.js";
import { renderLearn, wantsLearn } from "./lib/learning.js";
import { Drops } from "./open/drops.js";
import { exampleNamed } from "./open/examples.js";
import { listenToDeck } from "./present/deck.js";
import { watchIdleness } from "./present/idle.js";
import { cameLate, isBuilt, waitFor } from "./runtime/build.js";
import { fetchExtra } from "./runtime/extra.js";
import { keepForOffline } from "./runtime/program.js";
import { viewedFiles } from "./runtime/viewed.js";
import { offerRetry } from "./start/retry.js";
import { Stills } from "./start/stills.js";

// the scene that the simulator opens if the address names none
const defaultScene = "kudu-3266";
// how long the simulator's download waits for a lesson's pictures, in case their request hangs
const stillsFirstMs = 1500;

let app;
let opened, failed;
const ready = new Promise((resolve, reject) => {
  opened = resolve;
  failed = reject;
});
// told on the page; scripts that wait for ready get their own rejection
ready.catch(() => {});

const waiting = { source: "simulation", screen: "", scene: "", variant: "", seed: 0, settings: {},
  unit: "stop", step: 0, steps: 0, event: 0, events: 0,
  at_us: 0, playing: false, caption: "", branch: "main", branches: [], trace_hash: "", cluster: 0, nodes: [], messages: [], operations: [], findings: [], focus: [],
  frame: { draw_ms_p50: 0, draw_ms_p95: 0 }, error: "" };

window.tabletop = {
  ready,
  state: () => (app ? app.state() : { ...waiting }),
  do: async (x) => {
    await ready;
    return app.perform(x);
  },
};

const isBuilding = () => document.body.classList.contains("building");

document.body.classList.toggle("building", !isBuilt("worker.wasm") || !isBuilt("command"));
applyLayout();
renderLearn(wantsLearn() && document.documentElement.dataset.view === undefined);
watchIdleness();
listenToDeck();
takeThemeOfAddress();
applyTheme();
const hasOwnHeading = $("title").textContent !== ""; // the page was made for its own files
const front = new Front();
const stills = new Stills((stop) => front.keepStill(stop));
const drops = new Drops(() => {
  $("toast").replaceChildren(el("span", { role: "status" }, "Your files will be opened once the page is ready for them."));
  $("toast").hidden = false;
});
const example = new Example();
introduceLink();
addEventListener("hashchange", () => { // the app does this once it runs
  if (app?.started()) return;
  front.cover(front.wanted());
  introduceLink();
  stills.follow();
});
$("sandbox").addEventListener("click", () => {
  $("stage").focus(); // now: by the time the scene is open, the viewer may have moved on to another control
  ready.then(() => app.openScene("kudu-live"), () => {});
});
$("front-theme").addEventListener("click", () => {
  if (app) {
    $("theme").click();
    return;
  }
  chooseTheme(currentTheme() === "light" ? "dark" : "light");
  applyTheme();
});

// introduceLink introduces the lesson in the address while the simulator loads.
function introduceLink() {
  const fields = new URLSearchParams(location.hash.slice(1));
  const place = fields.has("results") ? "Your results" : fields.has("log") && "Your logs";
  const fallback = fields.has("part") ? $("front").querySelector("h1").textContent : defaultScene;
  const name = place || (fields.get("file") ?? fields.get("scene") ?? fallback);
  if (hasOwnHeading) return;
  const card = opensTour(fields) ? undefined : entryOf(name); // The tour has a title and a story of its own.
  const title = opensTour(fields) ? $("to-tour").textContent : card?.querySelector("h3").textContent ?? exampleNamed(name)?.title ?? name;
  $("introduction").querySelector("h2").textContent = $("heading").textContent = title;
  $("introduction").querySelector("p").textContent = card?.dataset.story ?? "";
  $("scene").options[0].text = $("title").textContent = title;
  $("variant").options[0].text = fields.get("variant") ?? "";
  $("caption").textContent = card?.title ?? "";
  if (!front.wanted()) document.title = `Tabletop · ${title}`;
}

async function start() {
  try {
    await Promise.race([stills.follow(), new Promise((resolve) => setTimeout(resolve, stillsFirstMs))]);
    const extra = extraScenes();
    const code = import("./app.js");
    // told below, when the simulator has come
    code.catch(() => {});
    await waitFor("main.wasm", (why, share) => showProgress(share, `${why} It starts by itself.`));
    // After a build the bar stays full: loading from this machine takes only a moment.
    const go = await load(cameLate("main.wasm") ? () => showProgress(1, "Starting…") : showProgress);
    const [{ createApp }] = await Promise.all([code, addFonts(go)]);
    app = createApp(go, front, await extra);
    followBuild();
    const viewed = viewedFiles(showProgress);
    const opensLogs = await viewed.then(app.anyLog, () => false); // the app tells why files could not be fetched
    if (opensLogs) await waitFor("worker.wasm");
    await app.start(() => viewed);
    drops.handTo(app.openDropped);
    performance.mark("interactive");
    opened();
    example.animateWith(go.exampleFrame);
    keepForOffline(document.documentElement.dataset.programs);
  } catch (error) {
    waiting.error = String(error?.message ?? error);
    showFailure(waiting.error);
    failed(error instanceof Error ? error : new Error(waiting.error));
  }
}

// followBuild shows the progress of the parts that come after the simulator, and why one of them has failed.
async function followBuild() {
  const show = (why, share) => showProgress(share, `${why} You need not reload.`);
  try {
    await waitFor("worker.wasm", show);
    await waitFor("command", show);
    if (isBuilding()) showProgress(1, "Starting…");
    document.body.classList.remove("building");
  } catch (error) {
    const words = `${isBuilt("worker.wasm") ? "There are no articles or recorded logs" : "Logs cannot be read"}: ${error.message}`;
    showProgress(0, words);
    $("load").classList.add("failed");
    app?.alert(words);
  }
}

// extraScenes reads the scene files that the server was given; a site without the list has none. Those that may change are
// read by author/drafts.js.
async function extraScenes() {
  if (document.documentElement.dataset.drafts) return [];
  try {
    const list = await (await fetchExtra("extra/scenes.json")).json();
    return await Promise.all(list.map(async ({ name, url }) => ({ name, text: await (await fetchExtra(url)).text() })));
  } catch {
    return [];
  }
}

function showProgress(share, words) {
  if (waiting.error) return; // a download may go on after another one has failed
  $("loading").textContent = words;
  if (share == null) $("progress").removeAttribute("value");
  else $("progress").value = Math.round(100 * share);
}

function showFailure(why) {
  app = undefined;
  $("toast").hidden = true;
  document.body.classList.add("starting");
  $("first").hidden = false;
  $("load").classList.add("failed");
  $("loading").textContent = `The simulator did not start: ${why}`;
  offerRetry();
}

start();
