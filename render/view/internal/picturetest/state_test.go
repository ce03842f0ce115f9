package picturetest

import (
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/render/view"
)

// atRandom draws a diagram at random instants of all simulated lessons of a system, and calls check on each picture.
// The check returns how many values it compared. It must read the expected state from the cursor and the events, not
// from the queries that the picture itself uses.
func atRandom(t *testing.T, system string, d query.Diagram, check func(t *testing.T, m *view.Model, p *picture) int) {
	random, compared := rand.New(rand.NewPCG(3, 4)), 0
	for _, l := range allLessons(t) {
		m, tr := l.model(), l.Story.Trace
		if m.Wall || l.Run.Scene.System != system || len(l.Story.Stops) == 0 || (d == query.MapDiagram) != m.HasTabletServers() {
			continue
		}
		t.Run(l.name(), func(t *testing.T) {
			for range 10 {
				// Stay near a stop, because most other events are heartbeats.
				near := l.Story.Stops[random.IntN(len(l.Story.Stops))].Event
				e := max(0, min(near+trace.EventID(random.IntN(80)-40), trace.EventID(len(tr.Events)-1)))
				// Go to the last event of this instant, because a node updates its cells in several events.
				e = tr.At(tr.TimeOf(e))
				seek(m, e)
				m.Focus = query.Focus{Diagram: d}
				// Without its catalog, any Kudu cluster is drawn as a plain raft group.
				if d == query.LogDiagram {
					m.Focus.Omit = query.OmitCatalog
				}
				t.Logf("event %d", e)
				compared += check(t, m, pictureOf(m, desktop))
			}
		})
	}
	require.Greater(t, compared, testsize.Choose(t, 10, 100))
}

func (p *picture) wordsWhere(is func(draw.Op) bool) (all []string) {
	for _, op := range p.texts() {
		if is(op) {
			all = append(all, op.String)
		}
	}
	return all
}

func (p *picture) members() []view.Place {
	return slices.DeleteFunc(slices.Clone(p.Places), func(n view.Place) bool { return n.Radius == 0 })
}

// inRowOf reports whether a point is in the row of member n. Half is half the height of a row.
func (p *picture) inRowOf(n view.Place, at draw.Point, half float32) bool {
	return apart(at.Y, n.At.Y) < half
}

func (p *picture) halfRow() float32 {
	if members := p.members(); len(members) > 1 {
		return apart(members[0].At.Y, members[1].At.Y) / 2
	}
	return p.Size.Y
}

func apart(a, b float32) float32 { return float32(math.Abs(float64(a - b))) }

func TestNamesRolesAndTermsAreTheEngines(t *testing.T) {
	atRandom(t, "kudu", query.LogDiagram, func(t *testing.T, m *view.Model, p *picture) (compared int) {
		for _, n := range p.members() {
			state := m.Cursor.Node(n.Node)
			own := p.wordsWhere(func(op draw.Op) bool { return distance(op.At, n.At) < 0.9*n.Radius })
			require.Contains(t, own, m.Cursor.Trace().Node(n.Node).Name)
			g := state.In(m.Group)
			if g == nil || !g.Role.Known() || trace.Process(state.Process.V) != trace.Running {
				continue
			}
			inRow := func(op draw.Op) bool { return op.At.X > n.At.X && p.inRowOf(n, op.At.Add(0, -5), p.halfRow()) }
			row := strings.Join(p.wordsWhere(inRow), "\n")
			role := trace.Role(g.Role.V)
			require.Contains(t, row, fmt.Sprint("term ", g.Term.V))
			require.Equal(t, role == trace.Leader, strings.Contains(row, "leads term"), row)
			require.Equal(t, role == trace.Candidate || role == trace.PreCandidate, strings.Contains(row, "candidate"), row)
			compared++
		}
		return compared
	})
}

// termsOf replays a node's log, and returns the term of each index.
func termsOf(m *view.Model, n trace.NodeID) map[uint64]uint32 {
	terms := map[uint64]uint32{}
	for _, e := range m.Cursor.Trace().Events[:m.Cursor.Event()+1] {
		if e.Node != n || e.Group != m.Group || e.Kind != trace.Append && e.Kind != trace.Truncate {
			continue
		}
		for index := range terms {
			if index >= e.Index {
				delete(terms, index)
			}
		}
		if e.Kind == trace.Append {
			terms[e.Index] = e.Term
		}
	}
	return terms
}

// shapeBefore returns the last drawing operation at or before index i that is not text. It finds the box of a log entry
// from the entry's index, skipping the term that is drawn between the two.
func (p *picture) shapeBefore(i int) draw.Op {
	for p.Ops[i].Kind == draw.TextOp {
		i--
	}
	return p.Ops[i]
}

