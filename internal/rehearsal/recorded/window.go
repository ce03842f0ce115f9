package recorded

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// These durations limit the extent of a scene. They are in microseconds.
const (
	incidentGap = 3e6  // Faults that are closer together than this belong to one incident.
	reach       = 60e6 // An incident extends at most this far on either side of its finding.
	// In a scene that has only Kudu's masters, a longer wait between two faults or requests is shortened to longestGap.
	longestGap = 30e6
	longest    = 600e6 // A scene may last at most this long, because it is run a thousand times.
)

// ServersRegistered is the time in a scene by which the tablet servers have registered with the first leader.
const ServersRegistered = 3e6

// LeadIn is the time before the first fault, in which a leader is elected and tables are created.
func (in *Incident) LeadIn() trace.Time {
	if in.HasTablets() {
		return ServersRegistered + 10*in.Heartbeat
	}
	return 2e6
}

// LongestGap returns the longest time without causes that the scene keeps. Longer gaps are shortened to this.
func (in *Incident) LongestGap() trace.Time {
	switch {
	case in.KeyValue: // etcd's clients keep working during a gap, and their failures are counted.
		return 2 * reach
	case in.HasTablets():
		return longestGapOfTablets(in.Placement.ConsideredFailed, in.Placement.CopyTime)
	}
	return longestGap
}

// longestGapOfTablets returns the longest wait between two faults that a scene with tablets keeps. It is long enough
// for Kudu to give up on a server, even a paused one, and to copy that server's tablets.
func longestGapOfTablets(consideredFailed, copyTime trace.Time) trace.Time {
	return max(cmp.Or(consideredFailed, usualConsideredFailed), PausedCallTimeout) + copyTime + longestGap
}

// usualFaults limits how many faults near the recorded problem a scene includes by default. mostFaults limits the
// faults of any scene, even if the user has chosen its time range.
const usualFaults, mostFaults = 24, 200

// kindsBySeverity lists the kinds of finding that the engine can reproduce, the most severe first.
func kindsBySeverity() []string {
	return []string{
		check.NotFoundAfterCreate, check.StaleRead, check.Contradiction, check.LostQuorum, check.DualLeader, check.CutOff,
		check.ElectionStorm, check.LeaderChurn, check.LeaderDeposed, check.StaleLeader, check.BurntTerm,
	}
}

func (r *reader) ofMembers(f check.Finding) bool {
	return f.Group == "" || f.Group == r.trace.Group(r.group)
}

// ranked returns the findings that can be rehearsed, the most severe kind first. Within a kind, the longest comes
// first.
func (r *reader) ranked() []check.Finding {
	all := slices.DeleteFunc(slices.Clone(r.findings), func(f check.Finding) bool {
		return f.Routine || !r.ofMembers(f) || !slices.Contains(kindsBySeverity(), f.Kind)
	})
	sorting.SortStableFunc(all, func(a, b check.Finding) int {
		bySeverity := cmp.Compare(slices.Index(kindsBySeverity(), a.Kind), slices.Index(kindsBySeverity(), b.Kind))
		return cmp.Or(bySeverity, cmp.Compare(b.To-b.From, a.To-a.From))
	})
	return all
}

// chooseWindow sets the window for a trace that has no report.
func (r *reader) chooseWindow(all []fault, o Options) {
	switch {
	case o.Around != nil:
		r.window = around(all, span{*o.Around, *o.Around})
	case o.Since != nil || o.Until != nil || r.Simulated:
		r.window = r.asked(o)
	default:
		r.window = around(all, r.worstTime(all, r.ranked()))
	}
}

func (r *reader) asked(o Options) span {
	return span{*cmp.Or(o.Since, new(trace.Time(0))), *cmp.Or(o.Until, new(r.trace.End()))}
}

