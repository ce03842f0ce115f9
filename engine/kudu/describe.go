package kudu

import (
	"cmp"
	"fmt"
	"maps"
	"strings"

	"tabletop/engine/catalog"
	"tabletop/engine/internal/rpc"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/raftnode"
	"tabletop/engine/trace"
)

// describer gives the inspector the fields of messages.
type describer struct {
	tablets tabletNames
	catalog trace.GroupID
}

func (d describer) describe(m *netsim.Message) trace.Message {
	out := trace.Message{Type: "request"}
	add := func(name string, value any) {
		if text := fmt.Sprint(value); text != "" {
			out.Attributes = append(out.Attributes, trace.Attribute{Name: name, Value: text})
		}
	}
	switch body := m.Body.(type) {
	case raftnode.Request:
		if m.Group == d.catalog {
			return body.Details(catalogEntry)
		}
		return body.Details(func([]byte) string { return "tablet operation" })
	case raftnode.Answer:
		return body.Details()
	case rpc.Negotiate:
		out.Type = "connection negotiation"
	case proc.Reset:
		out.Type = "TCP reset"
	case connectToMaster:
		out.Type = "ConnectToMaster"
	case tsHeartbeat:
		out.Type = "TSHeartbeat"
		add("registers", body.registers)
		if r := body.report; r != nil {
			var tablets []string
			for _, t := range r.Tablets {
				tablets = append(tablets, fmt.Sprintf("%s %s (schema v%d, leader %s)", d.tablet(t.Tablet), t.State, t.Version, cmp.Or(t.Consensus.Leader, unknown)))
			}
			add("full report", r.Full)
			add("tablets", list(tablets))
		}
	case heartbeatAnswer:
		out.Type = "TSHeartbeat response"
		add("status", body.status)
		add("from the leader", body.leader)
		add("needs registration", body.reregister)
		add("needs full report", body.full)
	case catalog.Task:
		out.Type = body.Kind.String()
		add("tablet", d.tablet(body.Tablet))
		add("table", body.Table.Name)
		add("member", body.Member)
	case createTable:
		out.Type = "CreateTable"
		add("table", body.Name)
		add("schema", body.Schema)
	case openTable:
		out.Type = "GetTableSchema"
		add("table", body.name)
	case writeRows:
		out.Type = "Write"
		add("tablet", d.tablet(body.tablet))
		add("rows", len(body.keys))
	case reply:
		out.Type = "response"
		add("status", body.status)
		add("result", body.text)
		for _, l := range body.locations {
			add("tablet "+d.tablet(l.Tablet), list(l.Members)+"; leader "+cmp.Or(l.Leader, unknown))
		}
	default:
		out.Type = m.Kind.String()
	}
	return out
}

// tablet returns a short name without assigning one: inspecting must not change the run.
func (d describer) tablet(id string) string { return maps.Clone(d.tablets).of(id) }

func catalogEntry(data []byte) string {
	w, err := catalog.Decoder{}.Decode(data)
	if err != nil {
		return err.Error()
	}
	var parts []string
	for _, t := range w.Tables {
		parts = append(parts, fmt.Sprintf("table %s %s", t.Name, t.State))
	}
	if len(w.Tablets) > 0 {
		parts = append(parts, trace.Counted(len(w.Tablets), "tablet"))
	}
	if w.Cluster != "" {
		parts = append(parts, "cluster id")
	}
	return strings.Join(append(parts, w.Servers...), " + ")
}

// list joins the first items and counts the rest.
func list(items []string) string {
	const most = 20
	if len(items) > most {
		return fmt.Sprintf("%s and %d more", list(items[:most]), len(items)-most)
	}
	return cmp.Or(strings.Join(items, ", "), "none")
}
