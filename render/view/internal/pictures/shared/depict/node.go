// Package depict says which part, in which state, stands for a thing of the trace. All pictures use it, so that a node or
// an entry of a log looks and reads the same in each.
package depict

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/text/machinetext"
)

// Process returns how a card shows the state of its process.
func Process(process trace.Process) part.Life {
	switch process {
	case trace.Paused:
		return part.Paused
	case trace.Crashed:
		return part.Gone
	}
	return part.Runs
}

// Node returns the disc of a node. While the picture shows what another node believes, it is the node as that one sees it.
// While a drill hides the nodes' state, it has only its name.
func Node(n *viewmodel.Node) part.Node {
	disc := part.Node{Name: n.Name}
	switch {
	case n.Frame.Finding():
	case n.Stranger():
		if opinion, _ := n.Opinion(); opinion == query.Unaware || opinion == query.PresumedDown {
			disc.Life = part.Gone
		} else if n.TakenForLeader() {
			disc.Role = trace.Leader
		}
	case !n.Started:
		disc.Life = part.Gone
	default:
		machine := machinetext.Of(n)
		disc.Life, disc.Role, disc.Stale = Process(n.Process), n.Role, n.Stale()
		disc.Crashed = n.Process == trace.Crashed && !n.ShutDown
		disc.PowerCut = disc.Crashed && n.PowerCut
		disc.SlowDisk, disc.ClockOff, disc.Synced = machine.SlowDisk(), machine.ClockOff(), n.Disk.Progress(n.Frame.Now())
	}
	if n.Account != nil {
		disc.SlowDisk = n.Account.Condition == chronicle.SlowDisk
	}
	return disc
}

// IsLong reports whether a name, such as an address, is too long for a disc. It then stands beside the disc.
func IsLong(name string, radius float32) bool {
	const alwaysFits = 4
	return len([]rune(name)) > alwaysFits && part.Label(part.Plain).Width(name) > 1.5*radius
}

// InDisc returns what a disc has of a name. The long names of a cluster's nodes usually differ in the number at their end.
func InDisc(name string, radius float32) string {
	const mostDigits = 3
	number := name[len(strings.TrimRight(name, "0123456789")):]
	if !IsLong(name, radius) || number == "" {
		return name
	}
	return number[max(0, len(number)-mostDigits):]
}

// Trouble returns the tag that says that a node is paused or down. It reports false for one that runs.
func Trouble(n *viewmodel.Node) (part.Tag, bool) {
	switch paused := n.Process == trace.Paused; {
	case !n.Started || n.Process == trace.Running:
		return part.Tag{}, false
	case paused && n.Clock.Stopped:
		return part.Trouble("suspended", part.Plain), true
	case paused && n.Doubtful:
		return part.Trouble("silent", part.Plain), true
	case paused:
		return part.Trouble("paused", part.Plain), true
	case n.ShutDown:
		return part.Fact("shut down", part.Quiet), true
	case n.PowerCut:
		return part.Trouble("power cut", part.Alarm), true
	}
	return part.Trouble("crashed", part.Alarm), true
}

// Stale is the tag of a leader that has not heard of its successor.
func Stale() part.Tag { return part.Trouble("stale", part.Alarm) }

// Memory returns a node's memory, which is lost while the node is down.
func Memory(lost bool) part.Shelf {
	return part.Shelf{Kind: part.Memory, Titles: []string{"Memory"}, Lost: lost}
}

// Disk returns a node's disk.
func Disk(wiped bool) part.Shelf {
	return part.Shelf{Kind: part.Disk, Titles: []string{"Disk"}, Wiped: wiped}
}
