// Command wasm joins the page's session (internal/session) to the browser: one JavaScript object each way, and a canvas. Nothing
// here sends anything anywhere.
package main
