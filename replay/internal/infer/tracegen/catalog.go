package tracegen

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// What a master of Kudu has in memory, in the cells that simulated masters have: the tables that it loaded or changed, and
// the tablet servers that registered with it. One that no longer leads keeps them, and answers from them if it still
// believes to lead: KUDU-3266.
//
// At the usual level masters log what they are asked for, not whether they did it. That shows in what they do next: tablets
// of a new table run, those of a deleted one are deleted by the thread that was asked for it.

const (
	softDeleted = string(vocab.SoftDeleted) // as Kudu calls a deleted table that can be recalled
	// mostCells is how many cells a node may have before further tables stay out of them.
	mostCells = 1024
)

// ddl is a change of the catalog that a master was asked for.
type ddl struct {
	verb  timeline.Verb
	table string
	to    string // its new name
	was   string // what was known of the table
	at    corrected.Time
	burst int // those with the same number were asked for at once
}

// catalogLog is what one master's log has told of its catalog since it last loaded it.
type catalogLog struct {
	asked map[timeline.Thread]ddl // by thread: the last request
	// creations and renames are requests of which nothing came yet. A new partition is a creation without a table.
	creations, renames []ddl
	latest             corrected.Time // when the last creation was asked for
	burst              int
	// whole says that all tables were loaded before, exact that the log has the lines of the debug levels, which tell what was done.
	whole, exact bool
}

// catalogOf returns what a node's log has told.
func (n *emitter) catalogOf(nodeIndex roster.NodeIndex) *catalogLog {
	c := n.catalogs[nodeIndex]
	if c == nil {
		c = &catalogLog{asked: map[timeline.Thread]ddl{}}
		n.catalogs[nodeIndex] = c
	}
	return c
}

// remembers has a master's memory follow one of its notes, which is the last event.
func (n *emitter) remembers(f *timeline.Fact) {
	reason := f.Statement.Reason
	switch {
	case f.Kind == text.Catalog:
		n.changes(f)
	case f.Kind != text.Note:
	case reason == text.ReasonRegisters:
		n.hasServer(f, "registered")
	case reason == text.ReasonLoadsCatalog:
		n.forgetTables(n.ids[f.Node])
		delete(n.catalogs, f.Node)
		n.catalogOf(f.Node).whole = true
	case reason == text.ReasonLoadsTable:
		n.hasTable(f, timeline.LoadedTable(f.Statement), "loaded")
	case reason == text.ReasonTabletPlaced:
		n.followConfig(f)
	case reason == text.ReasonTabletRuns:
		n.followConfig(f)
		if _, known := n.b.Cell(n.ids[f.Node], n.catalog(), trace.Memory, vocab.Server.Key(n.name(f.Peer))); !known {
			n.hasServer(f, "registered") // else it would not have been listened to
		}
		n.runsTablet(f)
	case reason == text.ReasonTabletDeleted:
		n.drop(n.tablets.byID[timeline.DeletedTablet(f.Statement)], f.At)
		if d := n.catalogOf(f.Node).asked[f.Thread()]; d.verb == timeline.Delete {
			n.lacksTable(f, d.table)
		}
	case reason == text.ReasonChangeFailed:
		n.failed(f)
	}
}

// changes takes in a change of the catalog: asked for, or done.
func (n *emitter) changes(f *timeline.Fact) {
	c := n.catalogOf(f.Node)
	verb, table, named := timeline.TableOperation(f.Statement)
	if !named {
		return // the lines with the name are missing
	}
	switch verb {
	case timeline.Created:
		c.exact = true
		n.hasTable(f, table, string(verb))
	case timeline.Deleted:
		c.exact = true
		n.lacksTable(f, table)
	case timeline.Altered: // a new name alone leaves no line
		if i := slices.IndexFunc(c.renames, func(d ddl) bool { return d.to == table }); i >= 0 {
			n.lacksTable(f, c.renames[i].table)
			c.renames = slices.Delete(c.renames, i, i+1)
		}
		n.hasTable(f, table, "v"+format.Number(f.Statement.Index))
	default:
		n.asksFor(f, c, verb, table)
	}
}

