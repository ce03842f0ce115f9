package picturetest

import (
	"fmt"
	"math"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

func TestEveryStopIsReadable(t *testing.T) {
	for _, l := range allLessons(t) {
		for i := range l.Story.Stops {
			p := l.frame(i+1, desktop)
			assert.True(t, p.Pictured(), "%s, stop %d", l.name(), i+1)
			assert.Empty(t, p.Covered(), "%s, stop %d", l.name(), i+1)
			for _, op := range p.texts() {
				require.GreaterOrEqual(t, op.Text.Size*p.Scale, float32(14), "%s, stop %d: %q", l.name(), i+1, op.String)
			}
		}
	}
}

func TestCoreLessonsAreReadableOnAPhoneAndBesideTheLanes(t *testing.T) {
	testsize.NeedsFull(t)
	for _, id := range chapter.CorePath() {
		l := lessonNamed(t, id)
		for i := range l.Story.Stops {
			for _, stage := range []draw.Point{upright, across, {X: desktop.X / 2, Y: desktop.Y}} {
				p := l.frame(i+1, stage)
				assert.True(t, p.Pictured(), "%s, stop %d, %v", id, i+1, stage)
				assert.Empty(t, p.Covered(), "%s, stop %d, %v", id, i+1, stage)
			}
		}
	}
}

func TestDecisiveStopsTellTheirPointWithoutTheCaption(t *testing.T) {
	type row struct {
		scene string
		stop  int
		words []string
	}
	at := func(scene, caption string, words ...string) row {
		return row{scene, lessonNamed(t, scene).stopSaying(t, caption), words}
	}
	for _, c := range []row{
		at("testdata/map", "are written", "5 rows", "10 rows written", "its cache"),
		at("testdata/two-maps", "leads again", "?", "reports in term 1", "not used", "lost"),
		at("testdata/two-maps", "no news", "heartbeat", "reports in term 1"),
		at("testdata/two-maps", "times out", "rename timed out", "nowhere to send", "purchases v1", "tablet of orders"),
		at("testdata/recovery", "learns of red", "promise; I accepted", "must propose", "red"),
		at("testdata/coordinator", "chooses first",
			"asks node2 and node3", "believes node4 is down", "not asked", "not read yet: I am up", "bob"),
		{"kudu-server-dies", 8, []string{"write timed out at tablet 2", "2 rows", "1 of 3"}},
		{"soft-state", 3, []string{"orders", "lost", "crashed"}},
		{"soft-state", 5, []string{"cannot create:", "0 of 3 servers known"}},
		{"soft-state", 6, []string{"Who are you?", "0 of 3 servers known"}},
		{"soft-state", 7, []string{"Full report", "ts-3 is alive"}},
		{"kudu-3266", 9, []string{"Wrong answer:", "stale leads term 1", "no table-1", "Is there a table-1?",
			"B said", "table-1 is created"}},
	} {
		l := lessonNamed(t, c.scene)
		l.frame(c.stop, desktop).assertSays(t, c.words, "%s, stop %d", c.scene, c.stop)
	}
}

func TestLogsDoNotClaimThatAReportIsMissing(t *testing.T) {
	l := lessonNamed(t, "kudu-1353-recorded")
	for i := range l.Story.Stops {
		assert.NotContains(t, strings.Join(l.frame(i+1, desktop).words(), "\n"), "not reported", "stop %d", i+1)
	}
}

// wordsAt returns every position of a text in the frame in which the message has travelled the given fraction of its
// path.
func wordsAt(m *view.Model, send trace.EventID, part float32, words string) (at []draw.Point) {
	m.Flights = []player.Flight{{Send: send, Progress: part}}
	for _, op := range pictureOf(m, desktop).texts() {
		if op.String == words {
			at = append(at, op.At)
		}
	}
	return at
}

func TestAnEntryMovesIntoItsPlaceInTheLog(t *testing.T) {
	l := lessonNamed(t, "raft-replication")
	m := l.toStop(l.model(), 2)
	send := query.MessageOf(l.Story.Trace, *m.About)
	m.About, m.Focus.Subjects = nil, nil
	for e := &l.Story.Trace.Events[send]; m.State().Log(e.Peer, e.Group).Last < e.Index; {
		seek(m, m.Cursor.Event()+1)
	}
	at := wordsAt(m, send, 0.999, "create orders")[1:] // The first is on the client's card.
	require.Greater(t, len(at), 2, "in two logs, and in messages")
	there := func(p draw.Point) bool { return distance(p, at[1]) < 2 }
	assert.True(t, slices.ContainsFunc(at[2:], there))
	assert.False(t, slices.ContainsFunc(wordsAt(m, send, 0.3, "create orders")[3:], there))
}

func TestALostMessageIsSeenToBeLost(t *testing.T) {
	l := lessonNamed(t, "testdata/recovery")
	m, tr := l.model(), l.Story.Trace
	for id, e := range tr.Events {
		if e.Kind != trace.Drop || !strings.HasPrefix(tr.Text(tr.Events[e.Cause].Text), "propose") {
			continue
		}
		seek(m, trace.EventID(id))
		assert.Len(t, wordsAt(m, e.Cause, 0.4, "propose red"), len(wordsAt(m, e.Cause, 0.8, "propose red"))+1)
		assert.Contains(t, pictureOf(m, desktop).words(), "lost")
		return
	}
	require.Fail(t, "no proposal is lost")
}

func TestNodesGlideBetweenSubjects(t *testing.T) {
	l := lessonNamed(t, "raft-leader-election")
	m := l.toStop(l.model(), l.stopSaying(t, "has a majority"))
	from := pictureOf(m, desktop).Layout
	m.Focus.Diagram = query.LogDiagram
	to := pictureOf(m, desktop).Layout
	require.NotEqual(t, from.Places[0].At, to.Places[0].At)
	half := to.Glide(from, 0.5)
	for i, p := range half.Places {
		assert.InDelta(t, 0, distance(from.Places[i].At, to.Glide(from, 0).Places[i].At), 0.01)
		assert.InDelta(t, distance(p.At, from.Places[i].At), distance(p.At, to.Places[i].At), 0.01)
	}
	assert.Equal(t, to, to.Glide(from, 1))
	assert.Equal(t, to, to.Glide(to, 0.5), "where nobody moves the state stays in sight")
	assert.Equal(t, pictureOf(m, desktop).Layout, to, "gliding changes neither layout")
}

func TestEchoRaceTellsWhichThreadEndedFirst(t *testing.T) {
	for id, late := range map[string]bool{"testdata/coordinator": true, rangeMovement: false} {
		l := lessonNamed(t, id)
		if !late {
			l = playOnce(t, l.Run.Scene, scenes.Options{Variant: "t1"})
		}
		m, tr, found := l.model(), l.Story.Trace, false
		_, early := l.toStop(m, 1).State().EchoRace(tr.Lookup("node1"))
		assert.False(t, early, id)
		for i := range l.Story.Stops {
			if race, ok := l.toStop(m, i+1).State().EchoRace(tr.Lookup("node1")); ok {
				found = true
				assert.Equal(t, tr.Lookup("node4"), race.Peer, id)
				assert.Less(t, race.Learned, min(race.Chosen, race.Alive), id)
				assert.Equal(t, late, race.Alive > race.Chosen, id)
			}
		}
		assert.True(t, found, id)
	}
}

func names(prefix string, n int) string {
	var all []string
	for i := range n {
		all = append(all, fmt.Sprint(prefix, i+1))
	}
	return strings.Join(all, " ")
}

// generatedSandboxes plays clusters of all sizes that a sandbox allows. They have spare nodes, faults, and logs too long
// to fit.
func generatedSandboxes(t *testing.T) (all []*lesson) {
	add := func(system, cluster, script string) {
		sc, err := scenes.Parse("made-up.scene", fmt.Appendf(nil, "-- scene --\nid made-up\n"+
			"title Made up\nsystem %s\nmode sandbox\n"+
			"-- cluster --\n%s\n-- variants --\ndefault clean linearizable Any.\n-- script --\n%s\n", system, cluster, script))
		require.NoError(t, err)
		l := playOnce(t, sc, scenes.Options{})
		all = append(all, l)
	}
	for n := 1; n <= 9; n++ {
		cluster, script := "masters "+names("M", n)+"\nclients "+names("c", 1+n*2%7), "wait 4s\n"
		if n%2 == 1 {
			cluster += "\nservers " + names("ts-", 3+n/2)
		}
		if n%3 == 0 && n < 9 {
			cluster += "\njoining spare"
		}
		for i := range 7 {
			script += fmt.Sprintf("create-table a-rather-long-name-%d\nwait 200ms\n", i)
		}
		add("kudu", cluster, script+"pause M1\nwait 2s\ncrash M1\nwait 1s\nrestart M1\nisolate M1\nwait 1s")
	}
	for _, n := range []int{3, 4, 5, 6, 9} {
		joining := map[int]string{4: "\njoining spare", 9: "\njoining a b c"}[n]
		add("cassandra", "nodes "+names("node", n)+"\nclients "+names("c", n/2)+joining,
			"insert 0 red at=node1\nwait 1s\ncrash node2\ninsert 0 blue at=node3\nwait 2s")
	}
	for _, n := range []int{1, 2, 5, 7, 9} {
		script := "wait 3s\nclock-rate M1 150\n"
		for i := range 7 {
			script += fmt.Sprintf("put a-rather-long-key-%d a-rather-long-value\nwait 200ms\n", i)
		}
		add("etcd", "members "+names("M", n)+"\nclients "+names("c", 1+n%3),
			script+"stall-disk M1 3s\nput x 1\nwait 1s\nsuspend M1\nwait 1s\npower-off M1\nwait 1s")
	}
	return all
}

// imported reads logs whose systems and cluster shapes differ from those of the recorded lessons.
func imported(t *testing.T) (all []*lesson) {
	for _, name := range []string{"etcd-short", "masters", "reports", "ring"} {
		all = append(all, lessonOfTrace(name, importLogs(t, filepath.Join("../../../../replay/testdata", name)).Trace))
	}
	return all
}

func TestAnyInstantCanBeDrawnAtAnySize(t *testing.T) {
	testsize.NeedsFull(t)
	random := rand.New(rand.NewPCG(1, 2))
	diagrams := []query.Diagram{
		query.NoDiagram, query.LogDiagram, query.MapDiagram, query.MembersDiagram, query.BeliefsDiagram,
		query.RingDiagram, query.TabletsDiagram, query.ValuesDiagram, query.ReplicasDiagram, query.ThreadsDiagram,
	}
	for _, l := range slices.Concat(generatedSandboxes(t), imported(t), allLessons(t)) {
		m, tr, frames := l.model(), l.Story.Trace, 20
		if l.Run.Scene.Sandbox || m.Wall {
			frames = 120
		}
		node := func() trace.NodeID { return trace.NodeID(1 + random.IntN(len(tr.Nodes()))) }
		var before view.Layout
		for range frames {
			e := trace.EventID(random.IntN(len(tr.Events)+1) - 1)
			seek(m, e)
			m.About, m.Flights = &e, nil
			for send := max(0, e-20); send <= e; send++ {
				if tr.Events[send].Kind.IsSend() {
					m.Flights = append(m.Flights, player.Flight{Send: send, Progress: random.Float32()})
				}
			}
			m.Focus = query.Focus{
				Diagram: diagrams[random.IntN(len(diagrams))],
				Nodes:   []trace.NodeID{node(), node()}[:random.IntN(3)],
				Tablet:  []string{"", "", "", "orders #1"}[random.IntN(4)],
			}
			m.Selected, m.Mode, m.AllMessages = node(), view.Mode(random.IntN(4)/3), random.IntN(2) == 0
			m.Targets, m.CutTargets, m.Pointed = []trace.NodeID{node()}, random.IntN(2) == 0, node()
			anySize := draw.Point{X: 1 + 2000*random.Float32(), Y: 1 + 900*random.Float32()}
			stage := []draw.Point{desktop, upright, across, anySize}[random.IntN(4)]
			require.NotPanics(t, func() {
				p := pictureOf(m, stage)
				m.Stage(&p.List, p.Glide(before, random.Float32()))
				m.Hit(p.Layout, draw.Point{X: p.Size.X * random.Float32(), Y: p.Size.Y * random.Float32()})
				before = p.Layout
				if math.IsNaN(float64(p.sum())) {
					panic("a place is not a number")
				}
			}, "%s, event %d, %v, %v", l.name(), e, m.Focus, stage)
		}
	}
}

func (p *picture) sum() (sum float32) {
	for _, op := range p.Ops {
		sum += op.At.X + op.At.Y + op.Rect.Dx() + op.Rect.Dy()
	}
	for _, at := range p.Points {
		sum += at.X + at.Y
	}
	return sum
}
