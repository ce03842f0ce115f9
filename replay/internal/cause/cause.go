// Package cause is the stage of an import that says what went wrong: which processes ended or were paused, which disks were slow, which
// links were cut. It judges by package evidence. What a log states comes before what is inferred, and where the evidence fits several
// causes the fault is of the unknown kind.
package cause

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/align"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/evidence"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/pause"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/report"
)

// Fault is one cause. Its fields are those of report.Cause. Nodes are ids, as a nemesis may name nodes that no log knows.
type Fault struct {
	Cluster       int
	Kind          report.CauseKind
	Nodes, Others []string
	Links         [][2]string
	Spans         []Span
	Stated        bool
	Injected      bool
	Sync          int64
	Reason        string
	Candidates    []report.CauseKind
	Refs          []logfile.Ref
	Failures      []Failure // of links, which show it

	recurs int64 // the same fault within this time is one with several spans
}

// Span is a time in which a fault held. It is open if the logs do not show its end.
type Span struct {
	corrected.Span
	Open bool
}

// Input is what the stages before have made. Facts are in the order of time.
type Input struct {
	Nodes    *roster.Roster
	Clocks   *align.Clocks
	Facts    []timeline.Fact
	Evidence *evidence.Record
	Pauses   []pause.Pause
}

// Result is what went wrong.
type Result struct {
	Faults []Fault // by their beginnings
	// Teardown is when the members of a cluster began to end together, at the end of its logs.
	Teardown map[int]corrected.Time
}

// finder is the search for faults. Those of nodes come first, as they explain what their links lost.
type finder struct {
	Input
	Result
	absent [][]corrected.Span // by node: when it did not run
	slow   [][]corrected.Span // by node: when its disk was slow
}

// Find finds the faults of all clusters.
func Find(in Input) Result {
	f := &finder{Input: in, Result: Result{Teardown: map[int]corrected.Time{}},
		absent: make([][]corrected.Span, len(in.Nodes.Nodes)), slow: make([][]corrected.Span, len(in.Nodes.Nodes))}
	f.teardowns()
	f.processes()
	f.pauses()
	f.disks()
	f.unloggedStops()
	f.network()
	f.Faults = f.withNemesis(recurring(simultaneous(f.Faults)))
	return f.Result
}

// add takes up a fault of some nodes, unless it is part of a teardown.
func (f *finder) add(fault Fault, nodes ...roster.NodeIndex) {
	fault.Cluster, fault.Nodes = f.Nodes.Nodes[nodes[0]].Cluster, f.ids(nodes)
	if at, ok := f.Teardown[fault.Cluster]; !ok || fault.from() < at {
		f.Faults = append(f.Faults, fault)
	}
}

func (f *finder) ids(nodes []roster.NodeIndex) (all []string) {
	for _, n := range slices.Sorted(slices.Values(nodes)) {
		all = append(all, f.Nodes.Nodes[n].ID)
	}
	return all
}

func during(from, to corrected.Time, open bool) []Span {
	return []Span{{corrected.Span{From: from, To: max(from, to)}, open}}
}

func (f *Fault) from() corrected.Time { return f.Spans[0].From }
func (f *Fault) to() corrected.Time   { return f.Spans[len(f.Spans)-1].To }

func byBeginning(a, b Fault) int { return cmp.Compare(a.from(), b.from()) }

// recent is how many of the faults before one are compared with it.
const recent = 32

// merged goes through faults by their beginnings, and lets one of the recent ones absorb each.
func merged(faults []Fault, absorbs func(first, next *Fault) bool) (all []Fault) {
	slices.SortStableFunc(faults, byBeginning)
next:
	for _, next := range faults {
		for i := len(all) - 1; i >= max(0, len(all)-recent); i-- {
			if first := &all[i]; first.Cluster == next.Cluster && first.Kind == next.Kind && first.Reason == next.Reason && absorbs(first, &next) {
				first.Refs = append(first.Refs, next.Refs[:min(len(next.Refs), max(0, threshold.MaxRefs-len(first.Refs)))]...)
				continue next
			}
		}
		all = append(all, next)
	}
	return all
}

// simultaneous makes one fault of those that several nodes had at once.
func simultaneous(faults []Fault) []Fault {
	const together = 2 * threshold.TooLate
	return merged(faults, func(first, next *Fault) bool {
		one, other := &first.Spans[0], next.Spans[0]
		near := other.From.Sub(one.From) <= together || first.Kind == report.CausePause && max(other.To.Sub(one.To), one.To.Sub(other.To)) <= threshold.PromptRead
		if len(first.Failures)+len(next.Failures) > 0 || !near || other.From >= one.To || slices.Contains(first.Nodes, next.Nodes[0]) ||
			!slices.Equal(first.Candidates, next.Candidates) {
			return false
		}
		first.Nodes, first.Stated = append(first.Nodes, next.Nodes...), first.Stated && next.Stated
		one.To, one.Open = max(one.To, other.To), one.Open || other.Open
		slices.Sort(first.Nodes)
		return true
	})
}

// recurring makes one fault of a link that flaps, a disk that is slow again, or a start that fails again.
func recurring(faults []Fault) []Fault {
	return merged(faults, func(first, next *Fault) bool {
		if first.recurs == 0 || next.from().Sub(first.to()) > first.recurs || !slices.Equal(first.Nodes, next.Nodes) || !slices.Equal(first.Links, next.Links) ||
			first.Stated != next.Stated || max(first.Sync, next.Sync) > 4*min(first.Sync, next.Sync) {
			return false
		}
		if last := &first.Spans[len(first.Spans)-1]; next.from() > last.To {
			first.Spans = append(first.Spans, next.Spans...)
		} else if next.to() > last.To {
			last.To, last.Open = next.to(), next.Spans[0].Open
		}
		return true
	})
}
