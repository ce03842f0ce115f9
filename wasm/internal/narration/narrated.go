package narration

import (
	"slices"

	"tabletop/engine/trace"
)

// RequestAt returns the Invoke or Return event of the user's request that the narration is about, or NoEvent. That is an
// answer which is wrong, or else the headline's request, or else one that is still open.
func (n *Narrator) RequestAt(here trace.EventID, wrong map[trace.EventID]bool) trace.EventID {
	b := n.bulletinAt(here)
	// A bulletin begins with the first event of a step, which may come before the request's own.
	isRequest := func(f *fact) bool { return f != nil && f.kind == request && f.event <= here }
	for _, f := range slices.Backward(b.facts) {
		if isRequest(f) && wrong[f.event] {
			return f.event
		}
	}
	if isRequest(b.headline) {
		return b.headline.event
	}
	for _, f := range b.facts {
		if isRequest(f) && f.event == f.request {
			return f.event
		}
	}
	return trace.NoEvent
}
