package diagram

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// tallies returns the counts of votes and acknowledgements at a group's candidates and leaders. Counts still short of a
// majority come first. The log diagram omits elections that are already won.
func (d *Diagram) tallies(g trace.GroupID) (all []query.Tally) {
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
	slices.SortStableFunc(all, func(a, b query.Tally) int {
		return cmp.Or(decided[a.Reached()]-decided[b.Reached()], cmp.Compare(b.Term, a.Term))
	})
	return all
}

// tallyText describes a count of votes or acknowledgements, names who gave them, and says whether they are a majority.
func (d *Diagram) tallyWords(t query.Tally, g trace.GroupID) []string {
	count := fmt.Sprintf("%d of %d", len(t.Have), t.Voters)
	short := fmt.Sprintf("%s has %s votes in term %d", d.name(t.Node), count, t.Term)
	brief := short
	switch t.Kind {
	case query.PreVotes:
		short = fmt.Sprintf("%s has %s pre-votes for term %d", d.name(t.Node), count, t.Term)
		brief = short
	case query.Acknowledgements:
		brief = fmt.Sprintf("%s has %s acks for entry %d", d.name(t.Node), count, t.Index)
		short = fmt.Sprintf("%s has %s acknowledgements for entry %d", d.name(t.Node), count, t.Index)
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
	who := " (" + list(names) + ")"
	return []string{short + who + verdict, brief + who + verdict, brief + verdict, brief}
}

func (d *Diagram) talliesText(g trace.GroupID) (lines []string) {
	for _, t := range d.tallies(g) {
		lines = append(lines, d.tallyWords(t, g)[0]+".")
	}
	return lines
}
