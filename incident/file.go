package incident

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/report"
	"tabletop/scenes"
)

// choice is what the logs leave open, and what running the scene has shown.
type choice struct {
	byRole    bool
	machine   string
	faultless bool // the faults are left out, to see what holds without them
	seed      uint64
	endings   map[string]string // by variant: its outcome and verdict with that seed
	holdsIn   map[int][]string  // by claim: the variants in which it comes true, if not all
	fit       *Fit
}

// settings are those of the cluster as it was. The scene offers them, so that a sweep can change them.
func (in *Incident) settings(c choice) []trace.Setting {
	either := func(key string, first bool, a, b string) trace.Setting {
		return trace.Setting{Key: key, Value: map[bool]string{true: a, false: b}[first]}
	}
	raft := []trace.Setting{either("prevote", in.PreVote, "true", "false"), either("check-quorum", in.CheckQuorum, "true", "false")}
	if in.KeyValue {
		return append([]trace.Setting{{Key: "heartbeat-interval", Value: duration(in.Heartbeat)}, {Key: "election-timeout", Value: duration(in.electionTimeout())},
			{Key: "machine", Value: c.machine}, {Key: "rtt"}}, raft...)
	}
	if in.hasTablets() {
		raft = append(raft, trace.Setting{Key: "considered-failed", Value: duration(in.Placement.consideredFailed())},
			trace.Setting{Key: "tablet-call-timeout", Value: duration(pausedCallTimeout)},
			trace.Setting{Key: "tablet-open-time", Value: duration(in.Placement.OpenTime)},
			trace.Setting{Key: "tablet-copy-time", Value: duration(in.Placement.CopyTime)})
	}
	return append([]trace.Setting{
		{Key: "heartbeat-interval", Value: duration(in.Heartbeat)}, {Key: "machine", Value: c.machine}, {Key: "client", Value: "connected"}, {Key: "rtt"}, {Key: "sockets"},
		either("profile", in.Etcd, "etcd", "kudu"), {Key: "read", Value: in.Read},
	}, raft...)
}

// file writes the scene.
func (in *Incident) file(c choice) string {
	s := &script{Incident: in, choice: c, out: &strings.Builder{}, offered: in.variants()}
	_, expected := in.expectation()
	title := "A fault"
	if in.Kind == report.CauseUnknown {
		title = "a node that stopped answering"
	} else if in.Kind != "" && !in.expectsWrongAnswer() {
		title = strings.NewReplacer("link", "bad link", "-", " ").Replace(string(in.Kind))
	} else if in.Finding.Kind != "" {
		title = check.Title(in.Finding.Kind)
	}
	s.line("-- scene --\nid      incident\ntitle   Simulation: %s\nsystem  %s\nsource  %s", strings.ToLower(title), in.system().Name, in.origin())
	s.line("story   This is a simulation of an incident. It repeats the faults at their times, and the engine decides what follows. In the recording %s.", expected)
	s.line("seed    %d", cmp.Or(c.seed, 1))
	s.cluster()
	s.line("\n-- variants --")
	for _, v := range in.variants() {
		s.line("%-15s  %s  %s", v.id, cmp.Or(c.endings[v.id], "clean linearizable"), strings.TrimSpace(v.settings+"  "+v.text))
		if v.change != "" {
			s.line("title %s %s", v.id, v.change)
		}
		if v.price != "" {
			s.line("price %s %s", v.id, v.price)
		}
	}
	s.line("\n-- settings --")
	for _, set := range in.settings(c) {
		s.line("%s", strings.TrimSpace(fmt.Sprintf("%-18s  %s", set.Key, set.Value)))
	}
	if masters, servers := s.addedNodes(); len(masters)+len(servers) > 0 { // only their cures have them
		s.line("master-count %d\ntablet-servers %d", len(in.Members), len(in.Servers))
	}
	s.line("\n-- script --")
	s.write()
	s.line("\n-- notes --\n%s", strings.Join(in.notes(c), "\n"))
	return s.out.String()
}

