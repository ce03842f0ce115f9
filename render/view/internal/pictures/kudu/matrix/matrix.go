// Package matrix draws Kudu's tablet servers and tablets as a grid: a row for each server, a column for each tablet,
// and a mark where a server has a replica. If there are too many, similar columns merge and healthy servers fold into
// one row.
package matrix

import (
	"cmp"
	"math"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/content"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
)

// Instant is the state of the cluster at one time, with the options for drawing it.
type Instant struct {
	query.State
	Now trace.Time
	// Servers says how well the trace shows what each server stores and believes.
	Servers viewmodel.Certainty
	Clock   func(trace.Time) string // Clock formats a time of the trace.

	Cluster  int
	Catalog  trace.GroupID // the group of the masters
	Selected trace.NodeID  // The selected server keeps its own row, even if it is healthy.
	Versions bool          // Versions makes the replicas show their schema versions.
	Altered  string        // The replicas of this table show their versions even during a workload.
	// Writing is true if a workload keeps adding rows. Replicas then show their tablet's number, because their rows
	// would flicker.
	Writing bool
	// Numbers makes the replicas show their tablet's number, and their rows only where there is room beside it.
	Numbers bool
	// View is the view of the tablets that the stop asks for. If it is set, replicas are drawn as large as possible.
	View   query.TabletsView
	Timers bool // Timers draws the election timer on each running replica that does not hear from a leader.
	Faults content.Links
	Copies []content.Copy
	Wiped  []trace.NodeID // Wiped lists the servers that have lost their disk since they last started.

	// PointedAt has the numbers of the tablets that the stop points at.
	PointedAt []int

	// Chosen is set for the matrix of a chronicle, and Troubles while the servers' states come from that.
	Chosen   *Chosen
	Troubles map[trace.NodeID]Trouble
}

// showsNumbers reports whether the replicas have their tablet's number, so that the columns need no heads.
func (in Instant) showsNumbers() bool { return in.Numbers && !in.Versions }

// Matrix is the layout of the grid for one instant. It can be reused until a tablet changes.
type Matrix struct {
	Rows []Row
	Grid draw.Rect // the area of the columns, without the servers' names

	area     draw.Rect
	narrow   bool
	tables   []tableSpan
	merged   bool // A column may represent several tablets.
	numbered bool // Each column has its tablet's colour and number, and its replicas show their contents.
	// countsAbove is true if the head of each column shows how many of the tablet's replicas run. The tablet's number,
	// which is normally there, is then written on the replicas.
	countsAbove    bool
	hues           hues
	pitch          float32
	rowOf          []int   // rowOf maps a node's ID to its row index plus 1. It has 0 for a folded server.
	below          float32 // below is the y coordinate of the line of text under the rows.
	leftOut        int     // leftOut counts the tablets of a chronicle that have no column.
	held           []int   // held counts the replicas in each row, if no tablet of a chronicle has a column.
	numbersCollide bool    // numbersCollide is true if the columns of a chronicle are too narrow for two digits.
	key            cacheKey
}

// Row is the row of one tablet server, or the shared row of all the servers that are folded together.
type Row struct {
	Server trace.NodeID // Server is 0 in the shared row.
	Folded int
	Box    draw.Rect
	Head   draw.Rect // the part of Box that holds the server's name
}

type cacheKey struct {
	tablets        *query.Tablets
	chosen         *Chosen
	change, final  trace.EventID
	nodes          int
	area           draw.Rect
	cluster        int
	selected       trace.NodeID
	writing, large bool
	listsRows      bool
	commands       int // commands counts the commands so far, since any of them may have cut a link.
}

const (
	titleHeight, statusHeight = 20, 20
	belowHeight               = 17
	leastRow, mostRow         = 22, 74
	rowGap                    = 5
	// fewTablets is the largest number of tablets in a run for which each tablet keeps its column throughout.
	fewTablets  = 12
	narrowWidth = 560
)

