package engine

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// System is all that scenes and the page must know of a simulated system without running it. Its verbs come with the running
// cluster, see Cluster.Offers. Any program can supply one, as Config.Custom or to scenes.ParseWith; package protocol builds one
// from a few handlers.
type System struct {
	Name       string
	Title      string // the name as people write it
	Traits     trace.Traits
	Kinds      []NodeKind // a cluster needs a node of the first
	Settings   []Setting
	Operations []Operation
	Roles      []string // stand for a node in commands and conditions
	// Group names the main raft group of a system with the trait Raft. Its members have roles and terms, and its failovers are measured.
	Group    string
	Measures []Measure
	// Cells lists the keys of the cells that the system's nodes can have, and Messages the names of the messages that they
	// can send. A scene that uses any other name gets a warning.
	// A * at the end stands for any text. If a list is empty, such names are not checked.
	Cells, Messages []string
	// PlantedFaults are the values of settings with which the system is meant to violate Raft's safety.
	PlantedFaults []trace.Setting
	// New adds the nodes to the trace, and returns the cluster before its processes start. The configuration has every setting.
	New func(*sim.Kernel, *trace.Builder, Config) (Model, error)

	// check reports what is wrong with nodes and settings together; nil if each is checked alone.
	check func(Config) error
}

// Model is a running system. It may also have these methods:
//
//	Menus() map[string]sim.Menu          // how its verbs are offered to a viewer
//	MayTimeOut(bool)                     // whether the operations of the next command may end without an answer
//	Durations(key string) []trace.Time   // what it has measured, see System.Measures
//	Hints() sim.Hints                    // what a search for failures needs beside the sim.Use of its verbs
type Model interface {
	Start()
	Network() *netsim.Network
	Process(trace.NodeID) *proc.Process
	Verbs(sim.Resolver) []sim.Verb
}

// NodeKind is a list of nodes in a configuration.
type NodeKind struct {
	Name string // "masters"
	Most int
	// Count is the setting with which a scene lets its viewer choose how many there are, the zero value for none. Nodes that it adds
	// are named by NameOf, from 0 on.
	Count  Setting
	NameOf func(i int) string
	Tokens bool // a node may be written with its token: "node1=-3"
}

// ID returns the id of a node as it is written in the kind's list.
func (k NodeKind) ID(word string) string {
	if k.Tokens {
		word, _, _ = strings.Cut(word, "=")
	}
	return word
}

// Operation is something that clients do, as its text begins in a trace.
type Operation struct {
	Verb    string
	Targets int  // how many words behind the verb tell which one it is
	Phrase  bool // its result may have several words
}

// Measure is a duration that a run measures, any number of times.
type Measure struct{ Key, Label string }

// SettingError is a setting whose value does not fit the rest of a configuration.
type SettingError struct{ Key, Problem string }

func (e *SettingError) Error() string { return "setting " + e.Key + ": " + e.Problem }

// Systems returns the systems that are built in. It is shared, and must not be changed.
func Systems() []System { return systems }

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
	return System{}, fmt.Errorf("unknown system %q: want %s", name, strings.Join(names[:len(names)-1], ", ")+" or "+names[len(names)-1])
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

// Check reports what is wrong with a configuration, as far as it goes: one without all its nodes may still pass.
func (s System) Check(c Config) error {
	if s.check == nil {
		return nil
	}
	return s.check(c)
}

// Value returns a setting's last value, or the system's default.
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

// Of returns the nodes of a kind: those in Nodes, else those in the field of that name.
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

// completeSettings returns settings behind the defaults of all knobs, or the error of the first that does not fit.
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
