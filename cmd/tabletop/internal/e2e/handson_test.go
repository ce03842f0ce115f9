//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestHandsOn(t *testing.T) {
	t.Parallel()
	type story struct {
		name, device, address string
		play                  func(person)
	}
	for _, c := range []story{
		{"stale answer", "mouse", "#scene=kudu-3266", staleAnswer},
		{"stale answer", "keyboard", "#scene=kudu-3266", staleAnswer},
		{"dropped vote", "mouse", "#scene=sandbox", droppedVote},
		{"dropped vote", "touch", "#scene=sandbox", droppedVote},
		{"take over", "mouse", "#scene=kudu-3266&at=3", takeOver},
		{"take over", "touch", "#scene=kudu-3266&at=3", takeOver},
		{"wall", "touch", "#scene=sandbox&at=1s", func(p person) { p.cutOffB(); p.stepTo("elected in term 2") }},
		{"command line", "keyboard", "#scene=sandbox&at=1s", commandLine},
		{"two inserts", "mouse", "#scene=cassandra-live&set=paxos:v1,gossip:off", twoInserts},
	} {
		t.Run(c.name+" by "+c.device, func(t *testing.T) {
			oneWalk(t, c.device != "mouse" || c.name == "two inserts")
			t.Parallel()
			width, height := int64(1280), int64(720)
			if c.device == "touch" {
				width, height = 390, 844
			}
			p := person{openTab(t, sharedBrowser(t), sharedServer(t), c.address, width, height), c.device}
			p.ready()
			c.play(p)
			p.shot(c.name + "-" + c.device)
			p.reproduces()
			p.quiet()
		})
	}
}

// Opening the sandbox takes many browser tasks. This test moves the focus before the first of them, as a quick user on
// a slow machine would.
func TestOpeningLeavesTheFocus(t *testing.T) {
	t.Parallel()
	p := person{openTab(t, sharedBrowser(t), sharedServer(t), "#scene=kudu-3266", 1280, 720), "keyboard"}
	p.ready()
	p.holds(`document.querySelector("#sandbox").click(), document.activeElement.id === "stage"`)
	p.until(`tabletop.state().scene === "kudu-live" && !document.querySelector("#stage[aria-busy=true]")`)
	p.run(execute(`document.querySelector("#sandbox").click(); document.querySelector("#step").focus()`))
	p.until(`!document.querySelector("#stage[aria-busy=true]")`)
	p.holds(`document.activeElement.id === "step"`)
	p.quiet()
}

// reproduces saves the scene and runs it on the command line, then reloads the link.
func (p person) reproduces() {
	want, dir := p.state(), p.t.TempDir()
	p.run(downloadTo(dir))
	p.press("#actions")
	p.press(`#menu [data-key="Save as scene"]`)
	var saved []string
	eventually(p.t, "the saved scene", func() bool {
		saved, _ = filepath.Glob(filepath.Join(dir, "*.scene"))
		return len(saved) == 1
	})
	status, stdout, stderr := call(p.t, "run", saved[0])
	require.Equal(p.t, exitOK, status, stdout, stderr)
	assert.Contains(p.t, stdout, want.TraceHash)
	p.run(chromedp.Reload())
	p.ready()
	got := p.state()
	assert.Equal(p.t, []any{want.TraceHash, want.Event, want.Caption, ""}, []any{got.TraceHash, got.Event, got.Caption, got.Error})
}

func (p person) cutOffB() {
	if p.device == "keyboard" {
		p.verb("B", "split")
		return
	}
	x, y := p.nodeOnStage("B")
	if xOfA, _ := p.nodeOnStage("A"); xOfA == x { // The masters are drawn in one column.
		p.stroke([2]float64{x + 40, y - 40}, [2]float64{x + 40, y}, [2]float64{x + 40, y + 40})
	} else {
		p.stroke([2]float64{x - 40, y + 40}, [2]float64{x + 20, y + 40}, [2]float64{x + 80, y + 40})
	}
	p.until(`tabletop.state().caption.includes("B is cut off")`)
}

func (p person) request(verb, master string) string {
	p.verb("client", verb)
	p.pick("#prompt select", master)
	p.press("#prompt .main")
	return p.stepTo("returns")
}

func staleAnswer(p person) {
	p.press("#sandbox")
	p.shows("kudu-live")
	assert.Empty(p.t, p.do(`{type: "open", scene: "sandbox"}`))
	p.until(`document.querySelector("#verdict") !== null`)
	p.stepTo("B is elected in term 1 and serves")
	p.cutOffB()
	leader := p.stepTo("term 2 and serves")[:1]
	assert.Contains(p.t, p.request("create-table", leader), "“OK” from "+leader)
	assert.Equal(p.t, "No wrong answer so far", p.text("#verdict"))
	assert.Contains(p.t, p.request("open-table", "B"), "“NotFound” from B")
	assert.Contains(p.t, p.text("#verdict .bad"), "Not found after creation")
	p.reproduces()
	p.press("#verdict button")
	assert.Contains(p.t, p.text("#pane-inspect .rule"), "B answers from its own memory as leader of term 1")
	p.shot("why")
	p.press("#pane-inspect .steps button")
	assert.Contains(p.t, p.state().Caption, "B is cut off", "a step of the chain seeks to its event")
	p.typeInto("#tab-inspect", kb.ArrowRight+kb.ArrowRight)
	p.pick("#set-read", "r")
	p.until(`tabletop.state().settings.read === "read-index"`)
	assert.Contains(p.t, p.stepTo("“open table-1” returns"), "TimedOut")
	assert.Equal(p.t, "No wrong answer so far", p.text("#verdict"))
}

