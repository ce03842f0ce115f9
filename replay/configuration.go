package replay

import (
	"cmp"
	"fmt"

	"tabletop/engine/trace"
	"tabletop/replay/internal/infer/settings"
)

// Configuration holds the version and the timers that the members or masters of a cluster logged.
// A field is zero if no node logged it.
type Configuration struct {
	Version                    Version // Version is the oldest version that any of the nodes runs.
	Heartbeat, ElectionTimeout trace.Time
	// Mixed is true if the nodes logged different timers. The fields above then hold the longest values.
	Mixed bool
	// Partial is true if some node did not log one of the values above, and so may be configured differently.
	Partial bool
}

// Version is a release series of a system, such as 3.4. The zero value means that the version is unknown.
type Version struct{ Major, Minor int }

func (v Version) String() string { return fmt.Sprintf("%d.%d", v.Major, v.Minor) }

// Before reports whether a version is known, and older than another.
func (v Version) Before(other Version) bool {
	return settings.Version(v).Before(settings.Version(other))
}

// ElectionTimeout returns the last election timeout that any node of a cluster logged at its start, or 0 if none did.
func (m *Import) ElectionTimeout(cluster int) (timeout trace.Time) {
	for _, s := range m.settings {
		if s.Starts && m.Trace.Node(s.Node).Cluster == cluster {
			timeout = cmp.Or(s.ElectionTimeout, timeout)
		}
	}
	return timeout
}

// ConsideredFailed returns how long the tablet servers of a cluster waited before they gave up on a silent replica.
// It uses the last value that was logged up to the given time, and returns 0 if there is none.
func (m *Import) ConsideredFailed(cluster int, at trace.Time) (wait trace.Time) {
	for _, s := range m.settings {
		node := m.Trace.Node(s.Node)
		if node.Kind == trace.TabletServer && node.Cluster == cluster && trace.Time(s.At-m.Origin) <= at {
			wait = cmp.Or(s.ConsideredFailed, wait)
		}
	}
	return wait
}

// Configuration returns the configuration that a cluster's processes were using at the given time of the trace. If those
// processes did not log their version or election timeout, it falls back on what the nodes logged at their next start.
// That is only a fallback, because an operator may have changed the settings in between.
func (m *Import) Configuration(cluster int, at trace.Time) Configuration {
	c := settings.InForce(m.settings, m.Trace, m.Origin, cluster, at)
	return Configuration{
		Version:         Version(c.Version),
		Heartbeat:       c.Heartbeat,
		ElectionTimeout: c.ElectionTimeout,
		Mixed:           c.Mixed,
		Partial:         c.Partial,
	}
}
