package depict

import (
	"tabletop/internal/chronicle"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/part"
	"tabletop/render/view/internal/viewmodel"
)

// This file has the tags for what only a chronicle of logs can say.

// Worded is a tag with shorter wordings, the longest first.
type Worded struct {
	part.Tag
	Shorter []string
}

// MarkedInferred returns a tag that also says that its state is inferred. Where room is short, a question mark says that.
func MarkedInferred(w Worded) Worded {
	marked := Worded{Tag: w.Tag, Shorter: []string{w.Words + "?"}}
	marked.Words += ", inferred"
	for _, words := range w.Shorter {
		marked.Shorter = append(marked.Shorter, words+"?")
	}
	return marked
}

var sufferings = map[chronicle.OutageKind][]string{
	chronicle.AnswersNoReads: {"answers no reads", "no reads"},
	chronicle.KnowsNoLeader:  {"knows no leader", "no leader"},
}

var shortRemarks = map[chronicle.EventKind]string{chronicle.TimedOut: "timed out"}

// LoggedTroubles returns what a chronicle says is wrong with a node, the gravest first.
func LoggedTroubles(n *viewmodel.Node) (all []Worded) {
	l := n.Logged
	if condition := conditionTag(l); condition.Words != "" {
		all = append(all, condition)
	}
	for _, kind := range l.Suffers {
		all = append(all, Worded{Tag: part.Fact(sufferings[kind][0], part.Alarm), Shorter: sufferings[kind][1:]})
	}
	if l.Wrote == nil {
		return all
	}
	tag := part.Fact(eventtext.Line(n.Frame.Logs.Chronicle, l.Wrote), part.Alarm)
	if l.Wrote.Kind == chronicle.Remark {
		tag.Tone = part.Accent
	}
	if tag.Words != l.Condition.Wording().Tag {
		all = append(all, Worded{Tag: tag, Shorter: []string{shortRemarks[l.Wrote.Kind], ""}})
	}
	return all
}

var shortConditions = map[chronicle.Condition]string{
	chronicle.Silent: "silent", chronicle.Stopped: "down", chronicle.LogsError: "error", chronicle.UnknownFault: "fault",
}

func conditionTag(l *viewmodel.LoggedNode) Worded {
	words := l.Condition.Wording().Tag
	w := Worded{Tag: part.Trouble(words, part.Alarm)}
	switch l.Condition {
	case chronicle.Runs:
		return Worded{}
	case chronicle.Unknown:
		if !l.HasLog {
			words = "no log"
		}
		return Worded{Tag: part.Says(words, part.Quiet)}
	case chronicle.Removed, chronicle.Starting:
		w.Tag = part.Fact(words, part.Quiet)
	case chronicle.Paused:
		w.Tone = part.Plain
	}
	if short, found := shortConditions[l.Condition]; found {
		w.Shorter = []string{short}
	}
	if l.Inferred {
		return MarkedInferred(w)
	}
	return w
}

// InferredLeadership returns a tag if a node is drawn as the leader although no line says so.
func InferredLeadership(n *viewmodel.Node) []Worded {
	if l := n.Logged; l != nil && l.Leads && l.Inferred && l.Condition == chronicle.Runs {
		return []Worded{{Tag: part.Says("inferred", part.Quiet)}}
	}
	return nil
}

// Harm returns the tags that say how a cluster as a whole fails its clients, according to its chronicle.
func Harm(f *viewmodel.Frame) (all []part.Tag) {
	if !f.Chronicled() {
		return nil
	}
	now := f.Moment()
	switch {
	case now.Outage(chronicle.NoLeader) != nil:
		all = append(all, part.Trouble("no leader", part.Alarm))
	case now.Outage(chronicle.NoMajority) != nil, now.LacksMajority():
		all = append(all, part.Trouble("no majority", part.Alarm))
	case now.Outage(chronicle.WritesRefused) != nil:
		all = append(all, part.Trouble("refuses all writes", part.Alarm))
	}
	if now.LacksMajority() || now.SeveralAreAway() {
		all = append(all, part.Fact(now.AwayCount(), part.Alarm))
	}
	return all
}
