package timeline

import (
	"slices"
	"strings"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// ShowsPeerUp reports whether a fact shows that its peer's process ran. Kudu has no line for a peer that is back, so
// anything counts that came from it.
func ShowsPeerUp(f *Fact) bool {
	switch f.Statement.Reason {
	case text.ReasonRegisters, text.ReasonUnknownServer, text.ReasonTabletRuns, text.ReasonTabletPlaced,
		text.ReasonFindsMaster, text.ReasonFullReport, text.ReasonReportRequested,
		text.ReasonPeerAnswers, text.ReasonAnswersAsOther, text.ReasonServesCopy, text.ReasonCopyBegins:
		return true
	}
	return ShowsPeerRan(f) || PeerAnswered(f)
}

// HasConfig reports whether a fact gives the members of its group: a replica's own, or as reported to a master.
func HasConfig(f *Fact) bool {
	reason := f.Statement.Reason
	return f.Kind == text.Members || reason == text.ReasonTabletRuns || reason == text.ReasonTabletPlaced
}

// Verb is what a master is asked to do with a table, or has done.
type Verb string

// The verbs that stages look for. Package kudu lists all.
const (
	Create  Verb = "create"
	Alter   Verb = "alter"
	Rename  Verb = "rename"
	Delete  Verb = "delete"
	Altered Verb = "altered"
)

// TableChange is a change of Kudu's catalog.
type TableChange struct {
	Verb           Verb
	Table, NewName string // they differ only for Rename
}

// TableChangeOf returns the change that a fact tells of. It is zero for none.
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

// NewUUID is the first line which shows that a server of Kudu has another UUID. It makes one when its disk is empty.
type NewUUID struct {
	Node roster.NodeIndex
	ID   string
	At   corrected.Time
	Ref  logfile.Ref
}

// NewUUIDs finds them, in the order of the facts.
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
