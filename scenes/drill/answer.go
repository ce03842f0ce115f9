package drill

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/prose"
)

// The ids of the remedies that a learner can choose in a drill. Each acts on the node or link that the learner blames.
const (
	Restart  = "restart"
	Network  = "network"
	Disk     = "disk"
	HandOver = "hand-over"
	NoChange = "none"
)

// Answer is a learner's diagnosis and remedy for the drill with a given seed.
type Answer struct {
	Seed   uint64 `json:"seed"`
	Cause  string `json:"cause"`  // one of the Cause constants
	Node   string `json:"node"`   // in the same form as Incident.Node
	Change string `json:"change"` // the id of an offered change, such as Restart
	Set    Set    `json:"set,omitempty"`
}

// Incident returns the incident that the answer is about.
func (a Answer) Incident() Incident { return a.Set.Of(a.Seed) }

// Result says whether a learner's diagnosis of the incident is right. It does not grade the remedy that the learner
// chose: that takes many runs of the scene that Trial returns.
type Result struct {
	Cause bool   `json:"cause"` // the learner named the right cause
	Node  bool   `json:"node"`  // the learner named the right node
	Truth string `json:"truth"` // what the fault was, as a sentence
}

// Right reports whether the learner named both the right cause and the right node.
func (r Result) Right() bool { return r.Cause && r.Node }

// Sentence tells the learner whether the answer was right, and repeats a wrong answer.
func (r Result) Sentence(a Answer) string {
	said := describeFault(Cause(a.Cause), a.Node)
	switch {
	case r.Right():
		return "Your answer was right."
	case r.Cause:
		return "Right cause, wrong place. You said: " + said
	case r.Node:
		return "Right place, wrong cause. You said: " + said
	}
	return "You said: " + said
}

// ChangeTitle returns the title of the answer's change, or "" if the drill does not offer that change.
func (a Answer) ChangeTitle() string {
	for _, c := range a.Incident().Changes(a.Node) {
		if c.ID == a.Change {
			return c.Title
		}
	}
	return ""
}

// Grade compares an answer with the incident of its seed. It runs nothing.
func Grade(a Answer) (Result, error) {
	if err := a.check(); err != nil {
		return Result{}, err
	}
	in := a.Incident()
	return Result{Cause: Cause(a.Cause) == in.Cause, Node: a.Node == in.Node, Truth: in.Sentence()}, nil
}

// check returns an error if the drill of the answer's seed does not offer the answer's cause, node or change.
func (a Answer) check() error {
	if a.Seed == 0 {
		return errors.New("seed 0: a whole number from 1 is expected")
	}
	if a.Set != Faults && a.Set != Lessons {
		return fmt.Errorf("unknown set of incidents %d: want %d or none", a.Set, Lessons)
	}
	in := a.Incident()
	if err := among("cause", a.Cause, in.Causes()); err != nil {
		return err
	}
	if err := among("node", a.Node, Nodes(Cause(a.Cause))); err != nil {
		return err
	}
	return among("change", a.Change, in.Changes(a.Node))
}

func among(what, id string, choices []Option) error {
	var ids []string
	for _, c := range choices {
		if c.ID == id {
			return nil
		}
		ids = append(ids, fmt.Sprintf("%q", c.ID))
	}
	return fmt.Errorf("unknown %s %.40q: want one of %s", what, id, strings.Join(ids, ", "))
}

// Option is one way to answer a question of the drill.
type Option struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	Text  string `json:"text"` // an explanation; empty if the title is enough
}

// Causes returns the causes that are offered for the incident.
func (in Incident) Causes() []Option {
	if in.set() == Lessons {
		return lessonCauses()
	}
	return Causes(in.System)
}

// Changes returns the changes that are offered to a learner who has named a node.
func (in Incident) Changes(node string) []Option {
	if in.set() == Lessons {
		return in.lessonChanges(node)
	}
	return Changes(in.System, node)
}

// Causes returns the causes that are offered in the set Faults. The list depends only on the system, which the learner
// knows, so it gives nothing away.
func Causes(system string) []Option {
	return slices.DeleteFunc([]Option{
		{string(Pause), "A pause", "A process is frozen. Connections stay open, but nothing answers."},
		{string(Crash), "A crash", "A process is gone, so its machine refuses connections."},
		{string(Isolated), "An isolated node", "It runs and clients reach it, but it reaches neither other node."},
		{string(Link), "One bad link", "Two nodes cannot reach each other. Both reach the third."},
		{string(SlowDisk), "A slow disk", "All messages arrive, but each write that needs this node waits."},
		{string(Nothing), "Nothing", "The cluster works as it did before."},
	}, func(c Option) bool { return Cause(c.ID) == SlowDisk && system != etcd })
}

// Nodes returns the nodes, links or pairs of servers that a learner can name for a cause. The cause Nothing has one
// choice, with an empty id.
func Nodes(c Cause) (all []Option) {
	ids := nodes()
	switch c {
	case Nothing:
		ids = []string{""}
	case Link:
		ids = links()
	case NoMajority:
		ids = serverPairs()
	}
	for _, id := range ids {
		all = append(all, Option{ID: id, Title: strings.Join(serversOf(id), " and "), Text: describeFault(c, id)})
	}
	return all
}

// Changes returns the changes that are offered for a node or a link. If node is empty, the only choice is to change
// nothing.
func Changes(system, node string) []Option {
	if node == "" {
		return []Option{noChange()}
	}
	named, network := strings.Join(serversOf(node), " and "), "Repair the links of "
	if len(serversOf(node)) > 1 {
		network = "Repair the link between "
	}
	return slices.DeleteFunc([]Option{
		restartOf(node),
		{Network, network + named, "The processes go on as they are."},
		{Disk, "Give " + named + " faster storage", "The data stays."},
		{HandOver, "Make " + successor(node) + " the leader", "If another node leads, it is asked to hand over."},
		noChange(),
	}, func(c Option) bool { return c.ID == Disk && system != etcd })
}

func noChange() Option { return Option{NoChange, "Change nothing", "The cluster is left as it is."} }

func restartOf(node string) Option {
	return Option{Restart, "Restart " + prose.And(serversOf(node)), "A new process starts on the same disk."}
}

// successor returns a node outside the given node or link, to which leadership can be transferred.
func successor(node string) string { return others(serversOf(node)...)[0] }
