package playback

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/report"
)

// What the picture of an incident needs and the events of logs lack.

// faultCommands returns the faults of links and disks as the commands that a simulation has for them. Those of the
// cluster's other incidents are drawn too, since they may overlap with this one.
func (s Source) faultCommands() (all []insertion) {
	var causes []report.Cause
	for _, n := range s.Incidents {
		switch {
		case n.Cluster != s.Cluster:
		case len(n.Cause.Parts) == 0:
			causes = append(causes, n.Cause)
		default:
			causes = append(causes, n.Cause.Parts...)
		}
	}
	links := slices.DeleteFunc(slices.Clone(causes), func(k report.Cause) bool { return k.Kind != report.CauseLink })
	for _, k := range causes {
		begin, end := s.commandsOf(k)
		for _, span := range k.Spans {
			all = append(all, s.commands(begin, s.timeOf(span.From), k)...)
			if span.Open {
				continue
			}
			at := s.endOf(span, k)
			all = append(all, s.commands(end, at, k)...)
			if k.Kind == report.CausePartition {
				all = append(all, s.cutAgain(links, at)...)
			}
		}
	}
	return all
}

// cutAgain keeps the links cut that still fail when a partition heals.
func (s Source) cutAgain(links []report.Cause, at trace.Time) (all []insertion) {
	holds := func(span report.Span) bool { return s.timeOf(span.From) < at && (span.Open || at < s.timeOf(span.To)) }
	for _, k := range links {
		if slices.ContainsFunc(k.Spans, holds) {
			begin, _ := s.commandsOf(k)
			all = append(all, s.commands(begin, at, k)...)
		}
	}
	return all
}

// endOf returns when a fault is no longer drawn. A disk is still slow at the line that tells of its last slow sync.
func (s Source) endOf(span report.Span, k report.Cause) trace.Time {
	if k.Kind == report.CauseSlowDisk {
		return s.timeOf(span.To) + 1
	}
	return s.timeOf(span.To)
}

func (s Source) commands(texts []string, at trace.Time, k report.Cause) (all []insertion) {
	command := trace.Event{At: at, Kind: trace.Command, Cause: trace.NoEvent, Prov: trace.Inferred}
	if k.Evidence == report.Stated {
		command.Prov = trace.Logged
	}
	for _, text := range texts {
		placed := trace.Insertion{After: s.Trace.At(at - 1), Event: command, Text: text}
		all = append(all, insertion{Insertion: placed, order: commandsFirst})
	}
	return all
}

// commandsOf returns the commands that begin a cause, and those that end it.
func (s Source) commandsOf(k report.Cause) (begin, end []string) {
	link := func(verb vocab.LinkVerb, nodes ...string) string {
		return vocab.LinkCommand{Verb: verb, Nodes: nodes}.String()
	}
	switch {
	case k.Kind == report.CauseLink:
		for _, ends := range k.Links {
			if s.hasLinks(ends[:]) {
				begin, end = append(begin, link(vocab.Partition, ends[:]...)), append(end, link(vocab.HealLink, ends[:]...))
			}
		}
	case k.Kind == report.CausePartition && s.hasLinks(k.Nodes):
		begin = []string{link(vocab.Split, k.Nodes...)}
		for _, inside := range k.Nodes {
			for _, other := range s.Trace.Nodes() {
				if other.Kind != trace.Client && !slices.Contains(k.Nodes, other.ID) {
					end = append(end, link(vocab.HealLink, inside, other.ID))
				}
			}
		}
	case k.Kind == report.CauseSlowDisk && k.SyncUS > 0 && s.hasLinks(k.Nodes):
		for _, n := range k.Nodes {
			begin = append(begin, vocab.MachineCommand{Verb: vocab.SlowDisk, Node: n, Duration: rounded(k.SyncUS)}.String())
			end = append(end, vocab.MachineCommand{Verb: vocab.SlowDisk, Node: n}.String())
		}
	}
	return begin, end
}

func isOfDisk(x insertion) bool {
	_, ok := vocab.ParseMachineCommand(x.Text)
	return ok
}

// rounded cuts a median to what the picture has room for.
func rounded(d trace.Time) trace.Time {
	const step = 100_000
	if d < step {
		return d
	}
	return (d + step/2) / step * step
}

// hasLinks reports whether some nodes are masters or members of the trace, which a command can name.
func (s Source) hasLinks(ids []string) bool {
	const most = 12 // the picture has no lines for more
	isOther := func(id string) bool {
		n := s.Trace.Lookup(id)
		return n == 0 || len(strings.Fields(id)) != 1 || s.Trace.Node(n).Kind == trace.TabletServer
	}
	return len(ids) > 0 && len(ids) <= most && !slices.ContainsFunc(ids, isOther)
}

// lastAnswers ends the operations whose clients stopped waiting. Their results are those that a checker takes as unknown.
func (s Source) lastAnswers() (all []insertion) {
	for _, o := range trace.Operations(s.Trace) {
		g, gaveUp := s.GaveUp[s.Trace.Events[o.Invoke].Index]
		if !gaveUp || !o.Open() {
			continue
		}
		answer := trace.Event{At: o.Call + max(0, g.WaitedUS), Kind: trace.Return, Node: o.Client, Cause: o.Invoke, Prov: trace.Logged}
		result := vocab.ResultIndefinite
		if g.TimedOut() {
			result = vocab.ResultTimedOut
		}
		placed := trace.Insertion{After: s.Trace.At(answer.At), Event: answer, Text: result}
		all = append(all, insertion{Insertion: placed, order: thenAnswers})
	}
	return all
}
