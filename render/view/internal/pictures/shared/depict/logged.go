package depict

import (
	"fmt"
	"slices"

	"tabletop/engine/trace/chronicle"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/text/eventtext"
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

var shortRemarks = map[chronicle.EventKind]string{chronicle.TimedOut: "timed out", chronicle.WrongAnswer: "was stale"}

// Account returns the tags that have been written for a node already, the gravest first. It reports false if the painter
// has to choose them from the node's state.
func Account(n *viewmodel.Node) ([]Worded, bool) {
	if n.Account == nil {
		return nil, false
	}
	return loggedTroubles(n), true
}

// HasEnded reports whether a node's account says that its process is gone, and not only silent.
func HasEnded(n *viewmodel.Node) bool { return n.Account != nil && n.Account.Condition.HasEnded() }

func loggedTroubles(n *viewmodel.Node) (all []Worded) {
	l := n.Account
	if condition := conditionTag(l); condition.Words != "" {
		all = append(all, condition)
	}
	for _, kind := range l.Suffers {
		all = append(all, Worded{Tag: part.Fact(sufferings[kind][0], part.Alarm), Shorter: sufferings[kind][1:]})
	}
	logs := n.Frame.Logs.Chronicle
	if peers := l.SeesDown; len(peers) > 0 {
		shorter := []string{fmt.Sprintf("sees %d down", len(peers)), ""}
		all = append(all, Worded{Tag: part.Fact("sees "+logs.Names(peers)+" as down", part.Alarm), Shorter: shorter})
	}
	if l.Wrote == nil {
		return all
	}
	tag := part.Fact(eventtext.Line(logs, l.Wrote), part.Alarm)
	switch l.Wrote.Kind {
	case chronicle.Remark, chronicle.MarkedUp:
		tag.Tone = part.Accent
	case chronicle.WrongAnswer: // The client logs the answer a moment after the master has stepped down.
		if n.Stale() {
			return all
		}
		tag = part.Trouble("stale when asked", part.Alarm)
	}
	if tag.Words != l.Condition.Wording().Tag {
		short := shortRemarks[l.Wrote.Kind]
		if l.Wrote.Kind == chronicle.TimedOut && l.Wrote.Words != "" {
			short = "failed"
		}
		all = append(all, Worded{Tag: tag, Shorter: []string{short, ""}})
	}
	return all
}

var shortConditions = map[chronicle.Condition]string{
	chronicle.Silent: "silent", chronicle.Stopped: "down", chronicle.LogsError: "error", chronicle.UnknownFault: "fault",
}

func conditionTag(l *viewmodel.Account) Worded {
	words := l.Condition.Wording().Tag
	w := Worded{Tag: part.Trouble(words, part.Alarm)}
	switch l.Condition {
	case chronicle.Runs:
		if l.HadSlowDisk {
			return Worded{Tag: part.Fact("disk may still be slow", part.Quiet), Shorter: []string{"slow disk?", ""}}
		}
		if l.Learner {
			return Worded{Tag: part.Fact("learner, no vote", part.Quiet), Shorter: []string{"learner"}}
		}
		return Worded{}
	case chronicle.Unknown:
		if !l.HasLog {
			words = "no log"
		} else if l.AfterLastLine {
			words = "no later line"
		}
		return Worded{Tag: part.Says(words, part.Quiet), Shorter: []string{"unknown"}}
	case chronicle.NotAdded:
		return Worded{Tag: part.Says("not yet a member", part.Quiet), Shorter: []string{"joins later", ""}}
	case chronicle.Removed, chronicle.Starting:
		w.Tag = part.Fact(words, part.Quiet)
	case chronicle.Paused:
		w.Tone = part.Plain
	case chronicle.CutOff:
		if l.Partly {
			w.Words, w.Shorter = "partly cut off", []string{words}
		}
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
	if l := n.Account; l != nil && l.Leads && l.Inferred && l.Condition == chronicle.Runs {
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
	believesThatItLeads := func(n viewmodel.Node) bool { return n.Leads() }
	switch {
	case now.Outage(chronicle.NoLeader) != nil && slices.ContainsFunc(f.Nodes[:f.Members], believesThatItLeads):
		all = append(all, part.Trouble("no working leader", part.Alarm))
	case now.Outage(chronicle.NoLeader) != nil:
		all = append(all, part.Trouble("no leader", part.Alarm))
	case now.Outage(chronicle.NoMajority) != nil:
		all = append(all, part.Trouble("no majority", part.Alarm))
	case now.Outage(chronicle.WritesRefused) != nil:
		all = append(all, part.Trouble("cluster refuses all writes", part.Alarm))
	}
	if now.LacksMajority() || now.SeveralAreAway() {
		all = append(all, part.Fact(now.AwayCount(), part.Alarm))
	}
	return all
}
