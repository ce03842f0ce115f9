package replay

import (
	"cmp"
	"fmt"

	"tabletop/engine/trace"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// Configuration is what the members or masters of a cluster logged of their version and their timers. What none of them states is zero.
type Configuration struct {
	Version                    Version // the oldest that a node runs
	Heartbeat, ElectionTimeout trace.Time
	// Mixed says that the nodes state different timers. These are then the longest.
	Mixed bool
	// Partial says that some node does not state all that is known here, and so may differ.
	Partial bool
}

// Version is a release series of a system, such as 3.4. The zero value is an unknown one.
type Version struct{ Major, Minor int }

func (v Version) String() string { return fmt.Sprintf("%d.%d", v.Major, v.Minor) }

// Before reports whether a version is known, and older than another.
func (v Version) Before(other Version) bool {
	return v != Version{} && cmp.Or(v.Major-other.Major, v.Minor-other.Minor) < 0
}

// setting is a line that states some of a node's configuration.
type setting struct {
	Configuration
	Node   trace.NodeID `json:"node"`
	At     int64        `json:"at"` // microseconds since 1970
	Starts bool         `json:"starts"`
	// ConsideredFailed is Kudu's follower_unavailable_considered_failed_sec.
	ConsideredFailed trace.Time `json:"considered_failed_us,omitempty"`
}

// settings returns those lines in the order of time, without the repetitions of one process.
func (m *inference) settings() (all []setting) {
	last := map[roster.NodeIndex]Configuration{}
	for i := range m.Facts {
		f := &m.Facts[i]
		if c, ok := statedConfiguration(f); ok && (f.Kind == text.Start || c != last[f.Node]) {
			s := setting{Configuration: c, Node: trace.NodeID(f.Node + 1), At: logfile.Shown(int64(f.At)), Starts: f.Kind == text.Start}
			if f.Statement.Reason == text.ReasonConfigured {
				s.ConsideredFailed = trace.Time(f.Statement.Count) * 1_000_000
			}
			last[f.Node], all = c, append(all, s)
		}
	}
	return all
}

// ElectionTimeout returns the one that a node of a cluster last logged as it started, 0 if none did.
func (m *Import) ElectionTimeout(cluster int) (timeout trace.Time) {
	for _, s := range m.settings {
		if s.Starts && m.Trace.Node(s.Node).Cluster == cluster {
			timeout = cmp.Or(s.ElectionTimeout, timeout)
		}
	}
	return timeout
}

// ConsideredFailed returns how long a cluster's tablet servers waited for a silent replica, as the last one that started before
// a time of the trace logged it. It is 0 if none did.
func (m *Import) ConsideredFailed(cluster int, at trace.Time) (wait trace.Time) {
	for _, s := range m.settings {
		node := m.Trace.Node(s.Node)
		if node.Kind == trace.TabletServer && node.Cluster == cluster && trace.Time(s.At-m.Origin) <= at {
			wait = cmp.Or(s.ConsideredFailed, wait)
		}
	}
	return wait
}

// Configuration returns what was in force in a cluster at a time of the trace. Later starts count only where no earlier line
// states the timers, because an operator may have changed them after an incident.
func (m *Import) Configuration(cluster int, at trace.Time) Configuration {
	before, after := m.incarnations(cluster, at)
	c, later := combined(before), combined(after)
	stated := before
	if c.Version = cmp.Or(c.Version, later.Version); c.ElectionTimeout == 0 && (c.Heartbeat == 0 || c.Heartbeat == later.Heartbeat) {
		c.Heartbeat, c.ElectionTimeout, c.Mixed, stated = later.Heartbeat, later.ElectionTimeout, later.Mixed, after
	}
	for i, node := range m.Trace.Nodes() {
		if n := stated[trace.NodeID(i+1)]; elects(node, cluster) {
			c.Partial = c.Partial || c.Version != Version{} && n.Version == Version{} || c.Heartbeat > 0 && n.Heartbeat == 0 ||
				c.ElectionTimeout > 0 && n.ElectionTimeout == 0
		}
	}
	return c
}

// elects reports whether a node is a member or a master of a cluster. Tablet servers have timers of their own.
func elects(n trace.Node, cluster int) bool {
	return n.Cluster == cluster && (n.Kind == trace.Master || n.Kind == trace.Member)
}

// incarnations returns for each node of a cluster what its process at a time stated, and what its next one did.
func (m *Import) incarnations(cluster int, at trace.Time) (before, after map[trace.NodeID]Configuration) {
	before, after = map[trace.NodeID]Configuration{}, map[trace.NodeID]Configuration{}
	laterStarts := map[trace.NodeID]int{}
	for _, s := range m.settings {
		if !elects(m.Trace.Node(s.Node), cluster) {
			continue
		}
		if s.Starts && trace.Time(s.At-m.Origin) > at {
			laterStarts[s.Node]++
		} else if s.Starts {
			delete(before, s.Node)
		}
		if n := laterStarts[s.Node]; n < 2 {
			of := [...]map[trace.NodeID]Configuration{before, after}[n]
			known := of[s.Node]
			of[s.Node] = Configuration{Version: cmp.Or(known.Version, s.Version), Heartbeat: cmp.Or(known.Heartbeat, s.Heartbeat),
				ElectionTimeout: cmp.Or(known.ElectionTimeout, s.ElectionTimeout)}
		}
	}
	return before, after
}

func statedConfiguration(f *timeline.Fact) (c Configuration, ok bool) {
	switch st := f.Statement; {
	case f.Says(text.Start), f.Says(text.Note) && st.Reason == text.ReasonConfigured:
		c = Configuration{Version: versionIn(st.Version()), Heartbeat: trace.Time(st.Index), ElectionTimeout: trace.Time(max(0, st.Length))}
	case f.Says(text.Late) && st.Reason == text.ReasonHeartbeat:
		c.Heartbeat = trace.Time(st.Index / 2) // etcd warns after two intervals
	default:
		return c, false
	}
	return c, true
}

func versionIn(version string) (v Version) {
	if _, err := fmt.Sscanf(version, "%3d.%3d", &v.Major, &v.Minor); err != nil {
		return Version{}
	}
	return v
}

// combined does not depend on the order of the nodes.
func combined(nodes map[trace.NodeID]Configuration) (c Configuration) {
	differ := func(a, b trace.Time) bool { return a != 0 && b != 0 && a != b }
	for _, n := range nodes {
		if c.Version == (Version{}) || n.Version.Before(c.Version) {
			c.Version = n.Version
		}
		c.Mixed = c.Mixed || differ(c.Heartbeat, n.Heartbeat) || differ(c.ElectionTimeout, n.ElectionTimeout)
		c.Heartbeat, c.ElectionTimeout = max(c.Heartbeat, n.Heartbeat), max(c.ElectionTimeout, n.ElectionTimeout)
	}
	return c
}
