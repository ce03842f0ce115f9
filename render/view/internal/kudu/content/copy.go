package content

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/shown"
)

// Copy is the tablets that one server copies from another.
type Copy struct {
	Source, Target trace.NodeID
	Tablets        []vocab.TabletName
	Progress       float32 // from 0 to 1
}

const (
	// copyShown is for how long a copy is under way at least. That of a small tablet takes milliseconds.
	copyShown trace.Time = 1_000_000
	// copyRecalled is for how long after that the next stop still shows it.
	copyRecalled trace.Time = 10_000_000
)

func readCopies(f *shown.Frame) (all []Copy) {
	t, now := f.Trace(), max(f.At, f.Trace().TimeOf(f.State.Event()))
	for _, c := range f.State.AllTablets().Copies {
		if c.Began > f.State.Event() {
			break
		}
		began, lasts := t.TimeOf(c.Began), copyShown
		if c.Completed != trace.NoEvent {
			lasts = max(lasts, t.TimeOf(c.Completed)-began)
		}
		recalled := f.AtStop() && f.Since != trace.NoEvent && c.Began > f.Since && now-began < lasts+copyRecalled
		if now-began > lasts && !recalled || !f.OnStage(c.Source) || !f.OnStage(c.Target) {
			continue
		}
		i := slices.IndexFunc(all, func(other Copy) bool { return other.Source == c.Source && other.Target == c.Target })
		if i < 0 {
			i = len(all)
			all = append(all, Copy{Source: c.Source, Target: c.Target, Progress: min(1, float32(now-began)/float32(lasts))})
		}
		all[i].Tablets = append(all[i].Tablets, c.Tablet.TabletName)
	}
	return all
}
