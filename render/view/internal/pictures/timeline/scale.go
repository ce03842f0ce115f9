package timeline

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/render/view/internal/pictures/lanes"
)

// A failover takes two seconds and a repair five minutes, and both must be readable on one axis. So time runs evenly
// around every change, and the quiet stretches between changes are shortened once the run no longer fits.
const (
	second          = trace.Time(1_000_000)
	pixelsPerSecond = 22

	// leastSpan is the shortest duration that the axis has room for, even on a narrow screen.
	leastSpan     = 18 * second
	keptAround    = 3 * second // The time before and after a change that is never shortened.
	shortestQuiet = 4 * second // A shortened stretch stays as wide as this much normal time.
	// mostCrowding is the factor by which the whole axis may be squeezed to fit a long run. If that is not enough, the
	// oldest part of the run is compressed.
	mostCrowding = 2
)

// stretch is a part of the axis in which time runs evenly.
type stretch struct {
	from, to trace.Time
	// displayed gives the stretch's width, as the duration that would be equally wide at normal scale.
	displayed trace.Time
	quiet     bool
}

func (s stretch) length() trace.Time { return s.to - s.from }

// changes returns, in order, the times around which the axis should not be compressed: the actions, the start and end
// of each outage, the requests that are not part of a workload, and the present.
func (t *Timeline) changes() []trace.Time {
	times := []trace.Time{t.present.At}
	for _, action := range t.run.Actions {
		times = append(times, action.At)
	}
	for _, r := range t.rows {
		for _, trouble := range r.troubles {
			times = append(times, trouble.From, trouble.To)
		}
		if r.Routine {
			continue
		}
		for _, request := range r.requests {
			times = append(times, request.Call)
		}
	}
	sorting.Sort(times)
	return times
}

// divide splits the time from beginning to the last time in changes into stretches. A stretch is quiet if it is long
// and has none of those times near it.
func divide(beginning trace.Time, changes []trace.Time) (all []stretch) {
	done := beginning
	add := func(to trace.Time, quiet bool) {
		if to > done {
			all = append(all, stretch{from: done, to: to, displayed: to - done, quiet: quiet})
			done = to
		}
	}
	busyUntil := beginning
	for _, change := range changes {
		if change-keptAround-busyUntil > shortestQuiet {
			add(busyUntil, false)
			add(change-keptAround, true)
		}
		busyUntil = change + keptAround
	}
	add(max(changes[len(changes)-1], beginning+1), false)
	return all
}

func displayedLength(all []stretch) (sum trace.Time) {
	for _, s := range all {
		sum += s.displayed
	}
	return sum
}

// shortenQuiet compresses the quiet stretches, the oldest first, until the run fits into span. If a stretch needs only
// partial compression, it is split and its later part keeps the normal scale.
func shortenQuiet(all []stretch, span trace.Time) (fitted []stretch) {
	excess := displayedLength(all) - span
	for _, s := range all {
		if !s.quiet || excess <= 0 {
			fitted = append(fitted, s)
			continue
		}
		taken := min(excess, s.displayed-shortestQuiet)
		excess -= taken
		border := s.from + taken + shortestQuiet
		fitted = append(fitted, stretch{from: s.from, to: border, displayed: shortestQuiet})
		if border < s.to {
			fitted = append(fitted, stretch{from: border, to: s.to, displayed: s.to - border})
		}
	}
	return fitted
}

// shortenOldest compresses the start of a run into one short stretch, so that the displayed duration does not exceed
// limit.
func shortenOldest(all []stretch, limit trace.Time) []stretch {
	if displayedLength(all) <= limit {
		return all
	}
	oldest := stretch{from: all[0].from, displayed: mostCrowding * shortestQuiet}
	excess := displayedLength(all) - limit + oldest.displayed
	for excess >= all[0].displayed {
		excess -= all[0].displayed
		all = all[1:]
	}
	cut := all[0]
	cut.from += cut.length() * excess / cut.displayed
	cut.displayed -= excess
	oldest.to = cut.from
	return slices.Concat([]stretch{oldest, cut}, all[1:])
}

// scale returns the time axis between the x coordinates left and right, and its stretches. A short run does not fill
// the axis.
func (t *Timeline) scale(left, right float32) (lanes.Axis, []stretch) {
	width := max(1, right-left)
	if t.isEven {
		whole := stretch{from: t.beginning(), to: max(t.present.At, t.beginning()+1)}
		whole.displayed = whole.length()
		return lanes.AxisThrough([]trace.Time{whole.from, whole.to}, []float64{float64(left), float64(right)}), []stretch{whole}
	}
	span := max(leastSpan, trace.Time(width/pixelsPerSecond)*second)
	all := shortenOldest(shortenQuiet(divide(t.beginning(), t.changes()), span), mostCrowding*span)
	perMicrosecond := float64(width) / float64(max(span, displayedLength(all)))
	times, places := []trace.Time{all[0].from}, []float64{float64(left)}
	for i, s := range all {
		times = append(times, s.to)
		places = append(places, places[i]+float64(s.displayed)*perMicrosecond)
	}
	return lanes.AxisThrough(times, places), all
}
