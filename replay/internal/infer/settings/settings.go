// Package settings infers which version and which timers a cluster was running with.
package settings

import (
	"cmp"
	"fmt"

	"tabletop/engine/trace"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// Configuration holds a version and timers. Its fields are documented at replay.Configuration.
// Stored traces contain the names of the fields, so these must not change.
type Configuration struct {
	Version                    Version
	Heartbeat, ElectionTimeout trace.Time
	Mixed, Partial             bool
}

// Version is a release series of a system, such as 3.4. The zero value means that the version is unknown.
type Version struct{ Major, Minor int }

// Before reports whether a version is known, and older than another.
func (v Version) Before(other Version) bool {
	return v != Version{} && cmp.Or(v.Major-other.Major, v.Minor-other.Minor) < 0
}

// Line is a log line that states part of a node's configuration.
type Line struct {
	Configuration
	Node   trace.NodeID `json:"node"`
	At     int64        `json:"at"`     // At is in microseconds since 1970.
	Starts bool         `json:"starts"` // Starts is true if the line marks the start of a process.
	// ConsideredFailed is Kudu's follower_unavailable_considered_failed_sec.
	ConsideredFailed trace.Time `json:"considered_failed_us,omitempty"`
}

// Find returns the lines that state a configuration, in the order of time.
// It skips a line in which a running process only repeats its previous values.
func Find(facts []timeline.Fact) (all []Line) {
	last := map[roster.NodeIndex]Configuration{}
	for i := range facts {
		f := &facts[i]
		c, ok := statedConfiguration(f)
		if !ok {
			continue
		}
		starts := f.Kind == text.Start
		if !starts && c == last[f.Node] {
			continue
		}
		line := Line{Configuration: c, Node: trace.NodeID(f.Node + 1), At: logfile.Shown(int64(f.At)), Starts: starts}
		if f.Statement.Reason == text.ReasonConfigured {
			line.ConsideredFailed = trace.Time(f.Statement.Count) * 1_000_000
		}
		last[f.Node] = c
		all = append(all, line)
	}
	return all
}

// InForce returns the version and timers that a cluster had at a given time in the trace. The origin is the absolute
// time at which the trace begins.
func InForce(lines []Line, t *trace.Trace, origin int64, cluster int, at trace.Time) Configuration {
	current, next := incarnations(lines, t, origin, cluster, at)
	c, later := combined(current), combined(next)
	c.Version = cmp.Or(c.Version, later.Version)
	// Use the timers that were logged after the next restart only if the running processes logged no election timeout.
	// An operator may have changed the timers in response to the incident.
	byNode := current
	heartbeatAgrees := c.Heartbeat == 0 || c.Heartbeat == later.Heartbeat
	if c.ElectionTimeout == 0 && heartbeatAgrees {
		c.Heartbeat, c.ElectionTimeout, c.Mixed = later.Heartbeat, later.ElectionTimeout, later.Mixed
		byNode = next
	}
	for i, node := range t.Nodes() {
		if elects(node, cluster) && byNode[trace.NodeID(i+1)].lacksPartOf(c) {
			c.Partial = true
		}
	}
	return c
}

func (c Configuration) lacksPartOf(whole Configuration) bool {
	lacksVersion := whole.Version != Version{} && c.Version == Version{}
	lacksHeartbeat := whole.Heartbeat > 0 && c.Heartbeat == 0
	lacksTimeout := whole.ElectionTimeout > 0 && c.ElectionTimeout == 0
	return lacksVersion || lacksHeartbeat || lacksTimeout
}

// elects reports whether a node is a member or a Kudu master in the given cluster. Kudu's tablet servers are left out,
// because their timers are configured separately.
func elects(n trace.Node, cluster int) bool {
	memberOrMaster := n.Kind == trace.Master || n.Kind == trace.Member
	return n.Cluster == cluster && memberOrMaster
}

type nodeConfigurations map[trace.NodeID]Configuration

// incarnations returns two configurations for each node. The first was logged by the process that was running at the
// given time, and the second by the process after the next restart.
func incarnations(lines []Line, t *trace.Trace, origin int64, cluster int, at trace.Time) (current, next nodeConfigurations) {
	current, next = nodeConfigurations{}, nodeConfigurations{}
	laterStarts := map[trace.NodeID]int{}
	for _, line := range lines {
		if !elects(t.Node(line.Node), cluster) {
			continue
		}
		if line.Starts && trace.Time(line.At-origin) > at {
			laterStarts[line.Node]++
		} else if line.Starts {
			delete(current, line.Node)
		}
		switch laterStarts[line.Node] {
		case 0:
			current.add(line)
		case 1:
			next.add(line)
		}
	}
	return current, next
}

// add merges a line's version and timers into the configuration of its node. Values that are already known are kept.
func (all nodeConfigurations) add(line Line) {
	known := all[line.Node]
	all[line.Node] = Configuration{
		Version:         cmp.Or(known.Version, line.Version),
		Heartbeat:       cmp.Or(known.Heartbeat, line.Heartbeat),
		ElectionTimeout: cmp.Or(known.ElectionTimeout, line.ElectionTimeout),
	}
}

func statedConfiguration(f *timeline.Fact) (c Configuration, ok bool) {
	switch st := f.Statement; {
	case f.Says(text.Start), f.Says(text.Note) && st.Reason == text.ReasonConfigured:
		c.Version = versionIn(st.Version())
		c.Heartbeat, c.ElectionTimeout = trace.Time(st.Index), trace.Time(max(0, st.Length))
	case f.Says(text.Late) && st.Reason == text.ReasonHeartbeat:
		c.Heartbeat = trace.Time(st.Index / 2) // The limit in etcd's warning is two heartbeat intervals.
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

// combined returns the oldest version and the longest timers of some nodes. The order of the map does not matter.
func combined(nodes nodeConfigurations) (c Configuration) {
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
