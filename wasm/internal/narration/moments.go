package narration

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/inspect"
)

// Moments returns the sentences that have been in the first line, each once, and the user's own notes, for a scene
// that retells the run. A sentence that has grown, as one does when the cost of an outage becomes known, is given in
// its last form. Of the second line it keeps only a stale leader's belief, which never makes the first.
func (n *Narrator) Moments() (all []scenes.Moment) {
	var told, withCost []topic // what has been told since the user's last action
	for i := range n.bulletins {
		b := &n.bulletins[i]
		lines := n.wordingOf(b).layOut(b, nil)
		first := lines.first
		if len(first.facts) == 0 {
			continue
		}
		f := first.facts[0]
		about := topic{kind: f.kind, node: f.node, request: f.request}
		if f.kind == request && f.event != f.request {
			about.request = f.event
		}
		if i > 0 && n.bulletins[i-1].move != b.move {
			told, withCost = nil, nil
		}
		moment := scenes.Moment{Event: max(b.since, f.event), Caption: first.text}
		if f.kind.isOfReturn() { // It may have waited for its turn, and its stop must show the event itself.
			moment.Event = f.event
		}
		if aside := lines.second.facts; f.kind.isMove() && len(aside) == 1 && aside[0].kind == staleLeader {
			moment.Caption += " " + lines.second.text
		}
		switch {
		case !slices.Contains(told, about):
			all, told = append(all, moment), append(told, about)
		case told[len(told)-1] == about:
			if len(moment.Caption) > len(all[len(all)-1].Caption) && !f.kind.isMove() {
				all[len(all)-1] = moment
			}
		case f.longestOutage() > 0 && !slices.Contains(withCost, about):
			all, told = append(all, moment), append(told, about)
		}
		if f.longestOutage() > 0 {
			withCost = appendNew(withCost, about)
		}
	}
	for _, a := range n.run.Journal {
		if a.Command.Verb == "annotate" && a.Before >= int(n.options.First) && a.Before < len(n.trace.Events) {
			all = append(all, scenes.Moment{Event: trace.EventID(a.Before), Caption: inspect.Caption(n.trace, trace.EventID(a.Before))})
		}
	}
	slices.SortStableFunc(all, func(a, b scenes.Moment) int { return int(a.Event - b.Event) })
	return all
}
