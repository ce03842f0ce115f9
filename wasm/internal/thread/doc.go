// Package thread connects a Go program in a web worker to wasm/page/worker.js, which passes it the page's requests.
package thread
