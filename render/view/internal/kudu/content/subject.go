package content

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/viewmodel"
)

// shownKeys is how the keys of the cells begin that the picture can show.
var shownKeys = []string{
	string(vocab.Table), string(vocab.Tablet), string(vocab.Replicas), string(vocab.Reported), string(vocab.Server),
	string(vocab.UUID), string(vocab.Replica), string(vocab.Tasks), string(vocab.Locations),
	vocab.KeyRebuilt, vocab.KeyConfig, vocab.KeyLastEntry,
}

// Shows reports whether the picture has a place for a subject.
func Shows(s query.Subject) bool {
	begins := func(prefix string) bool { return strings.HasPrefix(s.Name, prefix) }
	return s.Kind != query.CellSubject || slices.ContainsFunc(shownKeys, begins)
}

// ShelfOf returns the shelf of a master that a subject is on, and false if it is on none.
func ShelfOf(s query.Subject) (trace.Shelf, bool) {
	switch s.Kind {
	case query.EntrySubject, query.DroppedSubject:
		return trace.Disk, true
	case query.FullReportsSubject:
		return trace.Memory, true
	}
	isTask := strings.HasPrefix(s.Name, string(vocab.Tasks))
	return s.Shelf, s.Kind == query.ShelfSubject || s.Kind == query.CellSubject && Shows(s) && !isTask
}

// about reports whether the stop in sight has a subject of some kinds at a node.
func about(f *viewmodel.Frame, n trace.NodeID, kinds ...query.SubjectKind) bool {
	return slices.ContainsFunc(f.Focus.Subjects, func(s query.Subject) bool { return s.Node == n && slices.Contains(kinds, s.Kind) })
}

// aboutCell reports whether the stop in sight is about a node's cell whose key begins in some way.
func aboutCell(f *viewmodel.Frame, n trace.NodeID, prefix string) bool {
	return slices.ContainsFunc(f.Focus.Subjects, func(s query.Subject) bool {
		return s.Kind == query.CellSubject && s.Node == n && strings.HasPrefix(s.Name, prefix)
	})
}

// closeIdleMasters leaves only those masters open that are the subject, or that the viewer has clicked.
func (w *World) closeIdleMasters(o Options) {
	var withoutTablets []*Master
	for i := range w.Masters {
		m := &w.Masters[i]
		clicked := m.ID == o.Opened || m.ID == m.Frame.Selected
		if clicked || m.isInFocus() {
			continue
		}
		m.Closed = !w.standsOut(m)
		if m.Frame.Unscripted() {
			withoutTablets = append(withoutTablets, m)
		}
	}
	for i := range w.Masters {
		w.compareDisk(&w.Masters[i])
	}
	for _, m := range withoutTablets { // Where the tablets are has no part in what makes a master stand out.
		for j := range m.Disk.Tables {
			m.Disk.Tables[j].Tablets = nil
		}
	}
}

// compareDisk compares a closed master's disk with the open ones that list any table. Of several equal ones it prefers
// that of a master which is not stale.
func (w *World) compareDisk(m *Master) {
	for _, other := range w.Masters {
		listsTables := !other.Closed && len(other.Disk.Tables)+len(other.Disk.Changes) > 0
		if !m.Closed || !listsTables {
			continue
		}
		m.BesideOpenDisk = true
		if m.Disk.sameCatalog(other.Disk) && (m.SameDiskAs == nil || m.SameDiskAs.Stale()) {
			m.SameDiskAs = other.Node
		}
	}
}

// isInFocus reports whether the stop or the chosen diagram is about a master.
func (m *Master) isInFocus() bool {
	f := m.Frame
	names := func(s query.Subject) bool { return s.Node == m.ID || s.Peer == m.ID }
	if slices.ContainsFunc(f.Focus.Subjects, names) {
		return true
	}
	switch f.Focus.Diagram {
	case query.LogDiagram, query.MembersDiagram:
		return f.Focus.Tablet == ""
	case query.TabletsDiagram:
		return false
	case query.MapDiagram:
		isMaster := func(n trace.NodeID) bool { return f.Trace().Node(n).Kind == trace.Master }
		if !f.Unscripted() && !slices.ContainsFunc(f.Focus.Nodes, isMaster) {
			return m.ID == f.State.DefaultSubject(f.Group)
		}
	}
	return slices.Contains(f.Focus.Nodes, m.ID)
}

// standsOut reports whether a master's own state makes it the subject.
func (w *World) standsOut(m *Master) bool {
	f := m.Frame
	// What a stale leader lacks is seen only beside what the real one has.
	if m.Leads() && slices.ContainsFunc(w.Masters, func(other Master) bool { return other.Stale() }) {
		return true
	}
	if !f.Unscripted() {
		return false
	}
	misled := func(c Client) bool { return c.wasMisledBy(m.ID) }
	lacksReports := m.Stuck != nil && m.Stuck.Obstacle != vocab.NoSpareServer
	return w.Election.Candidate == m.ID || m.Rebuild.UnderWay() || lacksReports || slices.ContainsFunc(w.Clients, misled)
}

func (c Client) wasMisledBy(master trace.NodeID) bool {
	return c.HasOutcome && c.Wrong() && c.Frame.Trace().Events[c.Return].Peer == master
}

// keepCauseOfWrongAnswers marks the table that a master has wrongly denied, for as long as that answer is shown and the
// memory lacks it. A stale leader steps down within milliseconds, and a live run has no stop at which to see it before.
func (w *World) keepCauseOfWrongAnswers() {
	for i := range w.Masters {
		m := &w.Masters[i]
		t := m.Frame.Trace()
		for _, c := range w.Clients {
			if !m.Frame.Unscripted() || !c.wasMisledBy(m.ID) || t.Text(t.Events[c.Return].Text) != vocab.ResultNotFound {
				continue
			}
			name := label.OperationOf(t, c.Invoke).Object
			hasIt := slices.ContainsFunc(m.Memory.Tables, func(table Table) bool { return table.Name == name })
			if !hasIt && !slices.Contains(m.Memory.Lacks, name) {
				m.Memory.Lacks = append(m.Memory.Lacks, name)
			}
		}
	}
}
