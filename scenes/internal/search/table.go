package search

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
)

// Verb is a verb that a search can give.
type Verb struct {
	Name string
	sim.Use
}

// Table is what scripts are drawn from.
type Table struct {
	Faults, Writes, Reads []Verb
	Timeout, Idle         trace.Time // as in sim.Hints
	Servers               []string
	AnySeed               bool // a script may be moved to another seed of the engine
	ChoosesFirst          bool // a resume says whose messages are read first
}

// ResumeFirst is the name of pauses that end with "resume NODE first=SENDER". They are drawn only when named, so that
// the seeds of other searches keep their finds.
const ResumeFirst = "resume-first"

// These keep a script's times within what a scene file can wait for.
const longestTimeout, longestIdle = 3_000_000, 100_000_000

// NewTable reads a cluster's verbs. Of the faults it takes those that are named, or without names all but the optional ones.
// A recovery may be named beside its fault.
func NewTable(c *engine.Cluster, faults []string) (Table, error) {
	t := Table{Timeout: min(max(c.Hints().Timeout, 1_000), longestTimeout), Idle: min(c.Hints().Idle, longestIdle)}
	for _, n := range c.Record().Nodes() {
		if n.Kind != trace.Client {
			t.Servers = append(t.Servers, n.ID)
		}
	}
	if t.ChoosesFirst = slices.Contains(faults, ResumeFirst); t.ChoosesFirst {
		faults = append(slices.Clip(faults), fault.Pause)
	}
	var offered []string
	understood := []string{ResumeFirst}
	for _, offer := range c.Offers() {
		switch v := (Verb{offer.Name, c.Use(offer.Name)}); v.Kind {
		case sim.WriteRequest:
			t.Writes = append(t.Writes, v)
		case sim.ReadRequest:
			t.Reads = append(t.Reads, v)
		case sim.Fault, sim.OptionalFault:
			offered = append(offered, v.Name)
			if slices.Contains(faults, v.Name) || len(faults) == 0 && v.Kind == sim.Fault {
				recovery, _, _ := strings.Cut(v.Recovery, " ")
				t.Faults, understood = append(t.Faults, v), append(understood, v.Name, recovery)
			}
		}
	}
	offered = append(offered, ResumeFirst)
	for _, name := range faults {
		if name == "" || !slices.Contains(understood, name) {
			return t, fmt.Errorf("unknown fault %q: want some of %s", name, strings.Join(offered, ", "))
		}
	}
	return t, nil
}

// cutPattern returns a pattern with {1}, {2}… for its placeholders, and what stood in them.
func cutPattern(pattern string) (numbered string, placeholders []string) {
	for {
		before, rest, ok := strings.Cut(pattern, "{")
		if !ok {
			return numbered + before, placeholders
		}
		var name string
		name, pattern, _ = strings.Cut(rest, "}")
		placeholders = append(placeholders, name)
		numbered += fmt.Sprintf("%s{%d}", before, len(placeholders))
	}
}
