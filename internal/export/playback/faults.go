package playback

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/report"
)

// This file adds the events that an incident's picture needs but logs do not contain: network faults, slow disks and
// client timeouts.

// faultCommands expresses link and disk faults as the simulator's commands, which the picture already knows how to
// draw. It covers all of the cluster's incidents, since others may overlap with the incident being played.
func (s Source) faultCommands() (all []insertion) {
	var causes []report.Cause
	for _, n := range s.Incidents {
		if n.Cluster == s.Cluster {
			causes = append(causes, n.Cause.Each()...)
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

// cutAgain returns commands that cut the links which are still failing at the given time. They are needed because
// healing a partition restores every link across it.
func (s Source) cutAgain(links []report.Cause, at trace.Time) (all []insertion) {
	holds := func(span report.Span) bool {
		unfinished := span.Open || at < s.timeOf(span.To)
		return s.timeOf(span.From) < at && unfinished
	}
	for _, k := range links {
		if slices.ContainsFunc(k.Spans, holds) {
			begin, _ := s.commandsOf(k)
			all = append(all, s.commands(begin, at, k)...)
		}
	}
	return all
}

// endOf returns when the picture should stop showing a fault. For a slow disk this is just after the last slow sync, so
// that the disk still looks slow at that log line.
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

// commandsOf returns the simulator commands that start a fault, and the commands that end it.
func (s Source) commandsOf(k report.Cause) (begin, end []string) {
	link := func(verb vocab.LinkVerb, nodes ...string) string {
		return vocab.LinkCommand{Verb: verb, Nodes: nodes}.String()
	}
	hasTabletServers := slices.ContainsFunc(s.Trace.Nodes(), func(n trace.Node) bool { return n.Kind == trace.TabletServer })
	switch {
	case k.Kind == report.CauseLink:
		for _, ends := range k.Links {
			if s.hasLinks(ends[:]) {
				begin = append(begin, link(vocab.Partition, ends[:]...))
				end = append(end, link(vocab.HealLink, ends[:]...))
			}
		}
	case k.Kind == report.CausePartition && s.hasLinks(k.Nodes) && s.hasLinks(k.Others) && hasTabletServers:
		// Only the masters are known to be divided, so no wall may stand between them and the tablet servers.
		for _, inside := range k.Nodes {
			for _, other := range k.Others {
				begin, end = append(begin, link(vocab.Partition, inside, other)), append(end, link(vocab.HealLink, inside, other))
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
			slow := vocab.MachineCommand{Verb: vocab.SlowDisk, Node: n, Duration: rounded(k.SyncUS)}
			begin = append(begin, slow.String())
			end = append(end, vocab.MachineCommand{Verb: vocab.SlowDisk, Node: n}.String())
		}
	}
	return begin, end
}

func isOfDisk(x insertion) bool {
	_, ok := vocab.ParseMachineCommand(x.Text)
	return ok
}

// rounded rounds a duration of 100 ms or more to a tenth of a second, so that its label fits in the picture.
func rounded(d trace.Time) trace.Time {
	const step = 100_000
	if d < step {
		return d
	}
	return (d + step/2) / step * step
}

// hasLinks reports whether the picture can draw links for all the given nodes. Each must be in the trace, must not be a
// tablet server, and must have an id without spaces so that a command can name it.
func (s Source) hasLinks(ids []string) bool {
	const most = 12 // The picture draws no links for more nodes than this.
	isOther := func(id string) bool {
		n := s.Trace.Lookup(id)
		return n == 0 || len(strings.Fields(id)) != 1 || s.Trace.Node(n).Kind == trace.TabletServer
	}
	return len(ids) > 0 && len(ids) <= most && !slices.ContainsFunc(ids, isOther)
}

// lastAnswers returns a Return event for each operation whose client gave up waiting, so that the playback shows when
// that happened. These events say that the outcome is unknown, so they do not change the linearizability verdict.
func (s Source) lastAnswers() (all []insertion) {
	for _, o := range trace.Operations(s.Trace) {
		g, gaveUp := s.GaveUp[s.Trace.Events[o.Invoke].Index]
		if !gaveUp || !o.Open() {
			continue
		}
		answer := trace.Event{
			At: o.Call + max(0, g.WaitedUS), Kind: trace.Return, Node: o.Client, Cause: o.Invoke, Prov: trace.Logged,
		}
		result := vocab.ResultIndefinite
		if g.TimedOut() {
			result = vocab.ResultTimedOut
		}
		placed := trace.Insertion{After: s.Trace.At(answer.At), Event: answer, Text: result}
		all = append(all, insertion{Insertion: placed, order: thenAnswers})
	}
	return all
}
