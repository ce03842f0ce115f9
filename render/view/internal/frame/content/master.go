package content

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/frame/viewmodel"
)

// Master is a Kudu master, with the contents of its disk and its memory.
type Master struct {
	*viewmodel.Node
	Disk   Disk
	Memory Memory
	Plain  []viewmodel.PlainCells
	// LostVote is true if the master has lost its disk while the other masters still list its old identity.
	LostVote bool
	// Stuck is the task that the master could not send at its latest try, or nil. It may have been given up.
	Stuck *Task
	// Tasks lists the requests that the master has yet to send to tablet servers. It is filled only if ListsTasks is
	// true, which means that the stop is about the tasks and none of them is stuck.
	Tasks      []Task
	ListsTasks bool
	// Closed is true if the picture is not about this master. Its disk and memory are then drawn as a short summary.
	Closed bool
	// BesideOpenDisk is true if this master is drawn as a summary (it is Closed) while another master's tables are
	// listed in full. The viewer could then think that this master lacks those tables. To prevent that, SameDiskAs
	// names a fully drawn master with the same catalog. It is nil if there is none.
	BesideOpenDisk bool
	SameDiskAs     *viewmodel.Node
	Rebuild        Rebuild
}

// Table is a table in a master's catalog.
type Table struct {
	Name    string
	Version vocab.Version // Version is the table's schema version, or NoVersion if none is to be drawn.
	Tablets []Tablet      // Tablets is filled only for a table on disk.
	Columns string        // Columns is filled only for a table on disk.
	Request string        // Request is the id of the request that created the table, if the disk stores it.
}

// Tablet is what a master's disk, a master's memory or a client's cache records about a tablet.
type Tablet struct {
	vocab.TabletName
	Pending bool   // The tablet is not running yet.
	Leader  string // Leader is empty if no leader is recorded.
	Version vocab.Version
	// Outdated is true if a memory names a leader, and another replica leads the tablet by now.
	Outdated bool

	record string // record is the tablet's whole row on disk, including its replicas. It is used to compare two disks.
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
	m.Disk, m.Memory, m.Plain = r.readDisk(), r.readMemory(), r.PlainCells()
	m.LostVote = r.Account == nil && lostVote(r.Node)
	if tasks := ReadTasks(r.Node); tasks.Stuck > 0 && r.Leads() {
		m.Stuck = &tasks.Latest
	} else {
		m.Tasks, m.ListsTasks = tasksInFocus(r.Node, r.isCloseUp() && r.Frame.History.Altered && !r.known.MapsLeaders)
	}
	// Where the picture lists the master's tasks, it must not add one that the master has given up.
	if m.Stuck == nil && !m.ListsTasks && r.Leads() {
		m.Stuck = r.lostAlter()
	}
	return m
}

func (r masterReader) isCloseUp() bool { return slices.Contains(r.CloseUp, r.ID) }

// tablets returns the tablets in the master's catalog, without those that are gone.
func (r masterReader) tablets() []query.Tablet {
	isAbsent := func(t query.Tablet) bool { return t.State == "" || t.State.Gone() }
	return slices.DeleteFunc(slices.Clone(r.known.Tablets), isAbsent)
}

// tables returns the tables on the master's disk or in its memory, oldest first, so that a new table moves no other
// table in the picture.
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
	sorting.SortStableFunc(all, func(a, b Table) int { return age[b.Name] - age[a.Name] })
	return all
}

// lacks returns the names of the tables to draw as missing from the master's disk or memory. For the memory of a stale
// leader these are all the missing tables. Otherwise they are only those that the stop points at.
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
