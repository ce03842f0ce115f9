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

// filling returns an entry for each message of level info that fills the logs of its writer. It also returns that message
// for each of those logs. The logs are taken together, so that the report does not depend on where they were rotated.
func (s *Set) filling() (all []entry, inLog map[int]loglines.Repetition) {
	inLog = map[int]loglines.Repetition{}
	for _, logs := range s.logsByWriter() {
		r, copies := s.withoutCopies(s.commonestOf(logs))
		if r.Count == 0 {
			continue
		}
		template := templateOf(r)
		e := s.ofLine(r.First, template)
		e.To, e.count, e.copies = max(e.From, s.ofLine(r.Last, template).From), r.Count, copies
		if len(s.Evidence.Roster.Logs[e.line.Log].IDs) > 1 { // The lines were not counted for each writer.
			e.writer = roster.None
		}
		if !fills(r.Count+copies, s.recordsOf(e.line.Log, with(nil, e.writer))) {
			continue
		}
		all = append(all, e)
		for _, log := range logs {
			inLog[log] = r
		}
	}
	return all, inLog
}

// logsByWriter groups the logs that a dialect reads. A log without exactly one writer is a group of its own.
func (s *Set) logsByWriter() (groups [][]int) {
	writers := map[int][]int{}
	for n, node := range s.Evidence.Roster.Nodes {
		for log := range node.FirstInLog {
			writers[log] = append(writers[log], n)
		}
	}
	groupOf := map[int]int{}
	for log, l := range s.Evidence.Roster.Logs {
		if l.Dialect == nil {
			continue
		}
		if len(writers[log]) == 1 && len(l.IDs) <= 1 {
			if group, found := groupOf[writers[log][0]]; found {
				groups[group] = append(groups[group], log)
				continue
			}
			groupOf[writers[log][0]] = len(groups)
		}
		groups = append(groups, []int{log})
	}
	return groups
}

// commonestOf returns the lines of one message in each of the given logs that has it. It takes the message with the most
// lines in the logs that it fills, because counting every candidate would read each log many times.
func (s *Set) commonestOf(logs []int) (pieces []loglines.Repetition) {
	var best loglines.Repetition
	own, counts := map[int]loglines.Repetition{}, map[string]int{}
	for _, log := range logs {
		r := s.fillerOf(log)
		own[log] = r
		if counts[templateOf(r)] += r.Count; counts[templateOf(r)] > counts[templateOf(best)] {
			best = r
		}
	}
	if best.Count == 0 {
		return nil
	}
	for _, log := range logs {
		r := own[log]
		if templateOf(r) != templateOf(best) {
			r = s.Lines.Pages(log).Count(best)
		}
		if r.Count > 0 {
			pieces = append(pieces, r)
		}
	}
	return pieces
}

// withoutCopies adds up the lines of a message in the logs of one writer. Logs that overlap in time hold copies of the
// same lines, as Cassandra's debug.log does of system.log.
func (s *Set) withoutCopies(pieces []loglines.Repetition) (total loglines.Repetition, copies int) {
	for i, piece := range pieces {
		rest := piece
		counted := slices.DeleteFunc(slices.Clone(pieces[:i]), func(r loglines.Repetition) bool { return !piece.Overlaps(r) })
		if len(counted) > 0 {
			rest = s.Lines.Pages(int(piece.First.Ref.Log)).Count(piece, counted...)
		}
		total.Add(rest)
		copies += piece.Count - rest.Count
	}
	return total, copies
}

// fillerOf returns the message of level info that fills one log. It is empty if there is none, or if a dialect
// understands that message, because it then has an observation of its own.
func (s *Set) fillerOf(log int) loglines.Repetition {
	l := s.Evidence.Roster.Logs[log]
	others := l.Sink.Headers
	for _, w := range l.Sink.Warnings {
		others -= w.Count
	}
	if !fills(others, l.Sink.Headers) {
		return loglines.Repetition{}
	}
	r := s.Lines.Pages(log).Commonest()
	if !fills(r.Count, l.Sink.Headers) || s.KindAt(r.First.Ref) != claim.None {
		return loglines.Repetition{}
	}
	return r
}

func templateOf(r loglines.Repetition) string { return text.Template(logfile.Words(r.First.Text)) }

// markFillers marks each observation that has most of the records in the logs of its writers.
func (s *Set) markFillers() {
	for _, o := range s.All {
		if o.Quoted.Log < 0 || !fills(o.Count, s.Evidence.Roster.Logs[o.Quoted.Log].Sink.Headers) {
			continue
		}
		records := s.recordsOf(o.Quoted.Log, o.Writers)
		if o.FillsLog = records > 0 && fills(o.Count+o.copies, records); o.FillsLog {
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