// cluster writes the section of that name.
func (s *script) cluster() {
	s.line("\n-- cluster --")
	masters, servers := s.addedNodes()
	for kind, nodes := range [][]Node{slices.Concat(s.Members, masters), slices.Concat(s.Servers, servers), s.Clients} {
		names := []string{[]string{s.system().Kinds[0].Name, "servers", "clients"}[kind] + " "}
		for _, n := range nodes {
			names = append(names, n.Name)
		}
		if len(nodes) > 0 {
			s.line("%s", strings.Join(names, " "))
		}
	}
}

// parse returns the scene of a choice.
func (in *Incident) parse(c choice) (*scenes.Scene, error) {
	scene, err := scenes.Parse("incident.scene", []byte(in.file(c)))
	if err != nil {
		return nil, fmt.Errorf("the engine cannot run this incident: %w", err)
	}
	return scene, nil
}

// notes says what the scene rests on, a line for each source.
func (in *Incident) notes(c choice) (lines []string) {
	system, kind := "Kudu", "master"
	if in.Etcd {
		system, kind = "etcd", "member"
	}
	own := map[Source][]string{
		Logged: {trace.Counted(len(in.Members), kind) + " of " + system, trace.Counted(len(in.Elections), "new leader")},
		Assumed: {"the speed of the processes: machine " + c.machine + " is the fastest preset that comes as close to the recording as any",
			"that a client waits " + trace.Duration(in.Patience) + " for an answer"},
		Unmodelled: {"load, disks and clocks"},
	}
	if in.hasTablets() {
		own[Assumed] = []string{"a quiet machine"}
	}
	if in.KeyValue {
		own[Assumed][0] = "a quiet machine"
		beat := sourceOf(in.Stated.Heartbeat)
		own[beat] = append(own[beat], "a heartbeat every "+trace.Duration(in.Heartbeat))
		own[Unmodelled][0] = "load, and TCP's retries after a cut"
	}
	own[in.Timing] = append(own[in.Timing], "an election timeout of "+trace.Duration(in.electionTimeout()))
	for _, source := range []Source{Logged, Inferred} {
		own[source] = append(own[source], in.faultCounts(source)...)
	}
	if in.Etcd && !in.KeyValue {
		own[Unmodelled] = append(own[Unmodelled], "etcd itself: Kudu's masters stand in, with etcd's raft timers, and a follower serves no reads")
	}
	if !c.byRole && !in.hasLongRuns() {
		own[Assumed] = append(own[Assumed], "that faults go to the same nodes by name, as the engine did not come to the logged roles")
	}
	if c.fit != nil {
		lines = append(lines, "Fit: "+c.fit.String(), "Cures: "+c.fit.Advice())
	}
	for _, source := range []Source{Logged, Inferred, Assumed, Unmodelled} {
		lines = append(lines, string(source)+": "+cmp.Or(strings.Join(append(own[source], in.Remarks[source]...), "; "), "nothing")+".")
	}
	if in.hasTablets() && in.Placement.reduction() != "" {
		lines = append(lines, in.Placement.reduction())
	}
	if in.named {
		return lines
	}
	return append(lines, "Names of nodes, clients and tables are replaced.")
}

// faultCounts says how many faults of each verb have a source: "pause (2 times)".
func (in *Incident) faultCounts(source Source) (all []string) {
	var verbs []string
	counts := map[string]int{}
	for _, c := range in.Causes {
		if c.Client == "" && c.Verb != fastDisk && !c.Silent && c.Source == source {
			if counts[c.Verb]++; counts[c.Verb] == 1 {
				verbs = append(verbs, c.Verb)
			}
		}
	}
	for _, verb := range verbs {
		all = append(all, fmt.Sprintf("%s (%s)", verb, times(counts[verb])))
	}
	return all
}