// asksFor takes in a request. What needs a table that is there, or a name that is free, is refused without a word.
func (n *emitter) asksFor(f *timeline.Fact, c *catalogLog, verb timeline.Verb, table string) {
	const most = 1000      // at a time
	const atOnce = 100_000 // from one to the next: it takes as long until a new table has its first tablet, or longer
	d := ddl{verb: verb, table: table, at: f.At}
	if verb == timeline.Rename {
		change := timeline.TableChangeOf(f)
		d.table, d.to = change.Table, change.NewName
	}
	d.was = n.knownTable(f, d.table)
	switch {
	case verb == timeline.Create && d.was == "", verb == timeline.Alter && f.Statement.Index > 0:
		c.burst += numeric.Bit(d.at.Sub(c.latest) > atOnce)
		c.latest, d.burst = d.at, c.burst
		c.creations = append(c.creations[max(0, len(c.creations)-most):], d)
	case verb == timeline.Rename && n.knownTable(f, d.to) == "":
		c.renames = append(c.renames[max(0, len(c.renames)-most):], d)
	case verb == timeline.SoftDelete && d.was != "":
		n.hasTable(f, table, softDeleted) // unless the same thread goes on to delete it
	case verb == timeline.Recall:
		n.recalled(f)
	}
	c.asked[f.Thread()] = d
}

// runsTablet takes in that a new tablet runs: most often of the table that was asked for last. One that was asked for before
// and not at once with it was refused, or is slow.
func (n *emitter) runsTablet(f *timeline.Fact) {
	c := n.catalogOf(f.Node)
	last := len(c.creations) - 1
	if last < 0 || c.exact {
		return
	}
	d := c.creations[last]
	c.creations = slices.DeleteFunc(c.creations[:last], func(o ddl) bool { return o.burst < d.burst })
	if d.verb == timeline.Create {
		n.hasTable(f, d.table, chronicle.CreatedTable)
	}
}

// failed takes back what the same thread was asked for: "an error occurred while writing to the sys-catalog".
func (n *emitter) failed(f *timeline.Fact) {
	c := n.catalogOf(f.Node)
	d := c.asked[f.Thread()]
	same := func(o ddl) bool { return o == d }
	c.creations, c.renames = slices.DeleteFunc(c.creations, same), slices.DeleteFunc(c.renames, same)
	if d.verb == timeline.SoftDelete && d.was != "" {
		n.hasTable(f, d.table, d.was)
	}
}

// recalled takes in that a soft-deleted table was recalled. The request names it by an id that no other line may have.
func (n *emitter) recalled(f *timeline.Fact) {
	for _, cell := range slices.Clone(n.b.Node(n.ids[f.Node]).Cells) {
		if n.b.Text(cell.Text) == softDeleted {
			n.hasTable(f, strings.TrimPrefix(n.b.Text(cell.Key), string(vocab.Table)), softDeleted+", perhaps recalled")
		}
	}
}

func (n *emitter) hasServer(f *timeline.Fact, state string) {
	if f.Peer != roster.None {
		n.b.SetCell(n.ids[f.Node], n.catalog(), trace.Memory, vocab.Server.Key(n.name(f.Peer)), state)
	}
}

// catalog is the raft group in which masters keep the catalog.
func (n *emitter) catalog() trace.GroupID { return n.b.Group(trace.SysCatalog) }

// knownTable returns what is known of a table in a master's memory, empty for nothing.
func (n *emitter) knownTable(f *timeline.Fact, name string) string {
	known, _ := n.b.Cell(n.ids[f.Node], n.catalog(), trace.Memory, vocab.Table.Key(name))
	return known
}

func (n *emitter) hasTable(f *timeline.Fact, name, state string) {
	node, group := n.ids[f.Node], n.catalog()
	full := len(n.b.Node(node).Cells) >= mostCells
	if !full || n.knownTable(f, name) != "" {
		n.b.SetCell(node, group, trace.Memory, vocab.Table.Key(name), state)
	}
	if (full || !n.catalogOf(f.Node).whole) && !n.b.HasCell(node, group, trace.Memory, vocab.KeyMoreTables, "not known") {
		n.b.SetCell(node, group, trace.Memory, vocab.KeyMoreTables, "not known")
	}
}

func (n *emitter) lacksTable(f *timeline.Fact, name string) {
	n.b.RemoveCell(n.ids[f.Node], n.catalog(), trace.Memory, vocab.Table.Key(name))
}

func (n *emitter) forgetTables(node trace.NodeID) {
	for _, c := range slices.Backward(slices.Clone(n.b.Node(node).Cells)) { // the last one leaves without moving others
		if key := n.b.Text(c.Key); c.Shelf == trace.Memory && (strings.HasPrefix(key, string(vocab.Table)) || key == vocab.KeyMoreTables) {
			n.b.RemoveCell(node, c.Group, trace.Memory, key)
		}
	}
}