func TestLogEntriesAreTheEngines(t *testing.T) {
	atRandom(t, "kudu", query.LogDiagram, func(t *testing.T, m *view.Model, p *picture) (compared int) {
		right, first, drawn := float32(0), uint64(math.MaxUint64), map[trace.NodeID][]uint64{}
		for _, n := range p.members() {
			if len(m.State().NodesOf(trace.TabletServer)) == 0 {
				right = max(right, n.At.X+n.Radius)
			}
		}
		for _, n := range p.members() {
			terms := termsOf(m, n.Node)
			for i, op := range p.Ops {
				index, err := strconv.ParseUint(op.String, 10, 64)
				isIndex := err == nil && op.Text.Font == draw.SansMedium && p.Ops[i+1].Kind == draw.RectOp && p.Ops[i+1].Rect.Dx() < 1
				if !isIndex || op.At.X < right || !p.inRowOf(n, op.At.Add(0, -5), p.halfRow()) {
					continue
				}
				box := p.shapeBefore(i).Style
				// The entry is struck through.
				if box.Stroke.Token == draw.Hair && box.Dash.On > 0 {
					require.True(t, slices.ContainsFunc(m.Cursor.Trace().Events[:m.Cursor.Event()+1], func(e trace.Event) bool {
						return e.Kind == trace.Truncate && e.Node == n.Node && e.Index == index
					}), "entry %d was dropped", index)
					continue
				}
				// The entry is part of a message, or was dropped.
				if !strings.HasPrefix(m.DiagramAt(p.Layout, op.At), "Entry "+op.String) {
					continue
				}
				// An entry that was never appended came with a copy of another node's disk.
				if term, appended := terms[index]; appended {
					require.Contains(t, []draw.Token{box.Fill.Token, box.Stroke.Token}, draw.Term(term), "entry %d", index)
				}
				if state := m.Cursor.Node(n.Node); trace.Process(state.Process.V) != trace.Crashed {
					require.Equal(t, index <= state.In(m.Group).Commit.V, box.Dash.On == 0,
						"entry %d has no dashes if committed", index)
				}
				first, drawn[n.Node] = min(first, index), append(drawn[n.Node], index)
				compared++
			}
		}
		for _, n := range p.members() {
			cell, _ := query.Find(m.Cursor.Trace(), m.Cursor.Node(n.Node), trace.Disk, vocab.KeyLastEntry)
			if last, ok := vocab.ParseEntryID(cell.Text); ok && last.Index >= first {
				require.Contains(t, drawn[n.Node], last.Index)
			}
		}
		return compared
	})
}

func TestAMastersShelvesHoldItsCells(t *testing.T) {
	atRandom(t, "kudu", query.MapDiagram, func(t *testing.T, m *view.Model, _ *picture) int {
		master, tr := m.State().DefaultSubject(m.Group), m.Cursor.Trace()
		if _, started := m.State().Process(master); !started {
			return 0
		}
		var servers, leaders []string
		for c := range query.Cells(tr, m.Cursor.Node(master), trace.Memory, vocab.Server) {
			servers = append(servers, c.Name)
		}
		for c := range query.Cells(tr, m.Cursor.Node(master), trace.Disk, vocab.Tablet) {
			if leader := vocab.ParseTabletRow(c.Text).Leader; leader != "" {
				leaders = append(leaders, leader)
			}
		}
		m.About = new(m.Cursor.Event())
		names := regexp.MustCompile(`ts-\d`)
		require.ElementsMatch(t, servers, names.FindAllString(cellWords(t, m, master, trace.Memory, "server/*"), -1))
		// Without such cells the highlight covers the whole disk, which may list servers.
		if len(leaders) == 0 {
			return 1
		}
		require.ElementsMatch(t, leaders, names.FindAllString(cellWords(t, m, master, trace.Disk, "tablet/*"), -1))
		return 1
	})
}

func TestPromisedAndAcceptedValuesAreTheEngines(t *testing.T) {
	atRandom(t, "cassandra", query.RingDiagram, func(t *testing.T, m *view.Model, p *picture) (compared int) {
		for _, label := range p.texts() {
			if label.String != "promised" {
				continue
			}
			middle := label.At.Add(60, 20)
			nearer := func(a, b view.Place) int { return int(distance(a.At, middle) - distance(b.At, middle)) }
			n := slices.MinFunc(p.members(), nearer)
			line := func(row float32) []string {
				return p.wordsWhere(func(op draw.Op) bool {
					return apart(op.At.Y, label.At.Y+22*row) < 4 && op.At.X > label.At.X+40 && op.At.X < label.At.X+190
				})
			}
			key := m.State().Ring(0, "", m.At).Key
			promised, accepted, committed := query.Acceptor(m.Cursor.Trace(), m.Cursor.Node(n.Node), key)
			for row, cell := range []query.PaxosCell{promised, accepted, committed} {
				want := cell.Value
				if cell.Source == trace.NoEvent {
					want = "–"
				} else if row == 0 {
					want = fmt.Sprint("ballot ", cell.Ballot)
				}
				require.Contains(t, line(float32(row)), want, "node %d, line %d", n.Node, row)
				compared++
			}
		}
		return compared
	})
}
