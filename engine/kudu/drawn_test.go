package kudu

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/catalog"
	"tabletop/engine/raftnode"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view"
)

// The stage knows a run from its trace alone. At random instants of random fault schedules, the logs and maps in its display list
// are compared with the disks and the memory of the engine.
func TestDrawnLogAndMapAreTheEngines(t *testing.T) {
	t.Parallel()
	guessing := Version07()
	guessing.ComparesSchemas = false
	for name, b := range map[string]Behaviour{"0.7": guessing, "0.10": Version010(), "1.17": Version117()} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			seen := map[string]int{}
			for seed := uint64(1); seed <= 2+stressSeeds()/20; seed++ {
				s := &stress{seed: seed, rig: rig{t: t, k: sim.New(seed), b: trace.NewBuilder(trace.Header{Seed: seed})}}
				s.b.KeepDetails()
				s.Stream = s.k.Stream("stress")
				s.System = New(s.k, s.b, s.constants(b))
				w := &watcher{stress: s, random: rand.New(rand.NewPCG(seed, 0)), seen: seen}
				s.step = func() {
					if s.k.Step(); w.random.IntN(600) == 0 {
						w.compare()
					}
				}
				s.Start()
				s.run()
			}
			for _, mark := range []string{"applied", "uncommitted", "L", "F", "?"} {
				require.NotZero(t, seen[mark], "%s was never drawn", mark)
			}
			t.Log(seen)
		})
	}
}

type watcher struct {
	*stress
	random *rand.Rand
	model  view.Model
	seen   map[string]int
}

func (w *watcher) compare() {
	t := w.b.Trace()
	if w.model.Cursor == nil || w.model.Cursor.Trace() != t {
		w.model.Cursor = t.Cursor()
	}
	w.model.At, w.model.Group = w.k.Now(), w.masters[0].group
	w.model.Cursor.SeekTime(w.model.At)

	logs := map[string]*raftnode.Disk{}
	for _, m := range w.masters {
		logs[m.name] = m.disk
	}
	w.compareLogs("", logs)
	if server := w.servers[w.random.IntN(len(w.servers))]; len(server.disks) > 0 {
		tablet := server.disks[w.random.IntN(len(server.disks))].tablet
		clear(logs)
		for _, s := range w.servers {
			if d := diskOf(s, tablet); d != nil {
				logs[s.name] = d.raft
			}
		}
		w.compareLogs(server.tablets.of(tablet), logs)
	}
	w.compareMap(w.masters[w.random.IntN(len(w.masters))])
}

func diskOf(s *TabletServer, tablet string) *tabletDisk {
	if i := slices.IndexFunc(s.disks, func(d *tabletDisk) bool { return d.tablet == tablet && !d.tombstone }); i >= 0 {
		return s.disks[i]
	}
	return nil
}

// drawn returns the operations of a diagram, on a stage that is too large to shorten or aggregate anything.
func (w *watcher) drawn(f query.Focus) (ops []draw.Op) {
	var l draw.List
	w.model.Focus = f
	layout := view.NewDiagramLayout(draw.Point{X: 20_000, Y: 20_000}, w.b.Trace(), 0)
	w.model.Stage(&l, layout)
	for _, op := range l.Ops {
		switch op.Kind {
		case draw.RectOp:
			op.At = op.Rect.Min
		case draw.PolygonOp:
			op.At = l.Points[op.First]
		}
		if layout.Diagram.Contains(op.At) {
			ops = append(ops, op)
		}
	}
	return ops
}

func (w *watcher) where() string { return fmt.Sprintf("seed %d at %d µs", w.seed, w.k.Now()) }