// Arrange lays out the matrix of an instant in an area. It returns before, the previous result, if that is still valid.
func Arrange(in Instant, area draw.Rect, before *Matrix) *Matrix {
	tablets := in.AllTablets()
	key := cacheKey{
		tablets:   tablets,
		chosen:    in.Chosen,
		change:    tablets.LastChange(in.Event()),
		final:     tablets.LastChange(trace.EventID(len(in.Trace().Events))),
		nodes:     len(in.Trace().Nodes()),
		area:      area,
		cluster:   in.Cluster,
		selected:  in.Selected,
		writing:   in.Writing,
		large:     in.View != "",
		listsRows: in.View.ListsRows(),
	}
	key.commands, _ = slices.BinarySearch(in.Trace().Commands(), in.Event()+1)
	// Recompute at every event, because a deleted tablet's replicas disappear without a change of its status.
	if hasFewTablets(in) {
		key.change = in.Event()
	}
	if before != nil && before.key == key {
		return before
	}
	m := &Matrix{area: area, narrow: area.Dx() < narrowWidth, key: key}
	if before != nil && in.Servers == viewmodel.Unknown && before.key.tablets == tablets {
		m.hues = before.hues
	} else {
		m.hues = huesOf(tablets)
	}
	if in.Chosen != nil {
		m.arrangeRows(in, nil)
		m.arrangeChosenColumns(in)
		return m
	}
	shown := m.tabletsAt(in)
	m.arrangeRows(in, shown)
	m.arrangeColumns(shown)
	if in.Writing && m.numbered { // The counts move above the columns, so lay out again with more height for the rows.
		m.countsAbove, m.Rows = true, nil
		m.arrangeRows(in, shown)
		m.arrangeColumns(shown)
	}
	return m
}

// tablet is a tablet's history, with its status at the instant shown.
type tablet struct {
	*query.TabletHistory
	query.TabletStatus
	uncreated int // uncreated counts the running voters that have yet to create their replica.
}

// table is a table at the instant shown, or several tables that are folded into one.
type table struct {
	name       string
	others     int  // the number of tables folded into this one, or 0 for a single table
	alone      bool // alone is true if this entry combines all tables, so that no table is shown separately.
	counts     query.TableCounts
	size       int
	atLeast    bool
	leaderless bool // Some tablet has no known leader.
	tablets    []tablet
}

func hasFewTablets(in Instant) bool {
	return in.Servers == viewmodel.Known && len(in.AllTablets().All) <= fewTablets
}

func (m *Matrix) tabletsAt(in Instant) (tables []table) {
	e, few := in.Event(), hasFewTablets(in)
	for _, h := range in.AllTablets().Tables() {
		if h.Cluster != in.Cluster {
			continue
		}
		t := table{name: h.Name, counts: h.At(e), size: h.SizeAt(e), atLeast: h.AtLeast}
		t.tablets = make([]tablet, 0, t.counts.Tablets)
		for _, history := range h.Tablets {
			status, exists := history.At(e)
			if !exists && few {
				status.Replicas = undeletedReplicas(in, history)
			}
			if len(status.Replicas) > 0 {
				t.leaderless = t.leaderless || status.Leader() == 0
				shown := tablet{TabletHistory: history, TabletStatus: status}
				if few {
					shown.uncreated = shown.countUncreated(in)
				}
				t.tablets = append(t.tablets, shown)
			}
		}
		if len(in.Faults) > 0 && in.Servers == viewmodel.Known {
			t.applyCuts(in)
		}
		if len(t.tablets) > 0 {
			tables = append(tables, t)
		}
	}
	// Sort the tables by creation, so that in a simulation a new table moves no column.
	sorting.SortStableFunc(tables, func(a, b table) int { return m.hues.first[a.name] - m.hues.first[b.name] })
	return tables
}

// countUncreated counts the running voters that have yet to create their replica of a new tablet. It returns 0 if the
// trace does not say what any server stores.
func (t tablet) countUncreated(in Instant) (count int) {
	isKnown := false
	for _, r := range t.Replicas {
		if _, stored := replicaData(in, r.Server, t.Tablet); stored {
			isKnown = true
		} else if r.Voter && r.Status == query.ReplicaRuns {
			count++
		}
	}
	switch {
	case !isKnown:
		return 0
	case t.Partial: // The other voters are not even known yet.
		return count + t.Wanted - len(t.Replicas)
	}
	return count
}

// undeletedReplicas returns the replicas that servers still store of a deleted tablet.
func undeletedReplicas(in Instant, t *query.TabletHistory) (replicas []query.TabletReplica) {
	for _, server := range in.NodesOf(trace.TabletServer) {
		if _, stored := replicaData(in, server, t.Tablet); stored {
			replicas = append(replicas, query.TabletReplica{Server: server, Voter: true, Status: query.ServerDown})
		}
	}
	return replicas
}

func (m *Matrix) rowsRoom() float32 {
	return m.area.Dy() - m.headingsHeight() - m.footHeight()
}

