package replay

import (
	"errors"

	"tabletop/replay/cassandra"
	"tabletop/replay/etcd"
	"tabletop/replay/kudu"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// ErrNothing says that no file yielded a node.
var ErrNothing = errors.New("no node found in any file: expected logs of Kudu, etcd or Cassandra, or a trace")

// Read makes a trace of files. It fails with ErrNothing when no file yields a node; the Import then holds the report.
func Read(files []source.File, o Options) (*Import, error) {
	// 1. Log files: what each is, and what its lines state.
	logs, skipped := openLogs(files, o.reading())
	if l := loneTrace(logs); l != nil {
		if done := retell(logs, skipped, o, l); done != nil {
			return done, nil
		}
	}
	parseLogs(logs, o.reading())

	// 2. Roster: who wrote which line, and which identities are one node.
	nodes := newCast(logs)

	// 3. Timeline: all statements in one order, as yet by their own clocks.
	facts, left := gatherFacts(nodes)
	anew := generations(nodes, facts) // before any two terms are compared

	// 4. Elections, as far as one node's lines tell; their messages are what ties the clocks together.
	facts = joinSequels(nodes, facts)

	// 5. Clocks.
	clocks := alignClocks(nodes, facts, o.RawClocks)

	// 6. Lifecycles of processes, and of the leaderships within them.
	facts = addCrashes(nodes, clocks, facts)
	facts, leaders := inferLeaders(nodes, clocks, facts)
	facts = addLosses(nodes, clocks, facts, anew, leaders.heard)

	// 7. Pauses, which in turn move some of those ends.
	pauses := findPauses(nodes, clocks, facts, leaders.calls)
	facts = settleEnds(nodes, clocks, facts, leaders.heard, pauses.killed, pauses.still)

	// 8. Trace. The order of the facts is final from here on, so campaigns can refer to their places.
	calls := paxosCalls(facts)
	facts = merge(nodes, facts, operations(nodes), stillness(pauses.all), unloggedCalls(calls))
	campaigns := contests(facts, nodes, clocks.between)
	t, refs := tellTrace(nodes, facts, campaigns, calls)

	// 9. Findings.
	found := analyze(analysisInput{Nodes: nodes, Clocks: clocks, Facts: facts, Campaigns: campaigns, Leaders: leaders.heard,
		Generations: anew, Pauses: pauses, Trace: t, Refs: refs})

	made := &inference{clockSet: clocks, cast: nodes, facts: facts, contests: campaigns, pauses: pauses.all, origin: t.Header.Origin.At,
		skipped: skipped, omitted: left, tooMuch: found.Limits}
	return made.finish(t, refs, found, o)
}

// reading returns the options that concern single files.
func (o Options) reading() readOptions {
	r := readOptions{Year: o.Year, Zone: o.Zone, ZoneKnown: o.ZoneKnown, RegionSize: o.RegionSize, Workers: o.Workers, Source: o.Source,
		Progress: o.Progress, Fallback: []text.Profile{kudu.Profile(), etcd.Profile(), cassandra.Profile()}}
	for _, d := range o.Dialects {
		r.Dialects = append(r.Dialects, d)
	}
	return r
}

// Kind tells by its content what a file is, as reports name it, and members for a list of nodes; of an archive what the first of its files is that anything
// is known of.
func Kind(f source.File, o Options) string {
	logs, _ := openLogs([]source.File{f}, o.reading())
	for _, l := range logs {
		if l.members != nil {
			return "members"
		}
		if k := l.kind(); k != unknown {
			return k
		}
	}
	return unknown
}
