package observe

import (
	"slices"

	"tabletop/replay/internal/account/loglines"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// This file finds the message that makes up most of a log. It is the first thing that a reader of that log would see, so a
// brief has it whatever its level and its time.

// fills reports whether so many lines are most of so many records.
func fills(lines, records int) bool {
	const fewest = 10
	return lines >= fewest && 2*lines > records
}

// filling returns the message of level info that fills a log, with an entry for it. Both are empty if there is none, or if
// that message is observed by what it states.
func (s *Set) filling(log int) (loglines.Repetition, []entry) {
	l := s.Evidence.Roster.Logs[log]
	others := l.Sink.Headers
	for _, w := range l.Sink.Warnings {
		others -= w.Count
	}
	if !fills(others, l.Sink.Headers) {
		return loglines.Repetition{}, nil
	}
	r := s.Lines.Pages(log).Commonest()
	if !fills(r.Count, l.Sink.Headers) || s.KindAt(r.First.Ref) != claim.None {
		return loglines.Repetition{}, nil
	}
	template := text.Template(logfile.Words(r.First.Text))
	e := s.ofLine(r.First, template)
	e.To, e.count = max(e.From, s.ofLine(r.Last, template).From), r.Count
	if len(l.IDs) > 1 { // The lines were not counted for each writer.
		e.writer = roster.None
	}
	return r, []entry{e}
}

// fillingAllFiles keeps the entries whose message fills its writer's files taken together. A short burst may fill one
// piece of a rotated log, and the report must not depend on where the log was cut.
func (s *Set) fillingAllFiles(all []entry) []entry {
	type message struct {
		writer   roster.NodeIndex
		template string
	}
	counts := map[message]int{}
	for _, e := range all {
		counts[message{e.writer, e.subject}] += e.count
	}
	return slices.DeleteFunc(all, func(e entry) bool {
		return !fills(counts[message{e.writer, e.subject}], s.recordsOf(e.line.Log, with(nil, e.writer)))
	})
}

// markFillers marks each observation that has most of the records in the logs of its writers.
func (s *Set) markFillers() {
	for _, o := range s.All {
		if o.Quoted.Log < 0 || !fills(o.Count, s.Evidence.Roster.Logs[o.Quoted.Log].Sink.Headers) {
			continue
		}
		records := s.recordsOf(o.Quoted.Log, o.Writers)
		if o.FillsLog = records > 0 && fills(o.Count, records); o.FillsLog {
			s.fillers = append(s.fillers, o)
		}
	}
}

// recordsOf counts the records in one log and in all other logs of some writers.
func (s *Set) recordsOf(log int32, writers claim.Nodes) (records int) {
	for i, l := range s.Evidence.Roster.Logs {
		wrote := func(n roster.NodeIndex) bool {
			_, found := s.Evidence.Node(n).FirstInLog[i]
			return found
		}
		if i == int(log) || slices.ContainsFunc(writers, wrote) {
			records += l.Sink.Headers
		}
	}
	return records
}
