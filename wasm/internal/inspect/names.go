package inspect

import (
	"regexp"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/wasm/internal/protocol"
)

// kuduCalls maps the raft library's message types to the Kudu RPCs that do the same job.
var kuduCalls = map[string]string{
	"MsgApp":        "UpdateConsensus",
	"MsgHeartbeat":  "UpdateConsensus",
	"MsgVote":       "RequestConsensusVote",
	"MsgPreVote":    "RequestConsensusVote",
	"MsgTimeoutNow": "RunLeaderElection",
}

// withKudusCall renames a raft message after the Kudu RPC that carries it, and keeps raft's name as a field.
func withKudusCall(m *protocol.Message) {
	request, isResponse := strings.CutSuffix(m.Type, "Resp")
	call, known := kuduCalls[request]
	if !known {
		return
	}
	m.Fields["raft message"], m.Type = m.Type, call
	if isResponse {
		m.Type += " response"
	}
}

// confirmsAppend reports whether a message is the answer that the picture labels "stored".
func confirmsAppend(t *trace.Trace, id trace.EventID) bool {
	asked := &t.Events[vocab.RequestOf(t, id)]
	return t.Events[id].Kind == trace.Answer && asked.Kind == trace.Request && vocab.KindOf(t, asked) == vocab.Append
}

var tabletID = regexp.MustCompile(`\b(?:tablet )?[0-9a-f]{4,32}\b`)

// withTabletNames puts "tablet 2 of orders" in place of each tablet's id.
func withTabletNames(s query.State, text string) string {
	return tabletID.ReplaceAllStringFunc(text, func(match string) string {
		id := strings.TrimPrefix(match, "tablet ")
		name := s.TabletName(id)
		if len(id) == len(trace.SysCatalog) { // A raft group's name is the tablet's full id.
			name = s.TabletName(query.ShortID(id))
		}
		if name.Number == 0 {
			return match
		}
		return "tablet " + strconv.Itoa(name.Number) + " of " + name.Table
	})
}

// useNamesOfPicture rewords an inspection, so that it names tablets and messages as the picture and the real system do.
func useNamesOfPicture(s query.State, out *protocol.Inspection) {
	t := s.Trace()
	rename := func(id trace.EventID, text string) string {
		if confirmsAppend(t, id) {
			text = strings.Replace(text, "“"+t.Text(t.Events[id].Text)+"”", "“stored”", 1)
		}
		return withTabletNames(s, text)
	}
	id := protocol.EventID(out.Event.Event)
	out.Event.Text = rename(id, out.Event.Text)
	for _, steps := range [][]protocol.Step{out.Fate, out.Chain} {
		for i, step := range steps {
			about := protocol.EventID(step.Event)
			if e := &t.Events[about]; (e.Kind == trace.Arrive || e.Kind == trace.Receive) && e.Cause != trace.NoEvent {
				about = e.Cause
			}
			steps[i].Text, steps[i].Rule = rename(about, step.Text), withTabletNames(s, step.Rule)
		}
	}
	for i, rule := range out.Rules {
		out.Rules[i] = withTabletNames(s, rule)
	}
	if out.Message != nil {
		renameMessage(s, id, out.Message)
	}
}

func renameMessage(s query.State, send trace.EventID, m *protocol.Message) {
	m.Label = withTabletNames(s, m.Label)
	if confirmsAppend(s.Trace(), send) {
		m.Label = "stored"
	}
	fields := map[string]string{}
	for name, value := range m.Fields {
		// Skip log indexes, because a number of four digits could be mistaken for a tablet's id.
		if !strings.HasSuffix(name, "index") {
			value = withTabletNames(s, value)
		}
		fields[withTabletNames(s, name)] = value
	}
	m.Fields = fields
	if vocab.TraitsOf(s.Trace()).Catalog {
		withKudusCall(m)
	}
}
