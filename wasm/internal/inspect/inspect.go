// Package inspect explains one event of a trace: a message's fields and fate, and the events and rules that led to the
// event. The engine has recorded the rules, and this package only presents them.
package inspect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view"
	"tabletop/wasm/internal/protocol"
)

// Event explains an event. If a finding names the event as a wrong answer, that finding becomes part of the
// explanation.
func Event(state query.State, findings []check.Finding, id trace.EventID) protocol.Inspection {
	t := state.Trace()
	out := protocol.Inspection{Event: Step(t, id), Fate: []protocol.Step{}, Rules: []string{}}
	if t.Events[id].Kind.IsSend() {
		out.Message = new(Message(t, id))
		for _, e := range fate(t, id) {
			out.Fate = append(out.Fate, Step(t, e))
		}
	}
	events := query.Causes(t, id)
	if rule := query.DecidingRule(t, id); rule != "" && rule != out.Event.Text {
		out.Rules = append(out.Rules, rule)
	}
	e := t.Events[id]
	endsUnanswered := e.Kind == trace.Return && e.Peer == 0 && e.Cause >= 0
	if endsUnanswered && t.Text(e.Text) == vocab.ResultTimedOut {
		events = append(events, query.FaultsDuring(t, e.Cause, id)...)
	}
	for _, f := range findings {
		if check.Contradicts(f.Kind) && check.Illegal(t, []check.Finding{f})[id] {
			out.Rules = append(out.Rules, check.Caption(f.Kind, f.Text))
			events = append(events, query.Missed(t, id, f.Events)...)
		}
	}
	if prompt := promptOf(t, id); prompt != trace.NoEvent {
		events = append(events, prompt)
	}
	if rule := reportRules[vocab.KindOf(t, &t.Events[id])]; rule != "" {
		out.Rules = append(out.Rules, rule)
	}
	sorting.Sort(events)
	for _, e := range slices.Compact(events) {
		out.Chain = append(out.Chain, Step(t, e))
	}
	useNamesOfPicture(state, &out)
	return out
}

// reportRules say why a tablet server sends each kind of report.
var reportRules = map[vocab.MessageKind]string{
	vocab.Register:   "A tablet server registers when it has started, and when a master answers that it does not know it.",
	vocab.FullReport: "A tablet server reports all its tablets when a master asks for that, or turns out to be a new leader.",
	vocab.Report:     "A tablet server reports the tablets that have changed since this master last acknowledged a report.",
}

// promptOf returns the message that the given message replies to, or NoEvent. query.Causes omits that message if no
// decision depended on it.
func promptOf(t *trace.Trace, id trace.EventID) trace.EventID {
	e := &t.Events[id]
	if !e.Kind.IsSend() || e.Kind == trace.Heartbeat {
		return trace.NoEvent
	}
	if request := vocab.RequestOf(t, id); request != id {
		return request
	}
	if e.Prov != trace.Simulated || vocab.KindOf(t, e) != vocab.FullReport {
		return query.MessageOf(t, e.Cause)
	}
	// A tablet server sends a full report when a master asks for one, but only with its next heartbeat. The trace does
	// not link the two, so search backwards for the master's last answer to a report.
	for before := id - 1; before >= 0; before-- {
		read := &t.Events[before]
		receivesMessage := read.Kind == trace.Receive && read.Cause != trace.NoEvent
		isFromMaster := receivesMessage && read.Node == e.Node && read.Peer == e.Peer
		if isFromMaster && vocab.KindOf(t, &t.Events[vocab.RequestOf(t, read.Cause)]).IsReport() {
			return read.Cause
		}
	}
	return trace.NoEvent
}

// Message returns the message that an event sent. A trace from a file lacks the message's details, and has only the
// event's own fields.
func Message(t *trace.Trace, send trace.EventID) protocol.Message {
	e := t.Events[send]
	details, _ := t.Message(send)
	m := protocol.Message{
		ID: int(send) + 1, Type: cmp.Or(details.Type, e.Kind.String()), Label: t.Text(e.Text), Fields: map[string]string{},
	}
	if e.Node != 0 && e.Peer != 0 {
		m.From, m.To = t.Node(e.Node).ID, t.Node(e.Peer).ID
	}
	if e.Term != 0 {
		order := "term"
		if e.Group == 0 && e.Node != 0 && query.MayRunPaxos(t, e.Node) {
			order = "ballot"
		}
		m.Fields[order] = fmt.Sprint(e.Term)
	}
	if group := t.Group(e.Group); group != "" && group != trace.SysCatalog {
		m.Fields["raft group"] = group
	}
	for _, a := range details.Attributes {
		m.Fields[a.Name] = a.Value
	}
	return m
}

// fate returns the events in which a message arrives, is read or lost, and is replied to.
func fate(t *trace.Trace, send trace.EventID) (events []trace.EventID) {
	read := trace.NoEvent
	for id := t.Arrival(send); id >= 0 && int(id) < len(t.Events); id++ {
		e := t.Events[id]
		repliesToSender := (e.Kind == trace.Answer || e.Kind == trace.Refusal) && e.Peer == t.Events[send].Node
		switch {
		case read >= 0 && e.At > t.TimeOf(read):
			return events
		case e.Cause == send:
			events = append(events, id)
			if e.Kind != trace.Arrive {
				read = id
			}
		case read >= 0 && e.Cause == read && repliesToSender:
			return append(events, id)
		}
	}
	return events
}

// Step describes an event, with the rule that caused it.
func Step(t *trace.Trace, id trace.EventID) protocol.Step {
	s := protocol.Step{Event: int(id) + 1, AtUs: t.TimeOf(id), Text: Caption(t, id)}
	if rule := t.Reason(id).Rule; rule != s.Text {
		s.Rule = rule
	}
	return s
}

// isCommanded reports whether an event is a command, or a pause, resume, crash or start that a command caused. If the
// engine has recorded a reason for such an event, that text describes the whole command.
func isCommanded(e trace.Event) bool {
	switch e.Kind {
	case trace.Pause, trace.Resume, trace.Crash, trace.Start:
		return e.Prov == trace.Simulated && e.Cause == trace.NoEvent
	}
	return e.Kind == trace.Command
}

// Caption describes an event in a sentence that can be read without the events before it.
func Caption(t *trace.Trace, id trace.EventID) string {
	switch e := t.Events[id]; {
	case isCommanded(e) && t.Reason(id).Rule != "":
		return t.Reason(id).Rule
	case e.Node == 0:
	case e.Kind == trace.Ready && !vocab.TraitsOf(t).Raft:
	case e.Kind == trace.Ready && !vocab.TraitsOf(t).Catalog:
		return fmt.Sprintf("%s is elected in term %d and serves requests.", t.Node(e.Node).Name, e.Term)
	case e.Kind == trace.Ready:
		return fmt.Sprintf("%s is elected in term %d and serves the catalog.", t.Node(e.Node).Name, e.Term)
	case e.Kind == trace.ElectionLost: // After a pre-vote the event has the node's old term, so name no term.
		return t.Node(e.Node).Name + " finds no majority and is a follower again."
	case e.Kind == trace.Return && e.Peer != 0:
		return strings.TrimSuffix(view.Sentence(t, id), ".") + " from " + t.Node(e.Peer).Name + "."
	}
	return view.Sentence(t, id)
}
