package timeline

import (
	"slices"
	"strings"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// ShowsPeerUp reports whether a fact shows that its peer's process was running. Kudu does not log that a peer has come
// back, so any message from the peer counts.
func ShowsPeerUp(f *Fact) bool {
	switch f.Statement.Reason {
	case text.ReasonRegisters, text.ReasonUnknownServer, text.ReasonTabletRuns, text.ReasonTabletPlaced,
		text.ReasonFindsMaster, text.ReasonFullReport, text.ReasonReportRequested,
		text.ReasonPeerAnswers, text.ReasonAnswersAsOther, text.ReasonServesCopy, text.ReasonCopyBegins:
		return true
	}
	return ShowsPeerRan(f) || PeerAnswered(f)
}

// HasConfig reports whether a fact lists the members of its Raft group. The list may be logged by a replica, or by a
// Kudu master to which a replica reported it.
func HasConfig(f *Fact) bool {
	reason := f.Statement.Reason
	return f.Kind == text.Members || reason == text.ReasonTabletRuns || reason == text.ReasonTabletPlaced
}

// Verb is an operation on a table that a Kudu master was asked to perform, or has completed.
type Verb string

// These are the table operations that later stages look for. Package kudu produces others as well.
const (
	Create  Verb = "create"
	Alter   Verb = "alter"
	Rename  Verb = "rename"
	Delete  Verb = "delete"
	Altered Verb = "altered"
)

// TableChange is a change to one table in Kudu's catalog.
type TableChange struct {
	Verb           Verb
	Table, NewName string // NewName equals Table unless Verb is Rename.
}

// TableChangeOf returns the change to a Kudu table that a fact reports, or the zero value if it reports none.
func TableChangeOf(f *Fact) TableChange {
	if f.Kind != text.Catalog {
		return TableChange{}
	}
	verb, table, _ := strings.Cut(f.Statement.Text, " ")
	change := TableChange{Verb: Verb(verb), Table: table, NewName: table}
	if change.Verb == Rename {
		change.Table, change.NewName, _ = strings.Cut(table, text.Becomes)
	}
	return change
}

// NewUUID is the first line that shows a Kudu server under a new UUID. A server generates one when it starts with an
// empty disk.
type NewUUID struct {
	Node roster.NodeIndex
	ID   string
	At   corrected.Time
	Ref  logfile.Ref
}

// NewUUIDs returns the first appearance of each UUID that replaced a Kudu server's earlier one, in the order of the
// facts.
func NewUUIDs(ro *roster.Roster, facts []Fact) (all []NewUUID) {
	awaited := map[string]bool{}
	for i := range ro.Nodes {
		if p := &ro.Nodes[i]; p.OfKudu() && len(p.FormerIDs) > 0 {
			for _, id := range slices.Concat(p.FormerIDs[1:], []string{p.ID}) {
				awaited[id] = true
			}
		}
	}
	for i := 0; i < len(facts) && len(awaited) > 0; i++ {
		f := &facts[i]
		if f.Statement == nil {
			continue
		}
		for _, id := range [...]string{f.Statement.Node, f.Statement.Peer} {
			if awaited[id] {
				delete(awaited, id)
				all = append(all, NewUUID{Node: ro.Index[id], ID: id, At: f.At, Ref: f.Ref})
			}
		}
	}
	return all
}
