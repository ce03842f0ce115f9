// Package drill is the exercise that ends the course. A seed chooses an incident, the learner sees only what an
// operator could, and names the cause, the node and a change.
//
// The package writes scripts and reads traces; package scenes runs them as one scene for each Set.
//
//	grade, err := drill.Grade(drill.Answer{Seed: 7, Cause: "pause", Node: "B", Change: "restart"})
//	grade.Cause, grade.Node, grade.Truth
package drill

import (
	"slices"
	"strings"
)

// ID is the id of the scene that runs the set Faults. Revealed is the variant of a drill that shows the fault.
const (
	ID       = "drill"
	Revealed = "revealed"
)

// Cause is a kind of fault.
type Cause string

// The causes.
const (
	Pause    Cause = "pause"
	Crash    Cause = "crash"
	Isolated Cause = "isolated"
	Link     Cause = "link"
	SlowDisk Cause = "slow-disk"
	Nothing  Cause = "nothing"
)

const etcd, kudu = "etcd", "kudu"

// Incident is the system and the fault that a seed has chosen.
type Incident struct {
	System string
	Leader string // the leader before the fault
	Cause  Cause
	Node   string // where the fault is: a node "B", a link "A-C", two tablet servers "ts-1,ts-3", or "" for Nothing
}

// nodes returns the ids of the servers.
func nodes() []string { return []string{"A", "B", "C"} }

// links returns the ids of the links between the servers.
func links() []string { return []string{"A-B", "A-C", "B-C"} }

// serversOf returns the servers that the id of a node, a link or a pair names.
func serversOf(node string) []string {
	if strings.Contains(node, ",") {
		return strings.Split(node, ",")
	}
	return strings.FieldsFunc(node, func(r rune) bool { return r == '-' })
}

// others returns all servers except the given ones.
func others(but ...string) []string {
	return slices.DeleteFunc(nodes(), func(n string) bool { return slices.Contains(but, n) })
}

// kind is an incident without its nodes.
type kind struct {
	system   string
	cause    Cause
	ofLeader bool
}

// kinds returns the table from which a seed chooses. A bad link always involves the leader, because followers send each
// other nothing and a bad link between them would leave no evidence. Kudu has no slow disk, because its disks are not
// modelled. Stored links and results identify a drill by its seed, so this table must not change.
func kinds() []kind {
	return []kind{
		{etcd, Pause, true}, {etcd, Pause, false}, {etcd, Crash, true}, {etcd, Crash, false},
		{etcd, Isolated, true}, {etcd, Isolated, false},
		{etcd, Link, false}, {etcd, Link, false}, {etcd, SlowDisk, true}, {etcd, SlowDisk, false}, {etcd, Nothing, false},
		{kudu, Pause, true}, {kudu, Crash, true}, {kudu, Isolated, true}, {kudu, Link, false}, {kudu, Nothing, false},
	}
}

// Of returns the incident of a seed in the set Faults.
func Of(seed uint64) Incident {
	draw := drawsOf(seed)
	k := kinds()[draw(len(kinds()))]
	in := Incident{System: k.system, Cause: k.cause, Leader: nodes()[draw(3)]}
	switch follower := others(in.Leader)[draw(2)]; {
	case k.cause == Nothing:
	case k.cause == Link:
		in.Node = min(in.Leader, follower) + "-" + max(in.Leader, follower)
	case k.ofLeader:
		in.Node = in.Leader
	default:
		in.Node = follower
	}
	return in
}

// drawsOf returns a function that draws the seed's next random number below n.
func drawsOf(seed uint64) func(n int) int {
	x := scramble(seed)
	return func(n int) int {
		i := x % uint64(n)
		x /= uint64(n)
		return int(i)
	}
}

// scramble is the SplitMix64 hash. It makes the incidents of consecutive seeds unrelated.
func scramble(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// Sentence says what the fault was: "B was paused."
func (in Incident) Sentence() string { return describeFault(in.Cause, in.Node) }

func describeFault(c Cause, node string) string {
	node = strings.Join(serversOf(node), " and ")
	switch c {
	case Pause:
		return node + " was paused."
	case Crash:
		return node + " had crashed."
	case Isolated:
		return node + " was cut off from the other two."
	case Link:
		return "The link between " + node + " was cut."
	case SlowDisk:
		return "The disk of " + node + " was slow."
	case PausedLeader:
		return node + " was paused, and still believed that it led."
	case CutOffLeader:
		return node + " was cut off, and still believed that it led."
	case MissingReport:
		return node + " led again, and no report told it who leads the tablet."
	case NoMajority:
		return node + " were down, so the tablet had no majority."
	}
	return "Nothing was wrong."
}

// Lesson returns the id of the scene that teaches the cause.
func (in Incident) Lesson() string {
	return map[Cause]string{
		Pause:         "kudu-3266",
		Crash:         "raft-leader-election",
		Isolated:      "raft-partition",
		Link:          "etcd-flaky-link",
		SlowDisk:      "etcd-slow-disk",
		Nothing:       "raft-replication",
		PausedLeader:  "kudu-3266",
		CutOffLeader:  "raft-partition",
		MissingReport: "kudu-1353-stuck-alter",
		NoMajority:    "kudu-server-dies",
	}[in.Cause]
}
