package matrix

import (
	"cmp"
	"slices"
	"strconv"

	"tabletop/assets/sorting"
	"tabletop/engine/trace/query"
	"tabletop/render/view/internal/parts/paint"
)

// column is one column of the matrix. It shows one tablet, or several similar tablets that were merged.
type column struct {
	first  tablet
	count  int // the number of tablets in the column
	health query.Health
	// Each tablet in the column has this many running voters, out of this many voters. The field named of is 0 if the
	// column's tablets differ in these numbers.
	running, of int
	cells       []cell // by row
	left        float32
}

// cell is where a column meets a server's row. It counts, by state, the replicas that the column's tablets have there.
type cell struct {
	leading, following, learning, copying, stopped, failed, unknown int
}

func (c cell) runs() int { return c.leading + c.following }

func (c *cell) add(r query.TabletReplica) {
	switch {
	case r.Status == query.ReplicaFailed, r.Status == query.ReplicaMissing && r.Voter:
		c.failed++
	case r.Status == query.ServerUnknown:
		c.unknown++
	case r.Status == query.ReplicaCopying, !r.Voter && r.Status != query.ReplicaRuns:
		// A non-voter that does not run yet is waiting for its copy.
		c.copying++
	case r.Status != query.ReplicaRuns:
		c.stopped++
	case !r.Voter:
		c.learning++
	case r.Leads:
		c.leading++
	default:
		c.following++
	}
}

// tableSpan is a table with its columns and their horizontal extent.
type tableSpan struct {
	table
	columns     []*column
	left, right float32
}

const (
	leastPitch, mostPitch = 7, 64
	mergedPitch           = 40 // the narrowest column that fits a count of tablets
	numberedPitch         = 19 // the narrowest column that fits a tablet's number and its rows
	tableGap              = 12
	healths               = 3
)

// arrangeColumns gives each tablet its own column if there is space. Otherwise it merges the tablets that look the
// same. If that is still too wide, it merges tablets of equal health, and folds the healthiest tables into one.
func (m *Matrix) arrangeColumns(tables []table) {
	const leastTable = 26 // the width that a table needs for its name
	fits := func(pitch float32, titled bool) bool {
		for _, t := range m.tables {
			if titled && len(m.tables) > 1 && float32(len(t.columns))*m.widestPitch() < leastTable {
				return false
			}
		}
		return m.widestPitch() >= pitch
	}
	count, wide := 0, int(m.Grid.Dx()/mergedPitch)
	for _, t := range tables {
		count += t.counts.Tablets
	}
	// The tables must be wide enough for their names, except with a write workload. There it matters more that each
	// tablet keeps its own coloured column.
	needsTitles := !m.key.writing
	m.merged = true
	switch {
	case float32(count)*leastPitch <= m.Grid.Dx() && m.split(tables, nil) && fits(leastPitch, needsTitles):
		m.merged = false
	case 2*len(tables) <= wide && m.split(tables, m.appearanceKey) && fits(mergedPitch, false):
	default:
		m.split(foldTables(tables, m.Grid.Dx(), m.gap()), healthOf)
	}
	m.place()
}

// widestPitch returns the largest column width at which all columns still fit into the grid.
func (m *Matrix) widestPitch() float32 {
	columns := 0
	for _, t := range m.tables {
		columns += len(t.columns)
	}
	return (m.Grid.Dx() - m.gap()*float32(len(m.tables)-1)) / float32(max(1, columns))
}

func (m *Matrix) gap() float32 {
	if m.narrow {
		return tableGap / 2
	}
	return 2 * tableGap
}

// split fills m.tables with columns. Tablets with the same key share a column; with a nil key each tablet has its own.
// It reports false if the columns would not fit even at the smallest width.
func (m *Matrix) split(tables []table, key func([]byte, tablet) []byte) bool {
	m.tables = nil
	// room is the largest number of columns allowed. It is at least 2*healths, so that the last resort, merging tablets
	// by health, always succeeds.
	room := max(int(m.Grid.Dx()/leastPitch), 2*healths)
	var buffer []byte
	for _, t := range tables {
		span, byKey := tableSpan{table: t}, map[string]*column{}
		for _, tablet := range t.tablets {
			var c *column
			if key != nil {
				buffer = key(buffer[:0], tablet)
				c = byKey[string(buffer)]
			}
			if c == nil {
				c = &column{first: tablet, cells: make([]cell, len(m.Rows))}
				byKey[string(buffer)], span.columns = c, append(span.columns, c)
				room--
			}
			m.add(c, tablet)
			if room < 0 {
				return false
			}
		}
		if key == nil {
			sorting.SortStableFunc(span.columns, byHistory)
		} else {
			sorting.SortStableFunc(span.columns, bySize)
		}
		m.tables = append(m.tables, span)
	}
	return true
}

