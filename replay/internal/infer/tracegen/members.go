package tracegen

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/read/timeline"
)

// members tells a configuration that differs from the one before. A member of Kudu that joins goes through all those that
// led to the last one, as it reads them in the log that it is sent.
func (n *emitter) members(f *timeline.Fact) {
	voters := format.Clip(vocab.VoterList(n.namesOf(f.Statement.Yes)).String())
	node, group := n.ids[f.Node], n.group(f)
	index := strconv.FormatUint(f.Statement.Index, 10)
	same := n.b.HasCell(node, group, trace.Disk, vocab.KeyVoters, voters)
	if voters == "" || same && (f.Statement.Index == 0 || n.b.HasCell(node, group, trace.Disk, vocab.KeyConfigIndex, index)) {
		return
	}
	words := "its configuration: " + voters
	if same {
		words = "its configuration has index " + index + ": " + voters
	}
	if len(f.Statement.No) > 0 {
		words += "; without a vote " + strings.Join(n.namesOf(f.Statement.No), ", ")
	}
	n.emit(f, trace.Event{Kind: trace.Note, Cause: trace.NoEvent, Group: group}, format.Clip(words))
	n.b.SetCell(node, group, trace.Disk, vocab.KeyVoters, voters)
	if f.Statement.Index > 0 {
		n.b.SetCell(node, group, trace.Disk, vocab.KeyConfigIndex, index)
	} else {
		n.b.RemoveCell(node, group, trace.Disk, vocab.KeyConfigIndex)
	}
}

// namesOf returns the names of nodes, in their order. One that the logs tell nothing else of goes by its identity.
func (n *emitter) namesOf(ids []string) (names []string) {
	for _, id := range election.BoundedVoters(ids) {
		if i, ok := n.roster.Index[id]; ok {
			id = n.name(i)
		}
		if !slices.Contains(names, id) {
			names = append(names, id)
		}
	}
	sorting.Sort(names)
	return names
}
