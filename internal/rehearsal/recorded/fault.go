package recorded

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"

	"tabletop/assets/sorting"
	"tabletop/engine"
	"tabletop/engine/trace"
	verbs "tabletop/engine/trace/fault"
	"tabletop/engine/trace/vocab"
)

// fault is an action on nodes or links, such as a crash, at a time of the trace. An action that undoes a fault, such as
// a restart, has this type too. Both actions of such a pair have the same from and until.
type fault struct {
	at          trace.Time
	verb, value string
	nodes       []trace.NodeID
	source      Source
	bound       trace.Time // bound is how far the true time may be from the time in the field at.
	moved       trace.Time // moved is how much earlier than the report's estimate the scene starts this pause.
	from, until trace.Time // the interval in which the fault is in force
	incident    int        // the number of its incident in the report, counting from 1
	uncertainty uncertainty
	unplaced    []trace.NodeID // See Cause.Unplaced.

	planned, inMaintenance, silent, aside bool // See the fields of Cause with the same names.
}

// Never is the end of a fault that nothing undoes.
const Never trace.Time = 1 << 60

func (f fault) touches(nodes ...trace.NodeID) bool {
	return slices.ContainsFunc(f.nodes, func(n trace.NodeID) bool { return slices.Contains(nodes, n) })
}

// These verbs are used only for etcd. The script writes FastDisk as "slow-disk" with a duration of 0s.
const SlowDisk, FastDisk, HandOver = "slow-disk", "fast-disk", "transfer-leadership"

// These verbs are used only for Kudu.
const WipeServer, DeleteTable = "wipe-server", "delete-table"

// Undoes reports whether a verb ends a fault.
func Undoes(verb string) bool {
	row := verbs.Named(verb)
	endsLinkFault := row != nil && row.Ends
	return endsLinkFault || slices.Contains([]string{verbs.Resume, verbs.Restart, FastDisk}, verb)
}

// paired sorts faults by time, and matches each with the fault that undoes it. That sets their fields from and until.
func paired(all []fault) []fault {
	sorting.SortStableFunc(all, func(a, b fault) int { return cmp.Compare(a.at, b.at) })
	var open []*fault
	for i := range all {
		f := &all[i]
		f.from, f.until = f.at, Never
		if f.verb == HandOver {
			f.until = f.at
			continue
		}
		if !Undoes(f.verb) {
			open = append(open, f)
			continue
		}
		f.until = f.at
		open = slices.DeleteFunc(open, func(o *fault) bool {
			ends := f.ends(*o)
			if ends {
				o.until, f.from = f.at, min(f.from, o.at)
			}
			return ends
		})
	}
	return all
}

func (f fault) ends(o fault) bool {
	ofProcess := o.verb == "pause" || o.verb == "crash" || o.verb == "wipe" || o.verb == WipeServer
	if f.verb == FastDisk || o.verb == SlowDisk {
		return f.verb == FastDisk && o.verb == SlowDisk && o.touches(f.nodes...)
	}
	switch f.verb {
	case "resume", "restart":
		return ofProcess && o.touches(f.nodes...)
	case "heal":
		return !ofProcess
	}
	ended, begun := verbs.Named(f.verb).Effect, verbs.Named(o.verb)
	endsItsEffect := begun != nil && (ended == verbs.AnyEffect || ended == begun.Effect)
	isOtherNode := func(node trace.NodeID) bool { return !o.touches(node) }
	hasSameNodes := len(o.nodes) == len(f.nodes) && !slices.ContainsFunc(f.nodes, isOtherNode)
	return !ofProcess && endsItsEffect && hasSameNodes
}

// recordedFaults returns the faults that have events in the trace. It skips any that is impossible in its node's state,
// such as pausing a crashed node, because the engine would refuse it.
func (r *reader) recordedFaults() (all []fault) {
	t, state := r.trace, map[trace.NodeID]trace.Process{}
	for i, e := range t.Events {
		f, was := fault{at: e.At, nodes: []trace.NodeID{e.Node}, source: Logged}, state[e.Node]
		if e.Prov == trace.Inferred {
			f.source = Inferred
		}
		switch {
		case e.Kind == trace.Command:
			f = r.commanded(e)
		case e.Node == 0:
		case e.Kind == trace.Pause && was != trace.Paused && was != trace.Crashed:
			f.verb, state[e.Node] = "pause", trace.Paused
		case e.Kind == trace.Resume && was == trace.Paused:
			f.verb, state[e.Node] = "resume", trace.Running
		case e.Kind == trace.Crash && was != trace.Crashed && !r.isFinalShutdown(trace.EventID(i)):
			f.verb, state[e.Node] = "crash", trace.Crashed
		case e.Kind == trace.Start && was == trace.Crashed:
			f.verb, state[e.Node] = "restart", trace.Running
		case e.Kind == trace.Wipe && e.Group == 0 && was == trace.Crashed && t.Node(e.Node).Kind == trace.Master:
			f.verb = "wipe"
		}
		if f.verb != "" {
			all = append(all, f)
		}
	}
	return all
}

