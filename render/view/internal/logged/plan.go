package logged

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
)

// These are durations of wall time, in microseconds.
const (
	shortestGlide, longestGlide = 150_000, 1_400_000
	travelMicros                = 900_000
	lineMicros                  = 450_000 // For so long the clock waits at a line that moves nothing.
	settleMicros                = 250_000
)

// Plan is the motion from one frame at rest to a later one. The cursor glides from line to line, and waits while the
// message of a line travels.
type Plan struct {
	phases []phase
	end    Frame
}

type phase struct {
	micros   int64
	from, to trace.Time
	// arrived has the events that stay in the picture, and moving those that travel.
	arrived, moving []int
}

// NewPlan plans the step to a frame. It plays that frame's events, and the first few messages of other kinds on the way.
func NewPlan(c *chronicle.Chronicle, from trace.Time, end Frame) *Plan {
	p := &Plan{end: end}
	var kept, arrived []int
	for _, shown := range end.Events {
		kept = append(kept, shown.Index)
	}
	at := min(from, end.At)
	glide := func(to trace.Time) {
		if to > at {
			micros := min(longestGlide, shortestGlide+3*longestGlide*int64(to-at)/int64(c.End))
			p.phases, at = append(p.phases, phase{micros: micros, from: at, to: to, arrived: arrived}), to
		}
	}
	for _, together := range inGroups(c, withContext(c, kept, at, end.At)) {
		glide(c.Events[together[len(together)-1]].At)
		micros := int64(lineMicros)
		if e := &c.Events[together[0]]; e.IsMessage() || e.Kind.IsOfClient() || e.Kind == chronicle.MarkedDown {
			micros = travelMicros
		}
		p.phases = append(p.phases, phase{micros: micros, from: at, to: at, arrived: arrived, moving: together})
		isPassing := func(i int) bool { return !slices.Contains(kept, i) }
		arrived = slices.DeleteFunc(slices.Concat(arrived, together), isPassing)
	}
	glide(end.At)
	p.phases = append(p.phases, phase{micros: settleMicros, from: end.At, to: end.At, arrived: kept})
	return p
}

// withContext adds the first failed call and the first campaign between two times to some events, if they are few.
func withContext(c *chronicle.Chronicle, events []int, after, until trace.Time) []int {
	const few = 3
	all := slices.Clone(events)
	for _, kind := range []chronicle.EventKind{chronicle.FailedCall, chronicle.Campaign} {
		isFirst := func(e chronicle.Event) bool { return e.Kind == kind && after < e.At && e.At <= until }
		isOfKind := func(i int) bool { return c.Events[i].Kind == kind }
		if i := slices.IndexFunc(c.Events, isFirst); i >= 0 && len(all) < few && !slices.ContainsFunc(all, isOfKind) {
			all = append(all, i)
		}
	}
	slices.Sort(all)
	return all
}

// inGroups lets the messages of one kind travel together, if playing them one by one would take too long.
func inGroups(c *chronicle.Chronicle, events []int) (all [][]int) {
	const mostSingle = 4
	for _, i := range events {
		if last := len(all) - 1; last >= 0 && len(events) > mostSingle && c.Events[all[last][0]].Kind == c.Events[i].Kind {
			all[last] = append(all[last], i)
		} else {
			all = append(all, []int{i})
		}
	}
	return all
}

// Micros returns how long the step takes.
func (p *Plan) Micros() (sum int64) {
	for _, phase := range p.phases {
		sum += phase.micros
	}
	return sum
}

// Frame returns the picture some time after the step has begun. The last of its events is the one behind the motion.
func (p *Plan) Frame(micros int64) Frame {
	for _, phase := range p.phases {
		if micros >= phase.micros {
			micros -= phase.micros
			continue
		}
		share := float32(max(0, micros)) / float32(phase.micros)
		f := Frame{At: phase.from + trace.Time(float64(phase.to-phase.from)*float64(share))}
		for _, i := range phase.arrived {
			f.Events = append(f.Events, Shown{Index: i, Done: 1})
		}
		// A message starts quickly and settles, and then rests for a moment where it has ended.
		left := 1 - min(1, share/0.8)
		for _, i := range phase.moving {
			f.Events = append(f.Events, Shown{Index: i, Done: 1 - left*left})
		}
		return f
	}
	return p.end
}
