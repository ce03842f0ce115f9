package engine

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/prose"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// System describes a simulated system: everything that scenes and the page must know about it before it runs. The verbs
// are not included, because they come from the running cluster (see Cluster.Offers).
//
// A program can supply its own System in Config.Custom, or pass it to scenes.ParseWith. Package protocol builds a
// System from a few handlers.
type System struct {
	Name       string
	Title      string // the name for display, such as "Kudu"
	Traits     trace.Traits
	Kinds      []NodeKind // A cluster needs at least one node of the first kind.
	Settings   []Setting
	Operations []Operation
	Roles      []string // names such as "leader" that commands and conditions accept in place of a node
	// Group names the main raft group of a system that has the trait Raft. Roles, terms and measured failovers refer to
	// this group.
	Group    string
	Measures []Measure
	// Cells lists the keys of the cells that the system's nodes can have, and Messages the names of the messages that they
	// can send. A scene that uses any other name gets a warning.
	// A * at the end stands for any text. If a list is empty, such names are not checked.
	Cells, Messages []string
	// PlantedFaults are the values of settings with which the system is meant to violate Raft's safety.
	PlantedFaults []trace.Setting
	// New adds the nodes to the trace, and returns the cluster before its processes start. The configuration that it
	// receives has a value for every setting.
	New func(*sim.Kernel, *trace.Builder, Config) (Model, error)

	// check finds errors that involve several nodes or settings together. It is nil if checking each alone is enough.
	check func(Config) error
}

// Model is a running system. It may also have these methods:
//
//	Menus() map[string]sim.Menu          // how its verbs appear in a viewer's menus
//	MayTimeOut(bool)                     // whether the operations of the next command may end without an answer
//	Durations(key string) []trace.Time   // the durations measured so far; see System.Measures
//	Hints() sim.Hints                    // what a search for failures needs in addition to each verb's sim.Use
type Model interface {
	Start()
	Network() *netsim.Network
	Process(trace.NodeID) *proc.Process
	Verbs(sim.Resolver) []sim.Verb
}

// NodeKind describes one list of nodes in a configuration, such as the masters or the clients.
type NodeKind struct {
	Name string // such as "masters"
	Most int
	// Count is the setting with which a scene lets its viewer choose the number of these nodes. It is the zero value if
	// there is no such setting. NameOf names the nodes that the setting adds, with i counting from 0.
	Count  Setting
	NameOf func(i int) string
	Tokens bool // A node may be written with its ring token, as in "node1=-3".
}

// ID returns a node's id, given the node's entry in the list of this kind. It removes any token.
func (k NodeKind) ID(word string) string {
	if k.Tokens {
		word, _, _ = strings.Cut(word, "=")
	}
	return word
}

// Operation describes a client operation, so that its text in a trace can be parsed. That text begins with the verb.
type Operation struct {
	Verb    string
	Targets int  // the number of words after the verb that name the operation's target
	Phrase  bool // The operation's result may consist of several words.
}

// Measure names a kind of duration that a run can measure any number of times.
type Measure struct{ Key, Label string }

// SettingError is a setting whose value does not fit the rest of a configuration.
type SettingError struct{ Key, Problem string }

func (e *SettingError) Error() string { return "setting " + e.Key + ": " + e.Problem }

// Systems returns the built-in systems. The slice is shared, and must not be changed.
func Systems() []System { return systems }

// systems has the built-in systems. To add one, put its package below engine/internal, name it here, and list its lessons in
// scenes/chapter/chapter.go. To draw state that no other system has, declare its cells in engine/trace/vocab/cells.go, read
// them in engine/trace/query, and draw them in render/view/internal/pictures/group/nodestate.
var systems = []System{kuduSystem(), cassandraSystem(), etcdSystem()}

// FindSystem returns the system with a name.
func FindSystem(name string) (System, error) {
	var names []string
	for _, s := range systems {
		if s.Name == name {
			return s, nil
		}
		names = append(names, s.Name)
	}
	return System{}, fmt.Errorf("unknown system %q: want %s", name, prose.Or(names))
}

// FindSystem returns the system of a configuration.
func (c Config) FindSystem() (System, error) {
	switch s := c.Custom; {
	case s == nil:
		return FindSystem(c.System)
	case s.Name == "" || len(s.Kinds) == 0 || s.New == nil:
		return System{}, fmt.Errorf("system %q: want a Name, one of Kinds at least, and New", s.Name)
	}
	return *c.Custom, nil
}

// Check returns an error if a configuration's nodes and settings do not fit together. A configuration that still lacks
// some of its nodes may pass.
func (s System) Check(c Config) error {
	if s.check == nil {
		return nil
	}
	return s.check(c)
}

// Value returns the last value that is given for a setting, or else the system's default.
func (s System) Value(given Settings, key string) string {
	for _, set := range slices.Backward(given) {
		if set.Key == key {
			return set.Value
		}
	}
	if i := slices.IndexFunc(s.Settings, func(k Setting) bool { return k.Key == key }); i >= 0 {
		return s.Settings[i].Default
	}
	return ""
}

// Of returns the nodes of a kind. It looks in c.Nodes first, and then in the field named after the kind, such as
// c.Masters.
func (c Config) Of(kind string) []string {
	if words, ok := c.Nodes[kind]; ok {
		return words
	}
	switch kind {
	case "masters":
		return c.Masters
	case "joining":
		return c.Joining
	case "servers":
		return c.Servers
	case "clients":
		return c.Clients
	}
	return nil
}

func countSetting(key string, preset, least, most int, help string) Setting {
	s := Setting{Key: key, Type: "enum", Default: strconv.Itoa(preset), Help: help}
	for n := least; n <= most; n++ {
		s.Values = append(s.Values, strconv.Itoa(n))
	}
	return s
}

// completeSettings returns the defaults of all settings, followed by the given values, which override them. It returns
// an error for the first value that is invalid.
func completeSettings(knobs []Setting, given Settings) (Settings, error) {
	all := make(Settings, 0, len(knobs)+len(given))
	for _, k := range knobs {
		all = append(all, trace.Setting{Key: k.Key, Value: k.Default})
	}
	all = append(all, given...)
	for _, k := range knobs {
		if err := k.Check(all.Get(k.Key)); err != nil {
			return nil, err
		}
	}
	return all, nil
}
