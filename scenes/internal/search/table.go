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

// Verb is a kind of command, such as "crash" or "put", with the description of how to generate its arguments.
type Verb struct {
	Name string
	sim.Use
}

// Table lists the commands, servers and durations from which random scripts for a cluster are generated.
type Table struct {
	Faults, Writes, Reads []Verb
	Timeout, Idle         trace.Time // the same as the fields of sim.Hints, within limits
	Servers               []string
	AnySeed               bool // a script may be run with another engine seed
	ChoosesFirst          bool // a resume names the sender whose messages are read first
}

// ResumeFirst is the name of the fault that is a pause ended by "resume NODE first=SENDER". A search uses it only if
// the user asks for it, so that the seeds of other searches keep finding the same failures.
const ResumeFirst = "resume-first"

// These limits keep a script's times within what a scene file can wait for.
const longestTimeout, longestIdle = 3_000_000, 100_000_000

// NewTable builds a Table from a cluster's verbs. It includes the named faults or, if none is named, all faults except
// the optional ones. The list may also name the recovery of a named fault.
func NewTable(c *engine.Cluster, faults []string) (Table, error) {
	t := Table{Timeout: min(max(c.Hints().Timeout, 1_000), longestTimeout), Idle: min(c.Hints().Idle, longestIdle)}
	for _, n := range c.Record().Nodes() {
		if n.Kind != trace.Client {
			t.Servers = append(t.Servers, n.ID)
		}
	}
	t.ChoosesFirst = slices.Contains(faults, ResumeFirst)
	if t.ChoosesFirst {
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

// cutPattern replaces the placeholders in a pattern by {1}, {2}…, and also returns their names.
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
