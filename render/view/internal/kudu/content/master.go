package content

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/viewmodel"
)

// Master is one with what it holds.
type Master struct {
	*viewmodel.Node
	Disk   Disk
	Memory Memory
	// LostVote says that the others still list it with a disk that it has lost.
	LostVote bool
	// Stuck is the task that it tries again and again without sending it, nil for none.
	Stuck *Task
	// Tasks is all that it has yet to ask of the servers. ListsTasks says that the stop is about them, and that none is stuck.
	Tasks      []Task
	ListsTasks bool
	// Closed is true if the picture is not about this master. Its disk and memory are then drawn as a short summary.
	Closed bool
	// BesideOpenDisk says that it is closed while another master's tables are listed. A mere summary would then look like a
	// disk without them. SameDiskAs is such a master with an equal catalog, or nil.
	BesideOpenDisk bool
	SameDiskAs     *viewmodel.Node
	Rebuild        Rebuild
}

// Table is one in a master's catalog.
type Table struct {
	Name    string
	Version vocab.Version // NoVersion where versions do not matter
	Tablets []Tablet      // on disk
	Request string        // the id of the create, where the disk has that
}

// Tablet is what one shelf says of a tablet.
type Tablet struct {
	vocab.TabletName
	Pending bool   // it does not run yet
	Leader  string // empty if the shelf names none
	Version vocab.Version

	record string // all that a disk has of it, including its replicas, for comparing two disks
}

type masterReader struct {
	*viewmodel.Node
	Options
	known    query.ReplicaMap
	versions bool
	rebuild  Rebuild
}

func (r masterReader) read() Master {
	m := Master{Node: r.Node}
	if r.Frame.Finding() || r.Stranger() {
		return m
	}
	r.rebuild = readRebuild(r.Node)
	m.Rebuild = r.rebuild
	m.Disk, m.Memory, m.LostVote = r.readDisk(), r.readMemory(), lostVote(r.Node)
	if tasks := ReadTasks(r.Node); tasks.Stuck > 0 && r.Leads() {
		m.Stuck = &tasks.Latest
	} else {
		m.Tasks, m.ListsTasks = tasksInFocus(r.Node)
	}
	return m
}

// tablets returns those in the master's catalog.
func (r masterReader) tablets() []query.Tablet {
	isAbsent := func(t query.Tablet) bool { return t.State == "" || t.State.Gone() }
	return slices.DeleteFunc(slices.Clone(r.known.Tablets), isAbsent)
}

// tables returns those on a shelf in the order of their tablets, so that a new table moves no other.
func (r masterReader) tables(shelf trace.Shelf) (all []Table) {
	for _, name := range r.Frame.State.Tables(r.ID, shelf) {
		all = append(all, Table{Name: name, Version: query.NoVersion})
	}
	if len(all) < 2 || len(r.known.Tablets) == 0 {
		return all
	}
	tablets := r.Frame.State.AllTablets().All
	age := map[string]int{}
	for _, t := range r.known.Tablets {
		if t.Number != 1 {
			continue
		}
		if i := slices.IndexFunc(tablets, func(h *query.TabletHistory) bool { return h.Tablet == t.Tablet }); i >= 0 {
			age[t.StoredTable], age[t.Table] = len(tablets)-i, len(tablets)-i
		}
	}
	slices.SortStableFunc(all, func(a, b Table) int { return age[b.Name] - age[a.Name] })
	return all
}

// lacks returns the tables that a shelf is without, where the stop is about that. The memory of a stale leader is
// always about that.
func (r masterReader) lacks(shelf trace.Shelf) (names []string) {
	f := r.Frame
	always := shelf == trace.Memory && r.Stale()
	if !always && !aboutCell(f, r.ID, string(vocab.Table)) || f.Lens {
		return nil
	}
	for _, belief := range f.State.Beliefs(r.ID, f.Group, f.Now()) {
		if belief.Topic == query.TablesInMemory || belief.Topic == query.TablesOnDisk && shelf == trace.Disk {
			names = append(names, belief.Missing...)
		}
	}
	held := f.State.Tables(r.ID, shelf)
	return slices.DeleteFunc(names, func(name string) bool {
		cell := query.Subject{Kind: query.CellSubject, Node: r.ID, Shelf: shelf, Name: vocab.Table.Key(name)}
		isSubject := slices.ContainsFunc(f.Focus.Subjects, func(s query.Subject) bool { return s.Includes(cell) })
		return !always && !isSubject || slices.Contains(held, name)
	})
}
