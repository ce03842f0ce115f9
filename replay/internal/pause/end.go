package pause

import (
	"math"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// findEnd finds the end of a node's last process, if the logs tell: it said so and nobody heard of another, or others found it dead. Its log
// may have been collected before that, or be missing.
func (p *detector) findEnd(n roster.NodeIndex) {
	o := &p.roster.Nodes[n]
	var last roster.Incarnation
	if len(o.Incarnations) > 0 {
		last = o.Incarnations[len(o.Incarnations)-1]
	}
	from := corrected.Time(math.MinInt64)
	if o.HasLines {
		from = p.Corrected(n, last.End())
	}
	switch ended, back := p.seenDeadAfter(n, from, o.HasLines); {
	case ended == 0 && back:
	case !back && o.HasLines && (last.Stopped || last.Died != nil):
		o.End = &roster.ProcessEnd{At: from + 1, Stopped: last.Stopped, Drained: last.Drained, Died: last.Died}
	case ended > 0:
		o.End = &roster.ProcessEnd{At: max(ended, from+1)}
	}
}

// seenDeadAfter returns when others found a node dead behind a moment: a connection to it ended or was refused, they missed it from then on,
// and did not hear of it again. Back says that they did hear of it behind that moment. Who was not known to run cannot be missed. A Cassandra node
// that announces its shutdown may only be drained: then it refuses connections, and runs on.
func (p *detector) seenDeadAfter(n roster.NodeIndex, from corrected.Time, runs bool) (ended corrected.Time, back bool) {
	var missed *timeline.Fact
	announced := false
	for _, i := range p.about[n].since(from) {
		f := &p.facts[i]
		announced = announced || f.Kind == text.PeerDown && f.Statement.Reason == text.ReasonShutdown || f.Kind == text.Phase && f.Statement.Reason == text.ReasonShutdown
		switch {
		case p.roster.WarningsOnly(f.Node): // it would not say that the node is back
		case timeline.ShowsPeerRan(f), roster.Registers(f.Statement):
			ended, missed, runs, back = 0, nil, true, back || f.At-text.MinGap > from
		case !runs:
		case ended > 0:
			if timeline.MissesPeer(f) {
				missed = f
			}
		case f.Kind == text.HangsUp, HangsUp(f), f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonCallRefused && !announced:
			ended = f.At
		}
	}
	if missed == nil {
		return 0, back
	}
	if by := &p.roster.Nodes[missed.Node]; by.Profile.RepeatsFailures && p.Corrected(missed.Node, by.Last).Sub(missed.At) >= 3*p.roster.Timeouts(n).FailureRepeat { // it does not say that the node is back
		return 0, back
	}
	return ended, back
}