// isFinalShutdown reports whether an event is an orderly shutdown at the end of the logs, after which the node does not
// start again. That is no fault: it happens when a whole cluster is shut down.
func (r *reader) isFinalShutdown(id trace.EventID) bool {
	const lastSeconds = 10e6
	e := r.trace.Events[id]
	isRestart := func(later trace.Event) bool { return later.Kind == trace.Start && later.Node == e.Node }
	return r.trace.ShutDown(id) && r.trace.End()-e.At < lastSeconds && !slices.ContainsFunc(r.trace.Events[id:], isRestart)
}

var percentage = regexp.MustCompile(`^(\d\d?|100)%$`)

// commanded turns a command event of a simulated run into a fault. The result has no verb unless the command is a fault
// of known nodes with a valid value.
func (r *reader) commanded(e trace.Event) (f fault) {
	m, isMachineCommand := vocab.ParseMachineCommand(r.trace.Text(e.Text))
	isSlowDisk := isMachineCommand && m.Verb == vocab.SlowDisk
	if isSlowDisk && r.KeyValue && r.trace.Lookup(m.Node) != 0 {
		f = fault{at: e.At, verb: FastDisk, nodes: []trace.NodeID{r.trace.Lookup(m.Node)}, source: Logged}
		if m.Duration > 0 {
			f.verb, f.value = SlowDisk, Duration(m.Duration)
		}
		return f
	}
	c, ok := vocab.ParseLinkCommand(r.trace.Text(e.Text))
	for _, id := range c.Nodes {
		f.nodes = append(f.nodes, r.trace.Lookup(id))
	}
	if d, err := trace.ParseDuration(c.Value); c.Verb == vocab.Delay {
		f.value, ok = Duration(d), ok && err == nil
	} else if c.Value != "" {
		f.value, ok = c.Value, ok && c.Verb != vocab.Filter && percentage.MatchString(c.Value)
	}
	if ok && !slices.Contains(f.nodes, 0) {
		f.at, f.verb, f.source = e.At, string(c.Verb), Logged
	}
	return f
}

// causesOf converts faults to causes, which use the scene's node names. A fault that began before the time window that
// the scene covers is moved to the start of that window.
func (r *reader) causesOf(faults []fault) (all []Cause) {
	for _, f := range faults {
		c := Cause{At: max(f.at, r.window.from), Verb: f.verb, Value: f.value, Source: f.source,
			Leads: r.names[r.leaderAt(max(f.at, r.window.from))]}
		c.Planned, c.InMaintenance, c.Silent, c.Aside = f.planned, f.inMaintenance, f.silent, f.aside
		c.Recorded, c.Sooner, c.Later = c.At, f.uncertainty.sooner, f.uncertainty.later
		for _, n := range f.unplaced {
			if r.names[n] != "" {
				c.Unplaced = append(c.Unplaced, r.names[n])
			}
		}
		if f.silent {
			r.remark(Assumed, "that a node which fell silent for an unknown reason was paused")
		}
		for _, n := range f.nodes {
			c.Nodes = append(c.Nodes, r.names[n])
		}
		if f.moved > 0 {
			r.remark(Inferred, "that a pause began before the first call that its node left waiting, "+
				"which is earlier than its log alone suggests")
		}
		if f.until > r.window.to && f.until != Never {
			r.remark(Assumed, "that a fault which ends after the window lasts to the end of the scene")
		}
		if f.at < r.window.from {
			r.remark(Assumed, "a fault that was in force already begins with the scene")
		}
		if !slices.Contains(c.Nodes, "") {
			all = append(all, c)
		}
	}
	return all
}

// Duration formats a duration in the syntax of scene files.
func Duration(d trace.Time) string {
	if d > 0 && d < 1e6 && d%1000 == 0 {
		return strconv.Itoa(int(d/1000)) + "ms"
	}
	return engine.Position{At: d}.String()
}
