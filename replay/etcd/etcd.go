// Package etcd reads the logs of etcd members: Zap, the lines of etcd 3.4 and later, as JSON or in columns, and Capnslog, the
// text lines of the versions before; Journal and Raft read the same messages under others' headers. It turns lines into statements: what a member says of its role, term, votes and peers. The
// dialects tell only which form prevails: either reads the lines of all.
//
// It never judges whether a line is true and never joins lines. What a line states depends on that line alone, so a log may be cut
// into files and regions anywhere. There are two exceptions: text.Sink puts a stamp of whole seconds behind the line before it, and
// a failure that Go, systemd or the kernel reports needs one of etcd's lines before it. For the last two that must be in the same region.
// Lines that do not name their member have an empty Node; who writes to the file, or under the same prefix (Writer), is for the
// importer to find out.
//
//	sink := text.NewSink()
//	etcd.Zap{}.Parse(text.Region{Bytes: b, Own: len(b), First: true}, sink)
//	sink.Statements[0].Kind // text.RoleIs: "8af40ebf283c3ac4 became leader at term 3"
//
// # Terms of pre-elections
//
// A pre-candidate stands for the term after its own, but raft prints everybody's own term. The candidate's side is
// certain: Stands, AsksVotes, HearsVote and Decided carry the term that is stood for, the printed one plus one. The voter
// does not print for which term it was asked. A pre-vote that was cast was asked for a later term than the voter's: Votes
// has the next one, which is right unless the candidate was ahead of the voter. One that was rejected may have been asked
// for an earlier, the same or a later term: Votes has Term 0, and the voter's own term in Index. So has a vote of either
// kind that was ignored because of the lease. A real vote that was cast or rejected has the election's term.
//
// # Durations
//
// Late is "failed to send out heartbeat on time": Length is what etcd prints, the time since the last heartbeat to Peer
// less the two intervals that it allows (expected-duration, 200 ms by default). In the recorded logs a leader that was
// stopped for 6.0 s states 5.8 s, and At less Length lies 0.11 to 0.19 s behind the moment at which it was stopped. Index
// has the two intervals: so long before that it did send. With SlowDisk, what took Length began before the process was
// stopped. Length is -1 where a line gives none. A leader is also late, by less than a second, when
// nothing was stopped.
package etcd

import (
	"bytes"

	"tabletop/replay/text"
)

// parser is what the two dialects share while they go through a region.
type parser struct {
	sink    *text.Sink
	scanner *text.Scanner
	// names holds one copy of each identity: a file repeats a handful of them thousands of times.
	names map[string]string
	// here is what every statement of the line at hand begins with.
	here place
	// latest has the last line of each recent writer, the newest last.
	latest []prefixedLine
}

// place is when and where a line was written.
type place struct {
	at, blur    int64
	offset      int64
	line        int
	writer, key uint64
}

func newParser(r text.Region, s *text.Sink) *parser {
	s.Stacked = true
	return &parser{sink: s, scanner: text.NewScanner(r), names: map[string]string{}}
}

// parse states what lines say, each in the form that it has: a member that was upgraded, or given another --log-format, goes on
// in the same log.
func parse(r text.Region, s *text.Sink) {
	s.Profile = Profile()
	p := newParser(r, s)
	z, c := zapParser{parser: p}, capnslogParser{p}
	for p.next() {
		if line := p.scanner.Line(); !z.read(line) && !z.column(line) {
			c.read(line)
		}
	}
}

// next moves to the next line and counts it.
func (p *parser) next() bool {
	if !p.scanner.Next() {
		return false
	}
	p.sink.Lines++
	if p.scanner.Cut() {
		p.sink.Cut++
	}
	return true
}

// header counts a header that begins start bytes into the line.
func (p *parser) header(s stamp, writer, key uint64, start int) {
	offset, at := int64(p.scanner.Offset()+start), s.at
	p.sink.Yearless = p.sink.Yearless || s.yearless
	if !s.zoned && p.sink.ZoneKnown {
		at, s.zoned = at-p.sink.Zone, true
	}
	p.sink.Zoned, p.sink.Local = p.sink.Zoned || s.zoned, p.sink.Local || !s.zoned
	p.here = place{at, 0, offset, p.scanner.Number(), writer, key}
	if s.whole {
		p.here.at, p.here.blur = p.sink.Within(at, writer, key, offset, p.scanner.Number())
	} else {
		p.sink.Header(at, writer, key, offset, p.scanner.Number())
	}
	if writer != 0 {
		p.sink.Prefixed(writer, p.scanner.Line()[:start])
		p.remember()
	}
}

// warn counts the header at hand as a warning or an error.
func (p *parser) warn(message, cause []byte) { p.sink.Warn(p.here.writer, p.here.line, message, cause) }

// state adds a statement of the line at hand.
func (p *parser) state(s text.Statement) {
	s.At, s.Blur, s.Offset, s.Line, s.Writer, s.Key = p.here.at, p.here.blur, p.here.offset, p.here.line, p.here.writer, p.here.key
	p.sink.State(s)
}

// counted reports whether the sink has counted the line at hand as a slow request, so that it needs no statement.
func (p *parser) counted(length int64) bool { return p.sink.CountSlow(p.here.at, p.here.line, length) }

// crash states that Go ended the process. Such a line has no stamp: it was written behind the one before it.
func (p *parser) crash(line []byte) {
	if p.sink.Headers == 0 || !bytes.HasPrefix(line, []byte("panic: ")) && !bytes.HasPrefix(line, []byte("fatal error: ")) {
		return
	}
	p.sink.State(text.Statement{Kind: text.Dies, Undated: true, At: p.sink.Latest(), Offset: int64(p.scanner.Offset()),
		Line: p.scanner.Number(), Key: hash(0, line), Text: p.keep(line)})
}

// maxText is how much of a line's text is kept, in bytes: requests and errors repeat whole keys and addresses.
const maxText = 200

// keep returns b as a string, cut to maxText, the same one for equal bytes.
func (p *parser) keep(b []byte) string {
	if len(b) == 0 {
		return ""
	}
	b = b[:min(len(b), maxText)]
	if s, ok := p.names[string(b)]; ok {
		return s
	}
	s := string(b)
	p.names[s] = s
	return s
}

// keepError is keep for an error, of which the end says most.
func (p *parser) keepError(b []byte) string { return p.keep(text.WithoutMiddle(b, maxText)) }

// named states that a node is known under a name or an address. Told says that another one writes so.
func (p *parser) named(node, name []byte, told bool) {
	if len(name) > 0 {
		p.state(text.Statement{Kind: text.Named, Node: p.keep(node), Text: p.keep(name), Told: told})
	}
}
