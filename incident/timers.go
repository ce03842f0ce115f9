package incident

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/incident/internal/etcdconf"
	"tabletop/replay"
)

// The heartbeat intervals that the engines take, and Kudu's defaults.
const (
	shortestHeartbeat, longestHeartbeat = 10_000, 10_000_000
	kuduHeartbeat, kuduBeats            = 500_000, 3
)

// preVoteSince and preVoteByDefault are the versions of etcd that got --pre-vote, and turned it on.
func preVoteSince() replay.Version     { return replay.Version{Major: 3, Minor: 4} }
func preVoteByDefault() replay.Version { return replay.Version{Major: 3, Minor: 5} }

// readTimers takes the timers that are stated, as far as the engine can run them, and the defaults for the rest.
func (in *Incident) readTimers(c replay.Configuration) {
	if c.Heartbeat < shortestHeartbeat || c.Heartbeat > longestHeartbeat {
		c.Heartbeat = 0
	}
	if c.ElectionTimeout < kuduBeats*shortestHeartbeat || c.ElectionTimeout > etcdconf.LongestElection {
		c.ElectionTimeout = 0
	}
	if in.KeyValue {
		t := etcdconf.Timers{Heartbeat: cmp.Or(c.Heartbeat, etcdconf.DefaultBeat), Election: c.ElectionTimeout}
		if c.ElectionTimeout < etcdconf.LeastBeats*shortestHeartbeat {
			c.ElectionTimeout, t.Election = 0, min(etcdconf.DefaultBeats*t.Heartbeat, etcdconf.LongestElection)
		}
		if t.Election < etcdconf.LeastBeats*t.Heartbeat {
			c.Heartbeat, t.Heartbeat = 0, t.Election/etcdconf.LeastBeats/1000*1000
		}
		in.Heartbeat, in.Timeout = t.Heartbeat, t.Election
	} else { // the engine has one timer for both, and the election timeout matters more
		beats, usual := trace.Time(kuduBeats), trace.Time(kuduHeartbeat)
		if in.Etcd {
			beats, usual = etcdconf.DefaultBeats, etcdconf.DefaultBeat
		}
		c.ElectionTimeout = cmp.Or(c.ElectionTimeout, beats*c.Heartbeat)
		in.Heartbeat = cmp.Or(min(max(c.ElectionTimeout/beats, min(c.ElectionTimeout, shortestHeartbeat)), longestHeartbeat), usual)
	}
	in.Stated, in.Timing = c, sourceOf(c.ElectionTimeout)
}

func sourceOf(stated trace.Time) Source {
	if stated == 0 {
		return Assumed
	}
	return Logged
}

// basis says from which version and timers the cures start, and which of them no log states.
func (in *Incident) basis(cures []variant) string {
	if !in.KeyValue && !slices.ContainsFunc(cures[1:], func(v variant) bool { return !slices.Contains(ofOperators, v.id) }) {
		return in.basisOfTablets(cures)
	}
	system, node, of := "Kudu", "master", map[Source][]string{}
	if in.KeyValue {
		system, node = "etcd", "member"
	}
	if v := in.Stated.Version; v != (replay.Version{}) {
		of[Logged] = []string{system + " " + v.String()}
	} else if in.KeyValue {
		of[Assumed] = []string{"etcd " + preVoteSince().String() + " or later"}
	}
	beat := sourceOf(in.Stated.Heartbeat)
	of[beat] = append(of[beat], "a heartbeat every "+trace.Duration(cmp.Or(in.Stated.Heartbeat, in.Heartbeat)))
	of[in.Timing] = append(of[in.Timing], "an election timeout of "+trace.Duration(in.electionTimeout()))
	var sentences []string
	if of[Logged] != nil {
		sentences = append(sentences, "The cures start from what is logged: "+strings.Join(of[Logged], ", ")+".")
	}
	if in.Stated.Mixed {
		sentences = append(sentences, "The "+node+"s logged different timers, and these are the longest.")
	}
	if in.Stated.Partial {
		sentences = append(sentences, "Not every "+node+"'s log states that, so check the others before you use a flag.")
	}
	if of[Assumed] != nil {
		sentences = append(sentences, "Assumed, and not read from the logs: "+strings.Join(of[Assumed], ", ")+". Check that before you use a flag.")
	}
	return strings.Join(append(sentences, "All "+node+"s need the same flags."), " ")
}

// basisOfTablets says on which wait and which time for a copy the cures rest, if any does.
func (in *Incident) basisOfTablets(cures []variant) string {
	if !slices.ContainsFunc(cures, func(v variant) bool { return v.id == spareServer || v.id == earlierReplacement }) {
		return ""
	}
	p := in.Placement
	wait := "The tablet servers logged that a silent replica is replaced after " + trace.Duration(p.consideredFailed()) + "."
	if p.ConsideredFailed == 0 {
		wait = "No log says when a silent replica is replaced, so Kudu's default of " + trace.Duration(p.consideredFailed()) + " is assumed."
	}
	if p.CopyTime == 0 {
		return wait + " A simulated copy takes no time, whereas that of a large tablet takes minutes."
	}
	return wait + " A simulated copy takes " + trace.Duration(p.CopyTime) + ", as the longest logged one did."
}