func droppedVote(p person) {
	p.stepTo("serves")
	p.verb("B", "crash")
	voter := p.stepTo(" votes for ")[:1]
	p.stepTo("is elected in term 2")
	p.press("#back")
	p.press("#tab-inspect")
	p.press(`.flights [aria-label^="vote from ` + voter + `"]`)
	p.until(`document.querySelector(".fields")?.textContent.includes("MsgVoteResp")`)
	p.accessible()
	p.press(`[data-key^="drop-message"]`)
	p.until(`tabletop.state().caption.includes("is lost")`)
	dropped := p.state().AtUs
	p.stepTo("is elected")
	assert.Greater(p.t, p.state().AtUs-dropped, int64(1_000_000), "the election that was about to be won waits for a timeout")
}

func takeOver(p person) {
	lesson := p.state()
	p.verb("A", "crash")
	p.press("#to-lesson")
	p.until(`tabletop.state().branch === "main"`)
	assert.Equal(p.t, lesson.Caption, p.state().Caption)
	p.verb("A", "crash")
	p.stepTo("is elected in term 2 and serves")
	p.press("#play")
	p.until(`tabletop.state().at_us > 6e6`)
	p.press("#stop")
	p.until(`!tabletop.state().playing`)
	after := p.state()
	assert.Equal(p.t, []string{"crashed", "running", "running"},
		[]string{after.process("A"), after.process("B"), after.process("C")})
}

func commandLine(p person) {
	// chromedp.KeyEvent would type the letter despite preventDefault.
	open := send(input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: kb.KeyDown, Key: "c", Text: "c"})
	p.run(open, chromedp.KeyEvent("resu"+kb.Tab))
	p.accessible()
	p.run(chromedp.KeyEvent("B" + kb.Enter))
	assert.Equal(p.t, "B is not paused", p.text("#prompt [role=alert]"))
	p.run(chromedp.KeyEvent(kb.Escape), open, chromedp.KeyEvent("crea"+kb.Tab+"<b>&;+"+kb.Enter))
	p.stepTo("returns")
	assert.Contains(p.t, p.text("#caption"), "“create <b>&;+” returns “OK”")
}

// BenchmarkSandbox acts at the present of 3 masters and 3 tablet servers after 10 simulated minutes under a light workload. The
// targets are 100 ms from an action to its frame, and 300 MB.
//
//	go test -tags e2e ./cmd/tabletop/internal/e2e -run '^$' -bench Sandbox -benchtime 20x
func BenchmarkSandbox(b *testing.B) {
	b.Run("Details", func(b *testing.B) { actInAnOldSandbox(b, "?details") })
	b.Run("Learn", func(b *testing.B) { actInAnOldSandbox(b, "") })
}

func actInAnOldSandbox(b *testing.B, layout string) {
	browser := context.WithValue(startBrowser(b), newcomer{}, true)
	p := openTab(b, browser, sharedServer(b), layout+"#scene=sandbox&set=tablet-servers:3,workload:light&at=0", 1280, 720)
	p.ready()
	for second := 10; second <= 600; second += 10 {
		require.Empty(b, p.do(fmt.Sprintf(`{type: "seek", at_us: %de6}`, second)))
	}
	var frames, scripts []float64
	for b.Loop() {
		var took [2]float64
		p.run(evaluate(fmt.Sprintf(`(async () => {
			await tabletop.do({type: "seek", at_us: tabletop.state().at_us + 1e5});
			await new Promise((done) => setTimeout(done, 300));
			const began = performance.now(), painted = tabletop.do({type: "act", text: "%s A"});
			for (let i = 0; i < 20; i++) await null; // until do() waits for the paint
			const script = performance.now() - began;
			await painted;
			return [performance.now() - began, script];
		})()`, []string{"pause", "resume"}[len(frames)%2]), &took, awaited))
		frames, scripts = append(frames, took[0]), append(scripts, took[1])
	}
	var heap float64
	p.run(evaluate(`tabletopHost.memory.buffer.byteLength`, &heap))
	slices.Sort(frames)
	slices.Sort(scripts)
	b.ReportMetric(frames[len(frames)/2], "frame-p50:ms")
	b.ReportMetric(frames[len(frames)-1], "frame-max:ms")
	b.ReportMetric(scripts[len(scripts)/2], "before-paint-p50:ms")
	b.ReportMetric(heap/1e6, "wasm-memory:MB")
	b.ReportMetric(float64(p.state().Events), "events")
}