// headingsHeight returns the height of the lines of text above the rows.
func (m *Matrix) headingsHeight() float32 {
	if c := m.key.chosen; c != nil && !c.suffer {
		return statusHeight + rowGap
	}
	return titleHeight + statusHeight + rowGap
}

// footHeight returns the height of the line of text below the rows.
func (m *Matrix) footHeight() float32 {
	if m.countsAbove || m.key.chosen != nil {
		return -rowGap
	}
	return belowHeight
}

func (m *Matrix) mostRows() int { return max(2, int(m.rowsRoom()/leastRow)) }

// chooseServers picks the tablet servers that get their own row; the argument room is the number of rows that fit. It
// also returns how many other servers share the last row. If not all fit, it picks the selected server, those with
// failed replicas and those that are down. It also picks all servers that have replicas, if these fit.
func chooseServers(in Instant, tables []table, room int) (servers []trace.NodeID, folded int) {
	servers = slices.DeleteFunc(in.NodesOf(trace.TabletServer), func(n trace.NodeID) bool {
		return in.Trace().Node(n).Cluster != in.Cluster
	})
	if in.Chosen != nil {
		return in.Chosen.chosenServers(servers, room)
	}
	if len(servers) <= room {
		return servers, 0
	}
	lost := make([]int, len(in.Trace().Nodes())+1)
	hosts := map[trace.NodeID]bool{}
	for _, t := range tables {
		for _, tablet := range t.tablets {
			for _, r := range tablet.Replicas {
				if len(hosts) < room {
					hosts[r.Server] = true
				}
				if r.Voter && r.Status != query.ReplicaRuns {
					lost[r.Server]++
				}
			}
		}
	}
	if int(in.Selected) < len(lost) {
		lost[in.Selected] = math.MaxInt
	}
	chosen := slices.DeleteFunc(slices.Clone(servers), func(n trace.NodeID) bool {
		process, known := in.Process(n)
		isHostThatFits := hosts[n] && len(hosts) < room
		isDown := known && process != trace.Running
		return lost[n] == 0 && !isHostThatFits && !isDown
	})
	sorting.SortStableFunc(chosen, func(a, b trace.NodeID) int { return cmp.Compare(lost[b], lost[a]) })
	chosen = chosen[:min(len(chosen), room-1)]
	sorting.Sort(chosen)
	return chosen, len(servers) - len(chosen)
}

func (m *Matrix) arrangeRows(in Instant, tables []table) {
	servers, folded := chooseServers(in, tables, m.mostRows())
	var nameWidth float32
	m.rowOf = make([]int, m.key.nodes+1)
	for i, n := range servers {
		m.Rows, m.rowOf[n] = append(m.Rows, Row{Server: n}), i+1
		nameWidth = max(nameWidth, part.Name(part.Plain).Width(in.Trace().Node(n).Name))
	}
	if folded > 0 {
		m.Rows = append(m.Rows, Row{Folded: folded})
	}
	head := paint.Round(min(max(62, nameWidth+12, m.area.Dx()*0.15), m.area.Dx()*0.45))
	if in.Chosen != nil {
		head = paint.Round(min(in.Chosen.headWidth(in.Trace()), max(72, m.area.Dx()*0.36, m.area.Dx()-in.Chosen.gridWidth())))
	}
	pitch := paint.Round(max(leastRow, min(mostRow, m.rowsRoom()/float32(max(1, len(m.Rows))))) - 0.5)
	spare := max(0, m.rowsRoom()-pitch*float32(len(m.Rows)))
	top := m.area.Min.Y + paint.Round(spare/2) + m.headingsHeight()
	for i := range m.Rows {
		box := draw.Box(m.area.Min.X, top+float32(i)*pitch, m.area.Dx(), pitch-rowGap)
		m.Rows[i].Box, m.Rows[i].Head = box, draw.Box(box.Max.X-head, box.Min.Y, head, box.Dy())
	}
	m.below = top + float32(len(m.Rows))*pitch
	m.Grid = draw.Rect{
		Min: draw.Point{X: m.area.Min.X + 6, Y: top - rowGap/2 - 1},
		Max: draw.Point{X: m.area.Max.X - head, Y: m.below + m.footHeight()},
	}
}

// row returns the index of a server's row. For a folded server that is the shared row.
func (m *Matrix) row(server trace.NodeID) int {
	if i := m.rowOf[server]; i > 0 {
		return i - 1
	}
	return len(m.Rows) - 1
}
