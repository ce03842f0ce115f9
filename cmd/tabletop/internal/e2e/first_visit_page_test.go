//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

type window struct {
	width, height int64
	device        string
}

var laptopWindow, phoneWindow = window{1280, 720, "mouse"}, window{390, 664, "touch"}

func onLaptopAndPhone(t *testing.T, test func(*testing.T, window)) {
	t.Run("laptop", func(t *testing.T) { test(t, laptopWindow) })
	t.Run("phone", func(t *testing.T) { test(t, phoneWindow) })
}

// slowSite serves the bundle below a path prefix, and holds the simulator back until the channel arrives is closed.
type slowSite struct {
	browser    context.Context
	base       string
	arrives    chan struct{}
	down       atomic.Bool // Requests for the simulator fail.
	sentWorker atomic.Bool
}

func newSlowSite(t *testing.T) *slowSite {
	s := &slowSite{browser: context.WithValue(sharedBrowser(t), newcomer{}, true), arrives: make(chan struct{})}
	command(t)
	files := http.StripPrefix("/some/course", http.FileServer(http.Dir(filepath.Join(work, "site"))))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.Path, "worker.wasm") {
			s.sentWorker.Store(true)
		}
		if strings.Contains(r.URL.Path, "main.wasm") {
			select {
			case <-s.arrives:
			case <-r.Context().Done():
			}
			if s.down.Load() {
				panic(http.ErrAbortHandler)
			}
		}
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	s.base = server.URL + "/some/course/"
	return s
}

func (s *slowSite) visit(t *testing.T, address string, size window) person {
	return person{openTab(t, s.browser, s.base, address, size.width, size.height), size.device}
}

// seesStill waits for a caption, with one picture that was drawn without the simulator.
func (p person) seesStill(caption string) {
	p.t.Helper()
	p.sees("#caption", caption)
	p.until(`[...document.querySelectorAll("#still svg")].filter((svg) => svg.getBoundingClientRect().height > 300).length === 1`)
}

func TestStepWorksUntilTheSimulatorTakesOver(t *testing.T) {
	t.Parallel()
	onLaptopAndPhone(t, func(t *testing.T, size window) {
		run := runOf(t, "kudu-3266")
		site, path := newSlowSite(t), run.Path()
		p := site.visit(t, "#scene=kudu-3266", size)
		p.seesStill(run.Scene.Question)
		for _, position := range path {
			p.inSight("#step")
			p.press("#step")
			p.seesStill(run.Stops[position-1].Caption)
		}
		p.holds(`document.querySelector("#step").disabled`)
		p.sees("#still", "More follows")
		p.inSight(`#read-meanwhile[href$="/some/course/lessons/kudu-3266/"]`)
		p.press("#back")
		p.run(chromedp.KeyEvent(kb.ArrowLeft))
		reached := len(path) - 2
		counter := fmt.Sprintf("Stop %d of %d", reached, len(path))
		p.sees("#position", counter)
		p.sees("#still", "Wrong answer")
		assert.False(t, site.sentWorker.Load())

		close(site.arrives)
		p.ready()
		assert.Equal(t, run.Stops[path[reached-1]-1].Caption, p.state().Caption)
		assert.Equal(t, counter, p.text("#position"))
		p.holds(`!document.querySelector("#still").checkVisibility()`)
		p.press("#step")
		p.sees("#caption", run.Stops[path[reached]-1].Caption)
		p.quiet()
	})
}

func TestALinkToAnotherRunGetsNoStills(t *testing.T) {
	t.Parallel()
	p := newSlowSite(t).visit(t, "", laptopWindow)
	const taught = "#scene=create-through-failover&variant=today"
	for _, other := range []string{taught + "&seed=77", taught + "&set=rtt:9ms", taught + "&at=e9", "#scene=create-through-failover"} {
		p.run(execute(fmt.Sprintf("location.hash = %q", taught)))
		p.seesStill("")
		p.run(execute(fmt.Sprintf("location.hash = %q", other)))
		p.until(`!document.querySelector("#still").checkVisibility() && document.querySelector("#step").disabled`)
	}
}

func TestAFailedDownloadKeepsThePicturesAndIsRetried(t *testing.T) {
	t.Parallel()
	site, stops := newSlowSite(t), runOf(t, "keeping-copies").Stops
	site.down.Store(true)
	close(site.arrives)
	p := site.visit(t, "#scene=keeping-copies&at=2", phoneWindow)
	p.sees("#loading", "its download failed")
	p.press("#retry-load")
	p.sees("#loading", "still cannot be reached")
	p.press("#step")
	p.seesStill(stops[2].Caption)
	p.accessible()

	site.down.Store(false)
	p.follow("#retry-load")
	p.ready()
	p.seesStop(3)
}
