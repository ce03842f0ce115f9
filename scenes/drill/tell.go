package drill

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// Stop is one check, as a lesson tells it.
type Stop struct {
	Event                trace.EventID
	Watch, Caption, Note string
	Subjects             []query.Subject
}

// Where the checks stand among the Stops. That of the first node's messages is followed by the other two.
const (
	beforeStop = iota
	writesStop
	callsStop
	messagesStop
	// Checks is how many stops a drill has before it is revealed.
	Checks = messagesStop + 3
)

// Complaint returns what the drill opens with.
func (ev Evidence) Complaint() string {
	if slices.ContainsFunc(ev.After, failed) {
		return "Users say that writes fail. What has happened?"
	}
	return "Users say that writes feel slow. What has happened?"
}

// Story returns what the learner is told of a system's drill.
func Story(system string) string {
	cluster := map[string]string{etcd: "three nodes of etcd, a store that uses Raft", kudu: "three Kudu masters"}[system]
	return "You look after " + cluster + ". At most one thing is wrong. The picture does not mark it, and draws each node as it was last seen. " +
		"Step through six checks, and then name the cause."
}

// Stops tells the evidence that was found in a trace.
func (ev Evidence) Stops(t *trace.Trace) []Stop {
	all := []Stop{ev.before(t), ev.writes(t), ev.calls(t)}
	for _, traffic := range ev.Traffic {
		all = append(all, traffic.stop(t))
	}
	return all
}

func failed(o trace.Operation) bool { return o.Server == 0 }

// took says how a write has ended.
func took(o trace.Operation) string {
	if failed(o) {
		return "failed"
	}
	return trace.Duration((o.Return - o.Call + 500) / 1000 * 1000)
}

func mark(node trace.NodeID, words string) query.Subject {
	return query.Subject{Kind: query.NodeSubject, Node: node, Words: words}
}

func (ev Evidence) before(t *trace.Trace) Stop {
	slowest := slices.MaxFunc(ev.Before, func(a, b trace.Operation) int { return int(a.Return - a.Call - (b.Return - b.Call)) })
	return Stop{Event: lastEnd(ev.Before), Watch: "First look at the time before the complaint.",
		Caption:  fmt.Sprintf("Before the complaint, %s leads, and a write takes up to %s.", t.Node(ev.Leader).Name, took(slowest)),
		Note:     "This is the cluster when all is well. Compare what follows with it.",
		Subjects: []query.Subject{mark(ev.Leader, "")}}
}

func (ev Evidence) writes(t *trace.Trace) Stop {
	s := Stop{Event: lastEnd(ev.After), Watch: "Now the client writes again. Watch how long that takes."}
	if len(ev.After) == 1 {
		o := ev.After[0]
		s.Caption, s.Note = "Now a write fails.", "The client looks for the leader, and writes there."
		if !failed(o) {
			s.Caption = fmt.Sprintf("Now a write takes %s, and %s answers it.", took(o), t.Node(o.Server).Name)
		}
		s.Subjects = []query.Subject{mark(o.Client, "write: "+took(o))}
		return s
	}
	var ends []string
	for i, o := range ev.After {
		ends = append(ends, nodes()[i]+" "+took(o))
		s.Subjects = append(s.Subjects, mark(t.Lookup(nodes()[i]), "write: "+took(o)))
	}
	s.Caption = "Now one write through each node: " + strings.Join(ends, ", ") + "."
	s.Note = "Each write needs the leader, and the node that it goes through."
	return s
}

func (ev Evidence) calls(t *trace.Trace) Stop {
	s := Stop{Event: ev.Called, Watch: "The client calls each node directly. Watch who answers.",
		Caption: "The client calls each node.", Note: "To answer this call, a node needs no other node."}
	for _, manner := range []Manner{Answers, Refuses, Silent} {
		var names []string
		words := map[Manner][2]string{Answers: {"answers", "answer"}, Refuses: {"refuses the connection", "refuse the connection"},
			Silent: {"stays silent", "stay silent"}}[manner]
		for _, r := range ev.Replies {
			if r.Manner == manner {
				names, s.Subjects = append(names, t.Node(r.Node).Name), append(s.Subjects, mark(r.Node, words[0]))
			}
		}
		if last := len(names) - 1; last == 0 {
			s.Caption += " " + names[0] + " " + words[0] + "."
		} else if last > 0 {
			s.Caption += " " + strings.Join(names[:last], ", ") + " and " + names[last] + " " + words[1] + "."
		}
	}
	return s
}

func (traffic Traffic) stop(t *trace.Trace) Stop {
	name := t.Node(traffic.Node).Name
	s := Stop{Event: traffic.Until, Watch: "Watch the messages that " + name + " sends to the other two.", Caption: "Messages from " + name + " since the complaint:",
		Note: "A leader sends to both others. A follower only answers its leader, unless it asks for votes."}
	for _, flow := range traffic.To {
		s.Caption += " " + t.Node(flow.Peer).Name + " " + flow.words() + "."
		s.Subjects = append(s.Subjects, mark(flow.Peer, "from "+name+": "+flow.short()))
	}
	if !slices.ContainsFunc(traffic.To, func(f Flow) bool { return f.Sent > 0 }) {
		s.Caption, s.Subjects = "Since the complaint, "+name+" has sent the other two nothing.", []query.Subject{mark(traffic.Node, "sent nothing")}
	}
	return s
}

func (f Flow) words() string {
	if f.Sent == 0 {
		return "was sent none"
	}
	return f.short()
}

func (f Flow) short() string {
	if f.Sent == 0 {
		return "none sent"
	}
	return fmt.Sprintf("read %d of %d", f.Read, f.Sent)
}
