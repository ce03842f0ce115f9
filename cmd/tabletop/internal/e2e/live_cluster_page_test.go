//go:build e2e

package e2e

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// speaker operates the Kudu sandbox by one of four input methods, and counts each choice of a node, a menu item or a
// button.
type speaker struct {
	room, hands person
	way         string
	actions     int
}

func newSpeaker(t *testing.T, way string) *speaker {
	width, height := int64(1280), int64(720)
	if way == "phone" {
		width, height = 390, 844
	}
	s := &speaker{room: learner(t, "", width, height), way: way}
	s.room.press(`nav a[href="#scene=kudu-live"]`)
	s.room.until(`tabletop.state().playing`)
	s.hands = s.room
	switch way {
	case "keyboard":
		s.hands.device = "keyboard"
	case "presenter":
		s.room.run(chromedp.KeyEvent("s"))
		s.hands, _ = presenterOf(s.room, "")
	}
	return s
}

func (s *speaker) choose(node, verb string) {
	s.actions += 2
	switch s.way {
	case "presenter":
		s.hands.press(fmt.Sprintf("[data-node=%q]", node))
		s.hands.press(fmt.Sprintf("[data-verb=%q]", verb))
	case "keyboard":
		number := 1 + slices.Index([]string{"M1", "M2", "M3", "ts-1", "ts-2"}, node)
		s.hands.run(chromedp.KeyEvent(strconv.Itoa(number)))
		key, hasKey := map[string]string{"pause": "p", "crash": "x", "restart": "x"}[verb]
		if hasKey {
			s.hands.run(chromedp.KeyEvent(key))
			return
		}
		s.actions++
		s.hands.run(chromedp.KeyEvent(kb.Enter))
		s.hands.press(fmt.Sprintf("#menu [data-verb=%q]", verb))
	default:
		s.hands.verb(node, verb)
	}
}

func (s *speaker) press(name string) {
	s.actions++
	s.hands.press(fmt.Sprintf("[data-key=%q]", name))
}

// finish checks the number of actions, and returns to the opening screen.
func (s *speaker) finish(task string, mostActions int) {
	require.LessOrEqual(s.room.t, s.actions, mostActions, task)
	s.room.shot("live " + s.way + " " + task)
	s.actions = 0
	require.Empty(s.room.t, s.room.do(`{type: "open", scene: "kudu-live"}`))
	require.Empty(s.room.t, s.room.do(`{type: "play"}`))
}

func TestASpeakerShowsThreeThingsInAFewActions(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	for _, way := range []string{"mouse", "keyboard", "phone", "presenter"} {
		t.Run(way, func(t *testing.T) {
			oneWalk(t, way == "presenter")
			s := newSpeaker(t, way)
			room := s.room

			s.choose("M1", "pause")
			room.sees("#text", "is elected")
			s.press("Create a table")
			s.choose("M1", "ask-master")
			room.sees("#caption.bad", "there is no table-1")
			room.sees("#timeline-text", "your reads: a wrong answer")
			s.hands.shot("live controls " + way)
			s.finish("stale answer", 6)

			s.choose("M2", "crash")
			s.choose("M2", "restart")
			room.sees("#text", "M2 has rebuilt its memory")
			s.finish("rebuilt memory", 4)

			s.choose("ts-2", "crash")
			room.sees("#note", "Kudu replaces ts-2's replicas")
			s.press("Skip ahead")
			room.sees("#caption", "1 and 2 are healthy again")
			room.sees("#timeline-text", "write to tablet 2: stopped for")
			s.finish("re-replication", 3)
			room.quiet()
		})
	}
}

func TestTheTimelineRewindsAndItsLinkReproducesTheRun(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-live&until=20s&at=20s", 1280, 720)
	p.verb("ts-2", "crash")
	require.Empty(t, p.do(`{type: "seek", at_us: 30e6}`))
	p.accessible()
	var y float64
	p.run(evaluate(`document.querySelector("#timeline-track").getBoundingClientRect().y + 60`, &y))
	const crashed = `tabletop.state().nodes.find((n) => n.id === "ts-2").process === "crashed"`

	p.stroke([2]float64{690, y}, [2]float64{500, y}, [2]float64{300, y})
	p.until(`!(` + crashed + `) && document.querySelector("#skip").hidden`)
	p.typeInto("#timeline-track", kb.End+kb.ArrowLeft)
	p.until(crashed + ` && tabletop.state().at_us === 29e6 && location.hash.includes("at=29")`)

	var link, hash string
	p.run(evaluate(`location.hash`, &link), evaluate(`tabletop.state().trace_hash`, &hash))
	require.NotEmpty(t, hash)
	rows, caption := p.text("#timeline-text"), p.text("#caption")
	p.press("#live-undo")
	p.until(`!(` + crashed + `) && document.querySelector("#live-undo").disabled`)
	p.quiet()

	other := learner(t, link, 1280, 720)
	other.holds(fmt.Sprintf(`tabletop.state().trace_hash === %q`, hash))
	other.sees("#timeline-text", rows)
	other.sees("#caption", caption)
}

func TestARunAtItsLimitOffersAFreshCluster(t *testing.T) {
	p := sharedPage(t, "#scene=sandbox&until=1800s&at=1800s")
	p.sees("#caption", "has reached its limit")
	p.press(`[data-key="Start a fresh cluster"]`)
	p.until(`(s => s.playing && s.scene === "sandbox" && s.at_us < 60e6)(tabletop.state())`)
	p.quiet()
}

func TestEtcdsSandboxWritesUntilItsClientCrashes(t *testing.T) {
	p := sharedPage(t, "#scene=kudu-live&at=9s")
	p.press(`.switch [data-key="etcd"]`)
	p.until(`tabletop.state().scene === "sandbox-etcd"`) // Kudu's cluster has a leader and answers too.
	p.until(`(s => s.nodes.some((n) => n.role === "leader") && s.operations.some((o) => o.result === "OK"))(tabletop.state())`)
	require.Empty(t, p.do(`{type: "act", text: "crash client"}`))
	p.verb("client", "restart")
	p.sees("#hands", "Keep writing")
	p.quiet()
}

func TestASpeakerTakesTheFollowUpQuestions(t *testing.T) {
	p := sharedPage(t, "#scene=kudu-live&do=10s crash ts-1&do=12s crash M2&do=12s wipe M2&until=20s")
	p.sees("#hands", "Replace M2")
	p.press("#try-change")
	p.press(`#menu [data-key="with heartbeats every 2 s"]`)
	p.sees("#timeline-text", "with heartbeats every 2 s")
	p.sees("#note", "of 5 other seeds")
	p.shot("what if")
	p.accessible()

	const troubles = `document.querySelectorAll("#hands .repair").length`
	p.press(`[data-key="Replace M2"]`)
	p.until(troubles + ` === 1`)
	p.run(chromedp.KeyEvent("f"))
	p.until(troubles + ` === 0 && tabletop.state().playing`)
	p.press("#live-undo")
	p.sees("#hands", "Restart ts-1")

	p.press(`.switch [data-key="etcd"]`)
	p.until(troubles + ` === 0`)
	p.press(`.switch [data-key="Kudu"]`)
	p.sees("#hands", "Restart ts-1")
	p.quiet()
}
