package statetext

import (
	"fmt"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// masterSummary describes a master's role. For a leader, it adds how many tablets have been reported to it.
func (d *diagram) masterSummary(m query.ReplicaMap) string {
	words := d.roleText(m.Master, d.Main)
	if r := m.Rebuilt(); r.Of > 0 {
		if role, _, _ := d.Role(m.Master, d.Main); role == trace.Leader {
			words += fmt.Sprintf(" · %d of %s reported", r.Known, trace.Counted(r.Of, "tablet"))
		}
	}
	return words
}

// messageName names the kind of message to a master that led to event id, such as "full report". Pass false for read if
// the master ignored the tablet report in the message; the message is then named "heartbeat".
func (d *diagram) messageName(id trace.EventID, read bool) string {
	t := d.Trace()
	e := &t.Events[id]
	// Follow the causes back to the event that sent the message. That takes at most two steps, by way of the event that
	// received it.
	for range 2 {
		if !e.Kind.IsSend() && e.Cause >= 0 {
			e = &t.Events[e.Cause]
		}
	}
	switch kind := vocab.KindOf(t, e); {
	case kind == vocab.Register:
		return "registration"
	case !kind.IsReport() && d.Logged():
		return "registration"
	case !kind.IsReport():
		return "list on disk"
	case !read:
		return "heartbeat"
	case kind == vocab.EmptyReport:
		return "empty report"
	case kind == vocab.FullReport && t.Events[id].Prov == trace.Inferred:
		return "full report (inferred)"
	case kind == vocab.FullReport:
		return "full report"
	}
	return "report"
}

// lastMessageFrom returns the name and the event of a tablet server's latest report that updated the master's replica
// map. If there is none, it uses the latest message that the master received from the server. If there is none of those
// either, it returns an explanation such as "not registered", and NoEvent.
func (d *diagram) lastMessageFrom(m query.ReplicaMap, server int) (string, trace.EventID) {
	latest := trace.NoEvent
	for i := range m.Squares {
		if q := &m.Squares[i]; q.Server == server {
			latest = max(latest, q.Report)
		}
	}
	heard := m.Servers[server].Heard
	switch process, _ := d.Process(m.Master); {
	case latest != trace.NoEvent:
		return d.messageName(latest, true), latest
	case heard != trace.NoEvent:
		return d.messageName(heard, m.Logged || d.readAsLeader(m.Master, heard)), heard
	case process == trace.Crashed:
		return "", trace.NoEvent
	case m.Logged:
		return "no line tells", trace.NoEvent
	}
	return "not registered", trace.NoEvent
}

// readAsLeader reports whether a master was already the leader at event e. A master that does not lead ignores the
// report in a heartbeat.
func (d *diagram) readAsLeader(master trace.NodeID, e trace.EventID) bool {
	role, _, known := d.Role(master, d.Main)
	return known && role == trace.Leader && d.Node(master).In(d.Main).Role.Source < e
}

func roleWords(role query.ReplicaRole) string {
	return [...]string{
		query.NoReplica: "no replica", query.Stored: "a replica", query.NonVoting: "non-voter",
		query.Following: "follower", query.Leading: "leader",
	}[role]
}

// squareText describes one tablet on one server: its actual role, and what the master has on disk and in memory about
// it, with the source and age of each.
func (d *diagram) squareText(m query.ReplicaMap, q query.Square) string {
	tablet, server, master := m.Tablets[q.Tablet], d.name(m.Servers[q.Server].Node), d.name(m.Master)
	text := fmt.Sprintf("%s on %s: %s.", tablet, server, roleWords(q.Actual))
	if m.Logged {
		return text
	}
	if m.LeftOver(q) {
		return fmt.Sprintf("%s It is left over: the disk of %s has the tablet as %s.", text, master, tablet.State)
	}
	onDisk := roleWords(q.Disk)
	switch {
	case tablet.State == "":
		onDisk = "no row"
	case tablet.State != vocab.Running:
		onDisk = string(tablet.State)
	case q.DiskSource != trace.NoEvent:
		origin := "its start"
		if d.Trace().Events[q.DiskSource].Kind == trace.Apply {
			origin = "its log"
		}
		onDisk += ", from " + origin + " " + d.ago(q.DiskSource)
	}
	inMemory := "not reported"
	switch {
	case q.Report != trace.NoEvent:
		message := d.messageName(q.Report, true)
		inMemory = fmt.Sprintf("%s, from the %s of %s %s", roleWords(q.Memory), message, server, d.ago(q.Report))
	case q.Memory != query.NoReplica:
		inMemory = roleWords(q.Memory) + ", from another server's report"
	case q.Lost:
		inMemory = "lost in the crash"
	}
	text += fmt.Sprintf(" Disk of %s: %s.", master, onDisk)
	if m.DiskDiffers(q) {
		text += " That is wrong."
	}
	text += fmt.Sprintf(" Memory of %s: %s.", master, inMemory)
	if m.MemoryDiffers(q) {
		text += " That is wrong."
	}
	return text
}

func (d *diagram) mapText(m query.ReplicaMap) []string {
	lines := []string{"What " + d.name(m.Master) + " knows: " + d.masterSummary(m) + "."}
	for i, server := range m.Servers {
		what, event := d.lastMessageFrom(m, i)
		if event != trace.NoEvent {
			what += ", " + d.ago(event)
		} else if what == "" {
			what = "its registration is lost"
		}
		lines = append(lines, d.name(server.Node)+": "+what+".")
	}
	for _, t := range m.Tablets {
		if t.VersionDiffers(t.Disk) {
			const format = "The schema of %s is %s on the disk, and %s on the servers."
			lines = append(lines, fmt.Sprintf(format, t, t.Disk, versionOnServers(t)))
		}
	}
	// Long descriptions are truncated, so wrong or missing entries come first.
	rank := func(q query.Square) int {
		if m.DiskDiffers(q) || m.MemoryDiffers(q) || q.Memory == query.NoReplica {
			return q.Tablet - len(m.Tablets)
		}
		return q.Tablet
	}
	squares := sorting.SortedStableFunc(slices.Values(m.Squares), func(a, b query.Square) int { return rank(a) - rank(b) })
	for i, q := range squares {
		lines = append(lines, "")
		if i < mostLines {
			lines[len(lines)-1] = d.squareText(m, q)
		}
	}
	return lines
}
