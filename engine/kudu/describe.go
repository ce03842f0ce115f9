package kudu

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"tabletop/engine/catalog"
	"tabletop/engine/internal/rpc"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/raftnode"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// describer lists the fields of Kudu's messages for the inspector.
type describer struct {
	tablets tabletNames
	catalog trace.GroupID
}

func (d describer) describe(m *netsim.Message) trace.Message {
	out := trace.Message{Type: "request", Content: d.content(m.Body)}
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
				tablets = append(tablets, fmt.Sprintf("%s %s (schema v%d, leader %s)",
					d.tablets.peek(t.Tablet), t.State, t.Version, cmp.Or(t.Consensus.Leader, unknown)))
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
		add("tablet", d.tablets.peek(body.Tablet))
		add("table", body.Table.Name)
		add("member", body.Member)
	case createTable:
		out.Type = "CreateTable"
		add("table", body.Name)
		add("schema", body.Schema)
		add("request id", body.by)
	case openTable:
		out.Type = "GetTableSchema"
		add("table", body.name)
	case writeRows:
		out.Type = "Write"
		add("tablet", d.tablets.peek(body.tablet))
		add("rows", len(body.keys))
	case reply:
		out.Type = "response"
		add("status", body.status)
		add("result", body.text)
		for _, l := range body.locations {
			add("tablet "+d.tablets.peek(l.Tablet), list(l.Members)+"; leader "+cmp.Or(l.Leader, unknown))
		}
	default:
		out.Type = m.Kind.String()
	}
	return out
}

// content returns the tablets, rows and other details that the picture draws inside a message.
func (d describer) content(body any) (c vocab.Content) {
	add := func(tablet, leader string, version vocab.Version) {
		c.Tablets = append(c.Tablets, vocab.TabletInfo{Tablet: d.tablets.peek(tablet), Leader: leader, Version: version})
	}
	switch body := body.(type) {
	case tsHeartbeat:
		for _, t := range body.report.Tablets {
			if t.State != catalog.ReplicaTombstoned {
				add(t.Tablet, t.Consensus.Leader, vocab.Version(t.Version))
			}
		}
	case catalog.Task:
		add(body.Tablet, "", vocab.Version(body.Table.Version))
	case writeRows:
		add(body.tablet, "", 0)
		c.Rows = len(body.keys)
		c.Keys = body.keys
	case createTable:
		c.Request = body.by
	case scanRows:
		add(body.tablet, "", 0)
	case reply:
		for _, l := range body.locations {
			add(l.Tablet, l.Leader, 0)
		}
		if body.scanned != "" {
			add(body.scanned, "", 0)
			c.Rows, _ = strconv.Atoi(body.text)
		}
		c.LiveServers, c.NeededServers = body.liveServers, body.neededServers
	}
	return c
}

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
	for _, state := range w.States {
		parts = append(parts, stateChange(state))
	}
	if w.Cluster != "" {
		parts = append(parts, "cluster id")
	}
	return strings.Join(append(parts, w.Servers...), " + ")
}

// list joins items with commas. It shortens a long list to its first items and a count of the rest.
func list(items []string) string {
	const most = 20
	if len(items) > most {
		return fmt.Sprintf("%s and %d more", list(items[:most]), len(items)-most)
	}
	return cmp.Or(strings.Join(items, ", "), "none")
}
