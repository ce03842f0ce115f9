package drill

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// The changes that a learner can make. Each acts on the node or link that the learner has named.
const (
	Restart  = "restart"
	Network  = "network"
	Disk     = "disk"
	HandOver = "hand-over"
	NoChange = "none"
)

// Answer is what a learner says of the drill of a seed.
type Answer struct {
	Seed   uint64 `json:"seed"`
	Cause  string `json:"cause"`  // a Cause
	Node   string `json:"node"`   // as in Incident
	Change string `json:"change"` // one of the changes
	Set    Set    `json:"set,omitempty"`
}

// Incident returns the one that is answered.
func (a Answer) Incident() Incident { return a.Set.Of(a.Seed) }

// Result is how an answer compares with the incident. Its change is not graded: only runs can judge that.
type Result struct {
	Cause bool   `json:"cause"` // is right
	Node  bool   `json:"node"`  // is right
	Truth string `json:"truth"` // what the fault was, as a sentence
}

// Right reports whether both the cause and the node are.
func (r Result) Right() bool { return r.Cause && r.Node }

// Sentence tells the learner how an answer has fared.
func (r Result) Sentence(a Answer) string {
	said := claim(Cause(a.Cause), a.Node)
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

// ChangeTitle returns the answer's change as it was offered, empty for one that was not.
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

// check reports an answer that the drill of its seed does not offer.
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
	Text  string `json:"text"` // what it means, empty where the title says all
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

// Causes returns the causes of the set Faults. They depend on the system alone, which the learner is told.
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

// Nodes returns where a cause can be. Nothing has one choice, with an empty id.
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
		all = append(all, Option{ID: id, Title: strings.Join(ends(id), " and "), Text: claim(c, id)})
	}
	return all
}

// Changes returns what can be done about a node or a link. Without one, the only choice is to change nothing.
func Changes(system, node string) []Option {
	if node == "" {
		return []Option{noChange()}
	}
	named, network := strings.Join(ends(node), " and "), "Repair the links of "
	if len(ends(node)) > 1 {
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
	return Option{Restart, "Restart " + listed(ends(node)), "A new process starts on the same disk."}
}

// successor returns the node that is to lead in place of those that the learner suspects.
func successor(node string) string { return others(ends(node)...)[0] }
