package etcd

import (
	"bytes"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

// Raft is the dialect for other programs that use etcd's raft library, such as Dgraph and Docker swarm. They log the
// library's messages with their own line headers. Their other lines produce no statements, but still show that the
// process was running, and may count as warnings.
type Raft struct{}

// ID returns "etcd-raft".
func (Raft) ID() string { return "etcd-raft" }

// Score returns the number of lines in the sample that come from the raft library.
func (d Raft) Score(sample []byte) int {
	// Nearly all of raft's messages contain "term", so a sample without it is not worth parsing.
	if !bytes.Contains(sample, []byte("term")) {
		return 0
	}
	return statements(sample, d.Parse)
}

// Parse turns the raft library's messages in a region into statements.
func (Raft) Parse(r text.Region, s *text.Sink) {
	for p := newParser(r, s); p.Next(); {
		if l, ok := scanForeign(p.Scanner.Line()); ok {
			p.foreign(l)
			if !p.Scanner.Cut() {
				p.raftWithin(l.message)
			}
		}
	}
}

// raftWithin parses a message of the raft library that may be preceded by a few unknown words, such as a level and a
// logger's name.
func (p *parser) raftWithin(message []byte) {
	const most = 6
	for range most {
		n := bytes.IndexAny(message, " \t")
		matched := p.raft(message)
		if matched || n < 0 {
			return
		}
		message = message[n+1:]
	}
}

// Journal is the dialect for etcd 3.4 and earlier running under systemd. There etcd logs its messages without a header,
// so the time, host and process come from the journal's prefix.
type Journal struct{}

// ID returns the ID of the Capnslog dialect, because both read the same messages.
func (Journal) ID() string { return Capnslog{}.ID() }

// Score returns the number of journal lines from etcd in the sample. If at least half of those lines also carry etcd's
// own timestamp, it returns 0, because the other etcd dialects read such a log better.
func (Journal) Score(sample []byte) int {
	all, bare := 0, 0
	for line := range bytes.Lines(sample) {
		if l, ok := scanJournal(bytes.TrimRight(line, "\r\n")); ok {
			var z zapLine
			_, inColumns := z.columns(l.message)
			_, stamped := scanCapnslog(l.message)
			all++
			if !stamped && !inColumns && !z.holds(l.message) {
				bare++
			}
		}
	}
	if 2*bare <= all {
		return 0
	}
	return all
}

func scanJournal(line []byte) (foreignLine, bool) {
	l, ok := scanSyslog(line)
	return l, ok && bytes.HasPrefix(l.program, []byte("etcd")) && !bytes.HasPrefix(l.program, []byte("etcdctl"))
}

// Parse turns etcd's lines in a systemd journal into statements. It always uses the journal's timestamp, even for a line
// that also has a timestamp from etcd. The journal may omit the year, so mixing the two would misorder the lines.
func (Journal) Parse(r text.Region, s *text.Sink) {
	p := newParser(r, s)
	for p.Next() {
		line := p.Scanner.Line()
		l, ok := scanJournal(line)
		if !ok {
			p.manager(line)
			continue
		}
		isJSON := p.line.holds(l.message)
		if isJSON {
			p.line.stamp = l.stamp
			p.object(message.Writer(line[:l.start]), l.start)
			continue
		}
		if own, ok := scanCapnslog(l.message); ok {
			l.message, l.warns = own.message, own.warns
		}
		p.foreign(l)
		if !p.Scanner.Cut() {
			p.bare(l.message)
		}
	}
}

// bare parses a message that lacks the name of the etcd package which logged it. Trying all patterns is safe, because
// no two packages log the same message.
func (p *parser) bare(msg []byte) {
	if message.Panicked(msg) {
		p.State(text.Statement{Kind: text.Dies, Text: message.LastWords(msg)})
		return
	}
	matched := p.raft(msg)
	if !matched {
		capnslogMessages.Read(p, msg)
	}
}
