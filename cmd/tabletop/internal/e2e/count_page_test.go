//go:build e2e

package e2e

import (
	"context"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// threeCores is a script that pretends the machine has three cores, and counts the workers that the page starts and ends.
const threeCores = `
	Object.defineProperty(navigator, "hardwareConcurrency", {value: 3});
	globalThis.started = globalThis.ended = 0;
	globalThis.Worker = class extends Worker {
		constructor(...args) {
			super(...args);
			started++;
		}
		terminate() {
			super.terminate();
			ended++;
		}
	};`

func TestACountUsesEveryCore(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=kudu-server-dies", 1280, 720)
	p.run(beforeEachPage(threeCores), chromedp.Reload())
	p.ready()
	require.Empty(t, p.do(`{type: "knob"}`))
	p.until(`started === 3`)
	p.quiet()
}

func TestIdleWorkersEndAndStartAgain(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=keeping-copies&cure=ask-majority&step=outcomes", 1280, 720)
	const shortIdleTime = `{
		const set = setTimeout;
		globalThis.setTimeout = (call, ms, ...rest) => set(call, ms === 10000 ? 200 : ms, ...rest);
	}`
	p.run(beforeEachPage(threeCores+shortIdleTime), chromedp.Reload())
	p.ready()
	p.seesCount("changed")
	p.until(`started > 0 && ended === started && (globalThis.before = started) > 0`)
	require.Empty(t, p.do(`{type: "open", scene: "kudu-server-dies"}`))
	require.Empty(t, p.do(`{type: "knob"}`))
	p.until(`started > before`)
	p.quiet()
}

// fatalError has the worker's program exit in its first job, as Go does when it runs out of memory.
const fatalError = `
	const run = Go.prototype.run;
	Go.prototype.run = function (instance) {
		const ended = run.call(this, instance);
		this._resume = () => this.importObject.gojs["runtime.wasmExit"](0);
		return ended;
	};`

func TestThePageSaysThatAWorkerHasDiedAndCountsOn(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	browser := context.WithValue(sharedBrowser(t), newcomer{}, true)
	dir := filepath.Join(work, "site")
	worker := pageFolder(t, dir) + "/worker.js"
	script := readText(t, filepath.Join(dir, worker)) + "{" + fatalError + "}"
	site := http.NewServeMux()
	site.Handle("/", http.FileServer(http.Dir(dir)))
	site.HandleFunc("/"+worker, func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "worker.js", time.Time{}, strings.NewReader(script))
	})
	server := httptest.NewServer(site)
	t.Cleanup(server.Close)

	p := person{openTab(t, browser, server.URL+"/", "#scene=keeping-copies&cure=ask-majority&step=outcomes", 1280, 720), "mouse"}
	p.ready()
	p.sees("#alert", "the worker crashed")
	p.seesCount("changed")
}