func (w *watcher) compareLogs(tablet string, disks map[string]*raftnode.Disk) {
	ops := w.drawn(query.Focus{Diagram: query.LogDiagram, Tablet: tablet})
	indexAt, got, member := map[float32]string{}, map[string][]string{}, ""
	for _, op := range ops { // the gutter's numbers stand left of the first column
		if op.Kind == draw.TextOp && op.At.X == ops[0].At.X && strings.Trim(op.String, "0123456789") == "" {
			indexAt[op.At.Y] = op.String
		}
	}
	state := ""
	for _, op := range ops {
		switch {
		case op.Kind == draw.TextOp && op.Text.Font == draw.SansBold:
			member = op.String
		case op.Kind == draw.RectOp && op.Style.Dash != (draw.Dash{}):
			state = "uncommitted"
		case op.Kind == draw.RectOp:
			state = "committed"
		case op.String == "✓":
			state = "applied"
		case op.Kind == draw.TextOp && op.Text.Font == draw.MonoMedium && op.String[0] == 't' && indexAt[op.At.Y] != "":
			got[member] = append(got[member], indexAt[op.At.Y]+" "+op.String+" "+state)
			w.seen[state]++
		}
	}
	want := map[string][]string{}
	for name, d := range disks {
		if d == nil {
			continue
		}
		first, _ := d.FirstIndex()
		last, _ := d.LastIndex()
		hard, _, _ := d.InitialState()
		entries, _ := d.Entries(first, last+1, math.MaxUint64)
		for _, e := range entries {
			state := "uncommitted"
			if e.GetIndex() <= d.Applied() {
				state = "applied"
			} else if e.GetIndex() <= hard.GetCommit() {
				state = "committed"
			}
			want[name] = append(want[name], fmt.Sprintf("%d t%d %s", e.GetIndex(), e.GetTerm(), state))
		}
	}
	require.Equal(w.t, want, got, "%s, log of %q", w.where(), tablet)
}

// symbol is a letter for a replica: L leads, F follows, N does not vote, S is stored, ? is not reported.
func symbol(c catalog.Consensus, server string) string {
	switch {
	case slices.Contains(c.NonVoters, server):
		return "N"
	case !slices.Contains(c.Voters, server):
		return ""
	case c.Leader == server:
		return "L"
	}
	return "F"
}

// drawnSquares returns the symbols of the disk's, the memory's and the servers' block, row by row.
func (w *watcher) drawnSquares(m *Master) (blocks [3]string) {
	ops := w.drawn(query.Focus{Diagram: query.MapDiagram, Nodes: []trace.NodeID{m.id}})
	var frames []draw.Rect
	type square struct {
		block, row int
		x          float32
		symbol     string
	}
	var squares []square
	for _, op := range ops {
		if op.Kind == draw.RectOp && op.Radius == 6 {
			frames = append(frames, op.Rect)
		}
		symbol, side := "", op.Rect.Max.X-op.Rect.Min.X
		switch {
		case op.Kind == draw.PolygonOp && op.Count == 6:
			symbol, op.At.Y = "L", op.At.Y+10 // from its upper corner into the row
		case op.Kind == draw.CircleOp && op.Radius > 8:
			symbol = "N"
		case op.Kind != draw.RectOp || op.Radius != 3 || side < 20 || side > 26 || op.Style.Stroke == draw.Solid(draw.Alarm):
		case op.Style.Dash != (draw.Dash{}):
			symbol = "?"
		case op.Style.Fill == draw.Solid(draw.Muted):
			symbol = "F"
		default:
			symbol = "S"
		}
		if block := slices.IndexFunc(frames, func(r draw.Rect) bool { return r.Contains(op.At) }); symbol != "" && block >= 0 {
			const head, pitch = 45, 58
			squares = append(squares, square{block, int((op.At.Y - frames[block].Min.Y - head) / pitch), op.At.X, symbol})
		}
	}
	slices.SortFunc(squares, func(a, b square) int { return cmp.Or(a.row-b.row, cmp.Compare(a.x, b.x)) })
	for _, q := range squares {
		blocks[q.block] += fmt.Sprint(q.row, q.symbol, " ")
		w.seen[q.symbol]++
	}
	return blocks
}

