package etcd

import (
	"bytes"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

// Raft is the dialect of other programs that use etcd's raft library, as Dgraph and Docker swarm do: its lines under their own
// headers. Their other lines count as signs of life and as warnings, and state nothing.
type Raft struct{}

// ID returns "etcd-raft".
func (Raft) ID() string { return "etcd-raft" }

// Score returns how many lines of the sample are the raft library's.
func (d Raft) Score(sample []byte) int {
	if !bytes.Contains(sample, []byte("term")) { // nearly all have it, and most samples need not be parsed then
		return 0
	}
	return statements(sample, d.Parse)
}

// Parse states what the raft library's lines say.
func (Raft) Parse(r text.Region, s *text.Sink) {
	for p := newParser(r, s); p.Next(); {
		if l, ok := scanForeign(p.Scanner.Line()); ok {
			if p.foreign(l); !p.Scanner.Cut() {
				p.raftWithin(l.message)
			}
		}
	}
}

// raftWithin states what a line of the raft library says behind some words, such as a level and the name of a logger.
func (p *parser) raftWithin(message []byte) {
	const most = 6
	for range most {
		n := bytes.IndexAny(message, " \t")
		if p.raft(message) || n < 0 {
			return
		}
		message = message[n+1:]
	}
}

// Journal is the dialect of etcd up to 3.4 under systemd. It writes its bare messages there, and time, host and process are the
// journal's.
type Journal struct{}

// ID returns that of Capnslog, which writes these messages too.
func (Journal) ID() string { return Capnslog{}.ID() }

// Score returns how many lines of the sample are etcd's in a journal, if most of them have no time of their own.
func (Journal) Score(sample []byte) int {
	all, bare := 0, 0
	for line := range bytes.Lines(sample) {
		if l, ok := scanJournal(bytes.TrimRight(line, "\r\n")); ok {
			var z zapLine
			_, inColumns := z.columns(l.message)
			_, stamped := scanCapnslog(l.message)
			if all++; !stamped && !inColumns && !z.holds(l.message) {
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

// Parse states what etcd's lines say. All get the journal's time, also those that have one: it may have no year.
func (Journal) Parse(r text.Region, s *text.Sink) {
	p := newParser(r, s)
	for p.Next() {
		line := p.Scanner.Line()
		l, ok := scanJournal(line)
		if !ok {
			p.manager(line)
			continue
		}
		if p.line.holds(l.message) {
			p.line.stamp = l.stamp
			p.object(message.Writer(line[:l.start]), l.start)
			continue
		}
		if own, ok := scanCapnslog(l.message); ok {
			l.message, l.warns = own.message, own.warns
		}
		if p.foreign(l); !p.Scanner.Cut() {
			p.bare(l.message)
		}
	}
}

// bare states what a message says of which nothing tells which part of etcd wrote it. No two parts write the same.
func (p *parser) bare(said []byte) {
	if message.Panicked(said) {
		p.State(text.Statement{Kind: text.Dies, Text: message.LastWords(said)})
	} else if !p.raft(said) {
		capnslogMessages.Read(p, said)
	}
}