func (m *Matrix) add(c *column, t tablet) {
	running, of := t.Voters()
	running -= t.uncreated
	if c.count == 0 {
		c.health, c.running, c.of = t.Health, running, of
	} else if c.running != running || c.of != of {
		c.of = 0
	}
	c.count++
	for _, r := range t.Replicas {
		c.cells[m.row(r.Server)].add(r)
	}
}

// appearanceKey appends a key that is equal for tablets whose columns would look the same, ignoring which replica leads.
func (m *Matrix) appearanceKey(key []byte, t tablet) []byte {
	folded := byte(0)
	for _, r := range t.Replicas {
		if row := m.row(r.Server); m.Rows[row].Server != 0 {
			key = strconv.AppendBool(append(key, byte(row), byte(r.Status)), r.Voter)
		} else if r.Voter && r.Status == query.ReplicaRuns {
			folded++
		}
	}
	return append(key, folded, byte(t.Health))
}

func healthOf(key []byte, t tablet) []byte { return append(key, byte(t.Health)) }

// byHistory orders columns by properties that hold for the whole trace, so that no column moves during playback. It
// sorts by tablet number, then puts the tablets with the worst health in the trace first, then groups those that began
// on the same servers.
func byHistory(a, b *column) int {
	x, y := a.first, b.first
	byServers := slices.CompareFunc(firstPlacement(x), firstPlacement(y), func(r, s query.TabletReplica) int {
		return cmp.Compare(r.Server, s.Server)
	})
	return cmp.Or(cmp.Compare(x.Number, y.Number), cmp.Compare(worst(y), worst(x)), byServers)
}

func worst(t tablet) (health query.Health) {
	for _, s := range t.Statuses {
		health = max(health, s.Health)
	}
	return health
}

func firstPlacement(t tablet) []query.TabletReplica {
	for _, s := range t.Statuses {
		if !s.Partial {
			return s.Replicas
		}
	}
	return t.Replicas
}

func bySize(a, b *column) int {
	return cmp.Or(cmp.Compare(b.health, a.health), cmp.Compare(b.count, a.count))
}

// columnsByHealth returns how many columns a table needs if its tablets are merged by health.
func (t table) columnsByHealth() (n int) {
	healthy := t.counts.Tablets - t.counts.Unavailable - t.counts.UnderReplicated
	for _, count := range []int{healthy, t.counts.UnderReplicated, t.counts.Unavailable} {
		n += min(1, count)
	}
	return n
}

// foldTables keeps as many tables as fit into the given width, room, preferring the least healthy. It combines the rest
// into one table. It assumes that a kept table needs one column for each state of health among its tablets, and at
// least two columns.
func foldTables(tables []table, room, gap float32) []table {
	tables = slices.Clone(tables)
	sorting.SortStableFunc(tables, func(a, b table) int {
		return cmp.Or(
			cmp.Compare(b.counts.Unavailable, a.counts.Unavailable),
			cmp.Compare(b.counts.UnderReplicated, a.counts.UnderReplicated),
		)
	})
	keep := 0
	for room -= healths * mergedPitch; keep < len(tables); keep++ {
		room -= float32(max(2, tables[keep].columnsByHealth()))*mergedPitch + gap
		if room < 0 {
			break
		}
	}
	if keep >= len(tables)-1 {
		return tables
	}
	rest := table{others: len(tables) - keep, alone: keep == 0}
	for _, t := range tables[keep:] {
		rest.counts.Tablets += t.counts.Tablets
	}
	rest.tablets = make([]tablet, 0, rest.counts.Tablets)
	for _, t := range tables[keep:] {
		rest.tablets = append(rest.tablets, t.tablets...)
		rest.leaderless = rest.leaderless || t.leaderless
		rest.size += t.size
		rest.atLeast = rest.atLeast || t.atLeast
		rest.counts.Unknown += t.counts.Unknown
		rest.counts.Unavailable += t.counts.Unavailable
		rest.counts.UnderReplicated += t.counts.UnderReplicated
	}
	return append(tables[:keep], rest)
}

// place sets the width of the columns, and positions the tables and columns from left to right.
func (m *Matrix) place() {
	m.pitch = m.widestPitch()
	if (len(m.tables) == 1 || !m.merged) && !m.key.large {
		m.pitch = min(m.pitch, 2*mostPitch)
	}
	// Leave space for the tablets that the trace creates later.
	if all := m.key.tablets; !m.merged && m.hues.count > 0 && len(all.All) <= fewTablets {
		gaps := m.gap() * float32(len(all.Tables())-1)
		m.pitch = min(m.pitch, max(numberedPitch, (m.Grid.Dx()-gaps)/float32(len(all.All))))
	}
	m.numbered = !m.merged && m.hues.count > 0 && m.pitch >= numberedPitch
	x := m.Grid.Min.X
	for i := range m.tables {
		t := &m.tables[i]
		t.left = paint.Round(x)
		for _, c := range t.columns {
			c.left = x
			x += m.pitch
		}
		t.right = paint.Round(x)
		x += m.gap()
	}
}