func (w *watcher) compareMap(m *Master) {
	if len(w.model.State().NodesOf(trace.TabletServer)) < len(w.servers) {
		return
	}
	drawn, read := w.drawnSquares(m), w.model.State().ReplicaMap(m.id, m.group)
	ids := map[string]string{}
	for _, row := range m.rows.Tablets {
		ids[m.names.of(row.ID)] = row.ID
	}
	for _, s := range w.servers {
		for _, d := range s.disks {
			ids[m.names.of(d.tablet)] = d.tablet
		}
	}
	var onDisk, onServers, inMemory string
	for row, s := range w.servers {
		for column, tablet := range read.Tablets {
			id := ids[tablet.Tablet]
			add := func(to *string, symbol string) {
				if symbol != "" {
					*to += fmt.Sprint(row, symbol, " ")
				}
			}
			if i := slices.IndexFunc(m.rows.Tablets, func(t catalog.Tablet) bool { return t.ID == id }); i >= 0 {
				add(&onDisk, symbol(placed(m.rows.Tablets[i]), s.name))
			}
			add(&onServers, actual(s, id))
			if i := slices.IndexFunc(read.Squares, func(q query.Square) bool { return q.Server == row && q.Tablet == column }); i >= 0 {
				add(&inMemory, w.remembered(m, id, s, read.Squares[i]))
			}
		}
	}
	require.Equal(w.t, [3]string{onDisk, inMemory, onServers}, drawn, "%s, map of %s", w.where(), m.name)
	if m.image == nil {
		return
	}
	for _, tablet := range read.Tablets {
		_, listed := m.image.Tablet(ids[tablet.Tablet])
		if version, reported := m.image.Reported(ids[tablet.Tablet]); listed && reported {
			require.EqualValues(w.t, version, tablet.Reported, "%s: %s in the memory of %s", w.where(), tablet, m.name)
		}
	}
}

// placed is a row's placement, which a trace gives for running tablets only.
func placed(row catalog.Tablet) catalog.Consensus {
	if row.State != catalog.TabletRunning {
		return catalog.Consensus{}
	}
	return row.Consensus
}

func actual(s *TabletServer, tablet string) string {
	r := s.byTablet[tablet]
	switch {
	case diskOf(s, tablet) == nil:
		return ""
	case r == nil || r.raft == nil:
		return "S"
	case r.raft.Role() == trace.Leader:
		return "L"
	case r.raft.Role() == trace.Learner:
		return "N"
	}
	return "F"
}

// remembered is the symbol of a square in a master's memory. The engine does not keep which servers have reported a tablet, so that
// is taken from the trace; that the tablet was reported, and the server's role, are the engine's.
func (w *watcher) remembered(m *Master, tablet string, s *TabletServer, q query.Square) string {
	placement, byReports := m.replicas[tablet], m.options.Behaviour.ReplicaMap
	if q.Report == trace.NoEvent {
		gone := slices.ContainsFunc(m.rows.Tablets, func(t catalog.Tablet) bool {
			return t.ID == tablet && (t.State == catalog.TabletDeleted || t.State == catalog.TabletReplaced)
		})
		if process, _ := w.model.State().Process(m.id); byReports && placement.Leader == s.name {
			return "L"
		} else if q.Lost || actual(s, tablet) != "" && process != trace.Crashed && !gone {
			return "?"
		}
		return ""
	}
	require.NotNil(w.t, m.image, "%s: %s has no memory", w.where(), m.name)
	_, reported := m.image.Reported(tablet)
	require.True(w.t, reported, "%s: %s has no report of %s", w.where(), m.name, m.names.of(tablet))
	if row, _ := m.image.Tablet(tablet); !byReports {
		placement = placed(row)
	}
	return cmp.Or(symbol(placement, s.name), "S")
}
