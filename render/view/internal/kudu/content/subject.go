package content

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/shown"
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
func about(f *shown.Frame, n trace.NodeID, kinds ...query.SubjectKind) bool {
	return slices.ContainsFunc(f.Focus.Subjects, func(s query.Subject) bool { return s.Node == n && slices.Contains(kinds, s.Kind) })
}

// aboutCell reports whether the stop in sight is about a node's cell whose key begins in some way.
func aboutCell(f *shown.Frame, n trace.NodeID, prefix string) bool {
	return slices.ContainsFunc(f.Focus.Subjects, func(s query.Subject) bool {
		return s.Kind == query.CellSubject && s.Node == n && strings.HasPrefix(s.Name, prefix)
	})
}
