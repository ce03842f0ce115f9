// Places the canvas. Ebitengine believes that it owns the page: it appends its canvas to the body, takes the body's size
// for its own, and reloads the page when the graphics context is lost. Here it gets an area of the grid instead: one
// canvas lies behind stage, caption and lanes, which are see-through. Events reach it through the DOM, so that it can
// never trap the keyboard.

import { $, el } from "../lib/dom.js";
import { Aside } from "./aside.js";
import { Frames } from "./frames.js";
import { drawLetter, letterWidth } from "./letters.js";

// Without WebGL the page's own thread paints, and must have time left for the viewer.
const rasterIntervalMs = 100;

// prepareStage must run before Go does. It returns what Go may call.
export function prepareStage() {
  const picture = el("div", { id: "picture", class: "picture" });
  $("stage").before(picture);
  const twin = el("p", { id: "lanes-twin", class: "sr" });
  $("transport").after(el("section", { id: "lanes", class: "lanes", role: "img", "aria-label": "Lanes",
     "aria-describedby": "lanes-twin" }), twin);
  const card = graphicsCard();
  const aside = /swiftshader|llvmpipe|softpipe|software|basic render/i.test(card) ? new Aside(painter(picture)) : undefined;
  borrowBody(picture, aside);
  watchPixelRatio();
  const webgl = card !== undefined;
  const frames = new Frames({ picture, aside, intervalMs: webgl ? 0 : rasterIntervalMs });
  return { onFailure() {}, paint: painter(picture), frames, letterWidth, drawLetter, webgl,
    reduced: matchMedia("(prefers-reduced-motion: reduce)").matches };
}

// startWithFrames calls start, in which Ebitengine takes the browser's functions that would have it draw. It gets others,
// so that it draws only when frames says so.
export function startWithFrames({ frames, webgl }, start) {
  const { requestAnimationFrame, addEventListener, ResizeObserver } = globalThis;
  globalThis.requestAnimationFrame = (draw) => (frames.drawFrame = draw);
  globalThis.addEventListener = (type, call, options) => {
    if (type !== "resize") addEventListener(type, call, options);
    else if (webgl) frames.resizeCanvas = call;
  };
  globalThis.ResizeObserver = undefined;
  try {
    return start();
  } finally {
    Object.assign(globalThis, { requestAnimationFrame, addEventListener, ResizeObserver });
  }
}

function borrowBody(picture, aside) {
  const body = document.body;
  const size = (name) => () => Math.max(1, Math.round(picture[name] * (window.devicePixelRatio || 1)));
  Object.defineProperty(body, "clientWidth", { configurable: true, get: size("clientWidth") });
  Object.defineProperty(body, "clientHeight", { configurable: true, get: size("clientHeight") });
  const append = body.appendChild;
  body.appendChild = function (child) {
    if (!(child instanceof HTMLCanvasElement)) return append.call(this, child);
    body.appendChild = append;
    picture.append(child);
    tame(child, aside);
    return child;
  };
}

// painter shows pictures that the processor made.
function painter(picture) {
  let canvas;
  return (pixels, width, height) => {
    if (!canvas) {
      canvas = document.createElement("canvas");
      canvas.setAttribute("aria-hidden", "true");
      picture.append(canvas);
    }
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
    canvas.getContext("2d").putImageData(new ImageData(pixels, width, height), 0, 0);
  };
}

// tame takes from the canvas what belongs to the page: focus, keys and the reload on a lost context. Its edges are smooth
// before they reach it: four samples for each pixel would only make a machine without a graphics card slow.
function tame(canvas, aside) {
  canvas.setAttribute("aria-hidden", "true");
  const context = canvas.getContext;
  canvas.getContext = (kind, options) => {
    const gl = context.call(canvas, kind, { ...options, antialias: false });
    if (!gl || gl === canvas.gl) return gl;
    canvas.gl = gl;
    // Ebitengine asks before it deletes one, and the answer waits for all that is being painted
    gl.isBuffer = () => !gl.isContextLost();
    aside?.take(gl);
    return gl;
  };
  const set = canvas.setAttribute;
  canvas.setAttribute = function (name, value) {
    set.call(this, name, name === "tabindex" ? "-1" : value);
  };
  canvas.addEventListener("webglcontextlost", (event) => {
    event.preventDefault();
    event.stopImmediatePropagation();
    aside?.clear();
    $("stage").dispatchEvent(new CustomEvent("stagelost"));
  }, true);
}

// watchPixelRatio tells the stage of a zoom: browsers do not always send resize for one.
function watchPixelRatio() {
  let ratio = window.devicePixelRatio;
  const look = () => {
    if (window.devicePixelRatio === ratio) return;
    ratio = window.devicePixelRatio;
    window.dispatchEvent(new Event("resize"));
  };
  setInterval(look, 1000);
}

// graphicsCard names what paints with WebGL, if anything does.
function graphicsCard() {
  try {
    const gl = document.createElement("canvas").getContext("webgl2");
    return gl.getParameter(gl.getExtension("WEBGL_debug_renderer_info")?.UNMASKED_RENDERER_WEBGL ?? gl.RENDERER);
  } catch {
    return undefined;
  }
}
