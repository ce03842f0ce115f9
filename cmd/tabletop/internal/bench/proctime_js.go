package bench

import (
	"syscall/js"
	"time"
)

// processorTime returns how long processors have worked for node: what else runs on the machine does not count. A browser
// does not tell, and the time of day has to do.
func processorTime() time.Duration {
	process := js.Global().Get("process")
	if process.Get("cpuUsage").IsUndefined() {
		return time.Duration(time.Now().UnixNano())
	}
	used := process.Call("cpuUsage")
	return time.Duration(used.Get("user").Int()+used.Get("system").Int()) * time.Microsecond
}
