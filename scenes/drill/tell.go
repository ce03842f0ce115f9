package drill

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/prose"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// Stop presents one diagnostic check of a drill, such as the messages that a node sent, as a stop of a lesson.
type Stop struct {
	Event                trace.EventID
	Watch, Caption, Note string
	Subjects             []query.Subject
	// Diagram says how to draw the state of the nodes. It is unset until the fault is revealed, and the picture then
	// hides that state and shows only the Subjects.
	Diagram  query.Diagram
	Believer trace.NodeID // the node whose beliefs the diagram shows
	Replies  []Reply      // set if the check calls each node
}

// The indexes of the checks in the set Faults. messagesStop is the first of three stops, one for each node.
const (
	beforeStop = iota
	writesStop
	callsStop
	messagesStop
	// Checks is how many stops a drill of the set Faults has before it is revealed.
	Checks = messagesStop + 3
)

// Complaint returns the users' complaint with which the drill begins.
func (ev Evidence) Complaint() string {
	if slices.ContainsFunc(ev.After, failed) {
		return "Users say that writes fail. What has happened?"
	}
	if duration(slowest(ev.After)) > noticeablySlower*duration(slowest(ev.Before)) {
		return "Users say that writes are slow. What has happened?"
	}
	return "A user complains, but gives no details. Is anything wrong?"
}

// noticeablySlower is the factor above which writes count as slow. The writes of a healthy cluster vary by less.
const noticeablySlower = 3

const task = "Run the checks in any order, and name the cause as soon as you know it."

// Story returns the introduction to a system's drill.
func Story(system string) string {
	cluster := map[string]string{etcd: "three nodes of etcd, a store that uses Raft", kudu: "three Kudu masters"}[system]
	return "You look after " + cluster + ". At most one thing is wrong. " + task
}

// Stops returns one stop for each check.
func (ev Evidence) Stops(t *trace.Trace) []Stop {
	all := []Stop{ev.before(t), ev.writes(t), ev.calls(t)}
	for _, traffic := range ev.Traffic {
		all = append(all, traffic.stop(t, "since the complaint"))
	}
	return all
}

func failed(o trace.Operation) bool { return o.Server == 0 }

// took returns a write's duration as text, or "failed".
func took(o trace.Operation) string {
	if failed(o) {
		return "failed"
	}
	return lasted(o)
}

func duration(o trace.Operation) trace.Time { return o.Return - o.Call }

func lasted(o trace.Operation) string { return trace.Duration((duration(o) + 500) / 1000 * 1000) }

func slowest(ops []trace.Operation) trace.Operation {
	return slices.MaxFunc(ops, func(a, b trace.Operation) int { return cmp.Compare(duration(a), duration(b)) })
}

func nodeSubject(node trace.NodeID, words string) query.Subject {
	return query.Subject{Kind: query.NodeSubject, Node: node, Words: words}
}

func arrow(from, to trace.NodeID, words string, succeeded bool) query.Subject {
	s := query.Subject{Kind: query.FlowSubject, Node: from, Peer: to, Words: words}
	if !succeeded {
		s.Fate = query.Failed
	}
	return s
}

func (ev Evidence) before(t *trace.Trace) Stop {
	write := slowest(ev.Before)
	return Stop{Event: lastEnd(ev.Before), Watch: "First look at the time before the complaint.",
		Caption:  fmt.Sprintf("Before the complaint, %s leads, and a write takes up to %s.", t.Node(ev.Leader).Name, took(write)),
		Note:     "This is the cluster when all is well. Compare the other checks with it.",
		Subjects: append(writeArrows(t, ev.Before), nodeSubject(ev.Leader, "leads"))}
}

// writeArrows returns the subjects for a round of writes: an arrow to each node or, for a single write, to the node
// that answered. A single write without an answer becomes a label on the client.
func writeArrows(t *trace.Trace, writes []trace.Operation) (all []query.Subject) {
	for i, o := range writes {
		through := o.Server
		if len(writes) > 1 {
			through = t.Lookup(nodes()[i])
		}
		if through == 0 {
			all = append(all, nodeSubject(o.Client, "write: "+took(o)))
		} else {
			all = append(all, arrow(o.Client, through, "write: "+took(o), !failed(o)))
		}
	}
	return all
}

func writeCaption(t *trace.Trace, o trace.Operation) string {
	if failed(o) {
		return "Now a write fails."
	}
	return fmt.Sprintf("Now a write takes %s, and %s answers it.", took(o), t.Node(o.Server).Name)
}

func (ev Evidence) writes(t *trace.Trace) Stop {
	s := Stop{Event: lastEnd(ev.After), Watch: "Now the client writes again. Watch how long that takes."}
	s.Subjects = writeArrows(t, ev.After)
	if len(ev.After) == 1 {
		s.Caption = writeCaption(t, ev.After[0])
		s.Note = "The client looks for the leader, and writes there."
		return s
	}
	var ends []string
	for i, o := range ev.After {
		ends = append(ends, nodes()[i]+" "+took(o))
	}
	s.Caption = "Now one write through each node: " + strings.Join(ends, ", ") + "."
	s.Note = "Each write needs the leader, and the node that it goes through."
	return s
}

func (ev Evidence) calls(t *trace.Trace) Stop {
	s := Stop{Event: ev.Called, Replies: ev.Replies, Watch: "The client calls each node directly. Watch who answers.",
		Caption: "The client calls each node.", Note: "To answer this call, a node needs no other node."}
	for _, words := range []struct {
		manner              Manner
		label, one, several string
	}{
		{Answers, "answered", "answers", "answer"},
		{Refuses, "refused", "refuses the connection", "refuse the connection"},
		{Silent, "no answer", "stays silent", "stay silent"},
	} {
		var names []string
		for _, r := range ev.Replies {
			if r.Manner == words.manner {
				names = append(names, t.Node(r.Node).Name)
				s.Subjects = append(s.Subjects, arrow(ev.After[0].Client, r.Node, words.label, r.Manner == Answers))
			}
		}
		if len(names) == 1 {
			s.Caption += " " + names[0] + " " + words.one + "."
		} else if len(names) > 1 {
			s.Caption += " " + prose.And(names) + " " + words.several + "."
		}
	}
	return s
}

// stop returns the check that describes the traffic. The argument when names the period, such as "since the complaint".
func (traffic Traffic) stop(t *trace.Trace, when string) Stop {
	name := t.Node(traffic.Node).Name
	s := Stop{
		Event:   traffic.Until,
		Watch:   "Watch the messages that " + name + " sends to the other two.",
		Caption: "Messages from " + name + " " + when + ":",
		Note:    "A leader sends to both others. A follower only answers its leader, unless it asks for votes.",
	}
	for _, flow := range traffic.To {
		s.Caption += " " + t.Node(flow.Peer).Name + " " + flow.words() + "."
		s.Subjects = append(s.Subjects, flow.arrow(traffic.Node))
	}
	if !slices.ContainsFunc(traffic.To, func(f Flow) bool { return f.Sent > 0 }) {
		s.Caption = name + " sent the other two nothing " + when + "."
	}
	return s
}

func (f Flow) words() string {
	if f.Sent == 0 {
		return "was sent none"
	}
	return fmt.Sprintf("read %d of %d", f.Read, f.Sent)
}

func (f Flow) arrow(from trace.NodeID) query.Subject {
	s := arrow(from, f.Peer, fmt.Sprintf("%d of %d read", f.Read, f.Sent), f.Read > 0)
	if f.Sent == 0 {
		s.Words = "none sent"
		s.Fate = query.NotSent
	}
	return s
}
