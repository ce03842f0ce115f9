package statetext

import (
	"cmp"
	"fmt"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// tallies returns the counts of votes and acknowledgements at a group's candidates and leaders. Counts still short of a
// majority come first. The log diagram omits elections that are already won.
func (d *diagram) tallies(g trace.GroupID) (all []query.Tally) {
	if g == 0 {
		return nil
	}
	for _, n := range d.Hosts(g) {
		if t, ok := d.Acknowledgements(n, g); ok {
			all = append(all, t)
		}
		if t, ok := d.Votes(n, g); ok && (d.Diagram != query.LogDiagram || !t.Reached()) {
			all = append(all, t)
		}
	}
	decided := map[bool]int{true: 1}
	sorting.SortStableFunc(all, func(a, b query.Tally) int {
		return cmp.Or(decided[a.Reached()]-decided[b.Reached()], cmp.Compare(b.Term, a.Term))
	})
	return all
}

// tallyText describes a count of votes or acknowledgements, names who gave them, and says whether they are a majority.
func (d *diagram) tallyText(t query.Tally, g trace.GroupID) string {
	counted := fmt.Sprintf("votes in term %d", t.Term)
	switch t.Kind {
	case query.PreVotes:
		counted = fmt.Sprintf("pre-votes for term %d", t.Term)
	case query.Acknowledgements:
		counted = fmt.Sprintf("acknowledgements for entry %d", t.Index)
	}
	verdict := ": a majority"
	if !t.Reached() {
		verdict = fmt.Sprintf(": it needs %d", t.Majority)
	}
	names := d.names(t.Have)
	for i, voter := range t.Have {
		if d.ListsFormer(t.Node, voter, g) {
			names[i] += "'s lost disk"
		}
	}
	return fmt.Sprintf("%s has %d of %d %s (%s)%s", d.name(t.Node), len(t.Have), t.Voters, counted, list(names), verdict)
}

func (d *diagram) talliesText(g trace.GroupID) (lines []string) {
	for _, t := range d.tallies(g) {
		lines = append(lines, d.tallyText(t, g)+".")
	}
	return lines
}