// within returns the faults in the window, and the window's most severe finding. That finding is the zero value if
// there is none.
func (r *reader) within(all []fault, o Options) ([]fault, check.Finding) {
	ranked := r.ranked()
	faults := slices.DeleteFunc(slices.Clone(all), func(f fault) bool {
		isOutside := f.at > r.window.to || f.until < r.window.from
		endsNothing := Undoes(f.verb) && f.from == f.at
		return isOutside || endsNothing && f.verb != "heal" && !r.Simulated
	})
	if !slices.ContainsFunc(faults, func(f fault) bool { return !Undoes(f.verb) }) {
		return nil, check.Finding{}
	}
	r.window.from = max(r.window.from, faults[0].at)
	ranked = slices.DeleteFunc(ranked, func(f check.Finding) bool { return f.To < r.window.from || f.From > r.window.to })
	if i := slices.IndexFunc(ranked, func(f check.Finding) bool { return o.Around != nil && f.From == *o.Around }); i >= 0 {
		return faults, ranked[i]
	}
	return faults, append(ranked, check.Finding{})[0]
}

// worstTime returns the time span of the most severe finding that has a fault near it. If there is none, it returns the
// time of the first fault that hit a leader, or else of the first fault.
func (r *reader) worstTime(all []fault, ranked []check.Finding) span {
	for _, f := range ranked[:min(len(ranked), 1000)] {
		if slices.ContainsFunc(all, func(near fault) bool { return near.from <= f.To && near.until >= f.From-incidentGap }) {
			return span{f.From, min(f.To, f.From+reach)}
		}
	}
	ofLeaders := slices.DeleteFunc(slices.Clone(all), func(f fault) bool { return !f.touches(r.leaderAt(f.at)) })
	for _, f := range slices.Concat(ofLeaders, all) {
		return span{f.at, f.at}
	}
	return span{}
}

// around widens a span to include the faults that overlap it, or that are linked to it by a chain of closely spaced
// faults. It considers the nearest faults first.
func around(all []fault, core span) span {
	distance := func(f fault) trace.Time { return max(0, f.from-core.to, core.from-f.until) }
	near := slices.DeleteFunc(slices.Clone(all), func(f fault) bool { return distance(f) > reach })
	sorting.SortStableFunc(near, func(a, b fault) int { return cmp.Compare(distance(a), distance(b)) })
	w := span{core.from - incidentGap, core.to}
	from := core.from
	for _, f := range near[:min(len(near), usualFaults)] {
		if f.from > w.to+incidentGap || f.until < from-incidentGap {
			continue
		}
		if f.from >= core.from-reach {
			from = min(from, f.from)
		}
		w.to = max(w.to, f.from)
		if f.until <= core.to+reach {
			w.to = max(w.to, f.until)
		}
	}
	w.from = min(w.from, from)
	return w
}

// retime turns the times of the trace into those of the scene.
func (r *reader) retime() error {
	sorting.SortStableFunc(r.Causes, func(a, b Cause) int { return cmp.Compare(a.At, b.At) })
	faults := len(slices.DeleteFunc(slices.Clone(r.Causes), func(c Cause) bool { return c.Client != "" }))
	if faults == 0 {
		return ErrNothing
	}
	if r.Leader != "" {
		r.Begins = r.window.from - r.LeadIn()
	}
	times := []*trace.Time{&r.Finding.At, &r.Recording.From, &r.Recording.To}
	for i := range r.Causes {
		times = append(times, &r.Causes[i].At)
	}
	for i := range r.Elections {
		times = append(times, &r.Elections[i].At)
	}
	sorting.SortStableFunc(times, func(a, b *trace.Time) int { return cmp.Compare(*a, *b) })
	before, skipped, longestGap := r.Begins, trace.Time(0), r.LongestGap()
	for _, at := range times {
		if gap := *at - before; gap > longestGap {
			skipped += gap - longestGap
			r.Recording.Uncut = false
			r.remark(Assumed, fmt.Sprintf("a time of over %[1]s in which no fault began or ended is cut to %[1]s",
				trace.Duration(longestGap)))
		}
		before, *at = max(before, *at), max(0, *at-r.Begins-skipped)/1000*1000
		r.End = *at
	}
	longest := trace.Time(longest)
	// A scene with tablets may be longer, because it is run fewer times.
	if r.HasTablets() {
		longest *= 3
	}
	r.End += r.Patience
	if faults > mostFaults || r.End > longest {
		return fmt.Errorf("that time is too long to rehearse, with %s in %s: choose at most %d in %s",
			trace.Counted(faults, "fault"), trace.Duration(r.End), mostFaults, trace.Duration(longest))
	}
	return nil
}
