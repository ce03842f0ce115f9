//go:build js && wasm

package thread

import (
	"fmt"
	"runtime/debug"
	"syscall/js"

	"tabletop/internal/workerproto"
)

// Call is one request of the page.
type Call struct {
	Request  string   // JSON
	Files    js.Value // an array of {name, blob}
	Progress func(done, all int64)
	SendPart func(json string) // sends a part of the answer in advance
}

// Handler returns the answer to a call as JSON, and a trace as NDJSON if it has made one.
type Handler func(Call) (answer string, ndjson []byte)

// IsWorker reports whether the program runs in a worker, and not in the page.
func IsWorker() bool { return js.Global().Get("attachDesk").Truthy() }

// Serve answers the page's requests. It never returns.
func Serve(handle Handler) {
	js.Global().Call("attachDesk", js.FuncOf(func(_ js.Value, args []js.Value) any {
		text, ndjson := handle.guarded(Call{
			Request:  args[0].String(),
			Files:    args[1],
			Progress: func(done, all int64) { args[2].Invoke(float64(done), float64(all)) },
			SendPart: func(part string) { args[3].Invoke(part) },
		})
		trace := js.Global().Get("Uint8Array").New(len(ndjson))
		js.CopyBytesToJS(trace, ndjson)
		return map[string]any{"text": text, "trace": trace}
	}))
	select {}
}

// guarded turns a panic into an error for the page.
func (handle Handler) guarded(c Call) (answer string, ndjson []byte) {
	defer func() {
		if r := recover(); r != nil {
			answer, ndjson = workerproto.Failed(fmt.Errorf("the worker failed: %v", r)), nil
			js.Global().Get("console").Call("error", string(debug.Stack()))
		}
	}()
	return handle(c)
}
