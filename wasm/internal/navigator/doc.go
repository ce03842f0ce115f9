// Package navigator is the page's logic, without any browser code. It holds the screen.Screen that is shown and the
// learner's answers, receives every intent, and hands those that concern the run to a session.Session.
//
// # The page around the navigator
//
// wasm/page/app.js wires the parts. A part gets its collaborators in its constructor, sends intents with act, and is
// handed states in render if it is listed in renderer.parts. Scripts are bundled into boot.js, a part that it loads
// later, and worker.js, so import.meta.url is one of these.
//
// Attributes such as data-screen are only for style sheets.
//
//   - An intent is checked against the types of protocol.Intent, and one that fails changes nothing.
//   - Counts run in a worker for each core, eight at most. A knob's runs end at their verdict. If a worker dies, the
//     page says so and counts by itself.
//   - Ebitengine's canvas lies behind the page, and input goes through the DOM, so that the canvas cannot trap the
//     keyboard. Nothing is drawn while nothing moves. Where WebGL is emulated, the frames of a motion are drawn off
//     screen, or the browser would wait for each. It does wait for the frame that belongs to a new caption.
//   - The front page is plain links over an open lesson, so that window.tabletop works at any address.
//   - Offline, runtime/program.js caches the two Go programs and the recorded logs (recordings.zip) by their hash, and
//     the service worker all else. tabletop.html answers the page's fetches from itself, and its policy allows no
//     request.
//
// # What the page keeps in localStorage
//
//   - tabletop-layout has the choice of layout, as {"version":1,"details":true}.
//   - tabletop-finds has the last ten finds of a search, in version 1; see wasm/page/explore/kept.js.
package navigator
