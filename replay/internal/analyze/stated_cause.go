package analyze

import (
	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/internal/tracegen"
	"tabletop/replay/internal/warning"
	"tabletop/replay/text"
)

// complaint is all that a node says of one cause, and of one peer or of none.
type complaint struct {
	draft
	timeline.Observation
	count  int
	worst  int64  // the longest time that a line states, if any does
	sample string // of the lines
}

// complaints returns who states a cause, and of whom. Warnings that made no statement count too: they name no peer.
func (j *pass) complaints(cause text.Reason, kind string) (all []*complaint) {
	of, stated := map[timeline.Observation]*complaint{}, map[*warning.Group]bool{}
	add := func(o timeline.Observation, when corrected.Span, sample string) *complaint {
		if of[o] == nil {
			of[o] = &complaint{draft: draft{kind: kind, from: when.From, nodes: []roster.NodeIndex{o.By}}, Observation: o, sample: format.ClipError(sample)}
			if all = append(all, of[o]); o.Of != roster.None {
				of[o].nodes = append(of[o].nodes, o.Of)
			}
		}
		of[o].from, of[o].to = min(of[o].from, when.From), max(of[o].to, when.To, of[o].from)
		return of[o]
	}
	for i := range j.facts {
		f := &j.facts[i]
		if g := j.warnings.Of(f); f.Statement != nil && (f.Statement.Reason == cause || g != nil && g.Reason == cause) {
			if stated[g] = true; f.Kind == text.Dies && cause != text.ReasonExpelled { // fatal-error quotes it
				continue
			}
			c := add(timeline.Observation{By: f.Node, Of: f.Peer}, corrected.Span{From: f.At, To: f.At}, f.Statement.Text)
			c.count, c.worst, c.refs = c.count+1, max(c.worst, f.Statement.Length), append(c.refs, f.Ref)
		}
	}
	for _, g := range j.warnings.Groups {
		if g.Reason == cause && !stated[g] && g.Node != roster.None {
			c := add(timeline.Observation{By: g.Node, Of: roster.None}, g.Span(), g.Sample)
			c.count, c.refs = c.count+g.Count, append(c.refs, g.Refs...)
		}
	}
	return all
}

// howOften writes " 3 times within 2 min", nothing for once.
func (c *complaint) howOften() string {
	if c.count == 1 {
		return ""
	}
	return " " + tracegen.Times(c.count) + " within " + format.Duration(c.to.Sub(c.from))
}

// removedMembers finds nodes that were told that they do not belong to their cluster any more.
func (j *pass) removedMembers() {
	for _, c := range j.complaints(text.ReasonExpelled, check.MemberRemoved) {
		c.text = j.name(c.By) + " cannot run, because it was removed from the cluster: it must be added again, with an empty data directory"
		j.add(c.draft)
	}
}

// certificateFailures finds connections that failed in the TLS handshake.
func (j *pass) certificateFailures() {
	for _, c := range j.complaints(text.ReasonCertificate, check.TLSFailure) {
		switch {
		case c.Of == roster.None:
			c.text = "a TLS handshake of " + j.name(c.By) + " failed" + c.howOften()
		case c.to > c.from:
			c.text = j.name(c.By) + " could not reach " + j.name(c.Of) + " for at least " + format.Duration(c.to.Sub(c.from)) + ", as TLS failed"
		default:
			c.text = j.name(c.By) + " could not reach " + j.name(c.Of) + ", as TLS failed"
		}
		c.text += ": " + c.sample
		j.add(c.draft)
	}
}

// clockDifferences finds nodes that say themselves that a clock is off.
func (j *pass) clockDifferences() {
	for _, c := range j.complaints(text.ReasonClockDifference, check.ClockDifference) {
		c.text = j.name(c.By) + " says" + c.howOften() + " that a clock is off: " + c.sample
		if c.Of != roster.None && c.worst > 0 {
			c.text = j.name(c.By) + " says" + c.howOften() + " that the clock of " + j.name(c.Of) + " is " + j.upTo(c) + format.Duration(c.worst) + " off its own"
		}
		j.add(c.draft)
	}
}

// upTo qualifies the worst of several figures, unless the first one was the same.
func (j *pass) upTo(c *complaint) string {
	for _, i := range j.from(j.byNode[c.By], c.from) {
		if f := &j.facts[i]; f.At > c.to {
			break
		} else if f.Statement.Reason == text.ReasonClockDifference && f.Peer == c.Of && f.Statement.Length != c.worst {
			return "up to "
		}
	}
	return ""
}

// failedJoins finds members that run, and cannot get their cluster to take note of that. Until it has they serve no client.
func (j *pass) failedJoins(n roster.NodeIndex) {
	for _, episode := range j.episodes(n, func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonNotJoined }) {
		for len(episode) > 0 {
			end := 1 // of the lines of one process
			for end < len(episode) && !j.restartedWithin(n, episode[end-1].At, episode[end].At) {
				end++
			}
			v, lasted := j.episodeDraft(check.NotJoined, episode[:end]), ""
			if tried := v.to.Sub(v.from) + max(0, episode[0].Statement.Length); tried > 0 {
				lasted = " for at least " + format.Duration(tried)
			}
			v.text = j.name(n) + " could not join its cluster" + lasted + ", and served no client"
			j.add(v)
			episode = episode[end:]
		}
	}
}
