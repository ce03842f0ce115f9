package etcd

import (
	"bytes"
	"strings"

	"tabletop/replay/internal/read/jsonscan"
	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/text"
)

// foreignLine is a line under a header that is not etcd's.
type foreignLine struct {
	stamp stamp.Stamp
	// start is where what tells the writer ends.
	start   int
	message []byte
	program []byte // as syslog names it
	pid     []byte // with its closing bracket, empty if the tag has none
	host    []byte // the word before the program
	warns   bool
}

// scanForeign reads a line under any header that it knows. A program's own header goes before that of syslog around it: it is finer.
func scanForeign(line []byte) (foreignLine, bool) {
	for _, scan := range [...]func([]byte) (foreignLine, bool){scanLogfmt, scanKlog, scanSyslog, scanDated} {
		if l, ok := scan(line); ok {
			return l, true
		}
	}
	return foreignLine{}, false
}

// scanLogfmt reads time="2025-05-06T10:00:00.000Z" level=info msg="…", as Docker writes it.
func scanLogfmt(line []byte) (l foreignLine, ok bool) {
	if l.start = bytes.Index(line[:min(len(line), text.MaxPrefix)], []byte(`time="`)); l.start < 0 {
		return l, false
	}
	c := cursor{line[l.start+len(`time="`):]}
	written, _ := c.until(`" `)
	if l.stamp, ok = stamp.Loose(written); !ok {
		return l, false
	}
	fields, ok := c.until("msg=")
	if !ok {
		return l, false
	}
	_, level, _ := bytes.Cut(fields, []byte("level="))
	l.warns = len(level) > 0 && isWarning(level[0])
	if !c.lit(`"`) {
		l.message = c.word()
	} else if end := jsonscan.StringEnd(c.b, 0); end >= 0 {
		l.message = bytes.TrimSpace(jsonscan.Unescaped(c.b[:end]))
	}
	return l, true
}

// scanKlog reads I0506 10:00:00.000000 20 log.go:34] …, as Dgraph writes it.
func scanKlog(line []byte) (l foreignLine, ok bool) {
	const stamped = len("I0506 10:00:00.000000")
	head := line[:min(len(line), text.MaxPrefix)]
	file := bytes.Index(head, []byte(".go:"))
	if file < 0 {
		return l, false
	}
	_, l.message, ok = bytes.Cut(line[file:], []byte("] "))
	for l.start = file - stamped; ok && l.start >= 0; l.start-- {
		b := line[l.start:]
		if b[5] != ' ' || strings.IndexByte("IWEF", b[0]) < 0 {
			continue
		}
		if s, found := stamp.Yearless(stamp.Digits(b[1:3]), stamp.Digits(b[3:5]), b[6:stamped]); found {
			l.stamp, l.warns = s, b[0] != 'I'
			return l, true
		}
	}
	return l, false
}

// scanSyslog reads a time, a host and a program, as syslog and journalctl write them: May 06 10:00:00 host etcd[700]: …
func scanSyslog(line []byte) (l foreignLine, ok bool) {
	var rest []byte
	if l.stamp, rest, ok = stamp.Leading(line); !ok {
		return l, false
	}
	const longest = 4 // words: a zone, a host and a program, or a pod and a bar
	c := cursor{rest}
	for range longest {
		c.lit(" ")
		word := c.word()
		if name, named := bytes.CutSuffix(word, []byte{':'}); named || string(word) == "|" {
			c.lit(" ")
			l.program, l.pid, _ = bytes.Cut(name, []byte{'['})
			l.start, l.message, l.warns = len(line)-len(c.b), c.b, alarming(c.b)
			return l, bytes.HasSuffix(name, []byte{']'}) || bytes.HasPrefix(name, []byte("etcd"))
		}
		l.host = word
	}
	return l, false
}

// scanDated reads any line that begins with a time. Where its message begins is not known.
func scanDated(line []byte) (l foreignLine, ok bool) {
	l.stamp, l.message, ok = stamp.Leading(bytes.TrimPrefix(line, []byte{'['}))
	level := bytes.ToUpper(l.message[:min(len(l.message), len(" [WARNING]"))])
	l.warns = bytes.Contains(level, []byte("WARN")) || bytes.Contains(level, []byte("ERROR"))
	return l, ok
}

// alarming stands in for the level, which the text of a journal does not have.
func alarming(said []byte) bool {
	said = bytes.ToLower(said[:min(len(said), message.MaxText)])
	for _, words := range [...]string{"fail", "error", "could not", "cannot", "too long", "too high", "timed out", "unreachable", "overloaded",
		"rejected connection", "permanently removed", "lost the tcp", "sync duration", "exceeded", "quorum is not active",
		"mismatch", "refused", "denied", "invalid", "corrupt", "unable", "no such"} {
		if message.Contains(said, words) {
			return true
		}
	}
	return false
}

// foreign counts a line under another's header.
func (p *parser) foreign(l foreignLine) {
	p.Sink.Info = true
	p.header(l.stamp, message.Writer(p.Scanner.Line()[:l.start]), message.Key(l.stamp.At, l.message), l.start)
	if l.warns {
		p.Warn(false, l.message, nil)
	}
}

// hostAlarm counts a warning in which a program that embeds etcd, such as k3s, says that the database is full. Its other lines are left
// alone: their stamps are coarser than etcd's.
func (p *parser) hostAlarm(line []byte) {
	if !bytes.Contains(line, []byte("alarm:NOSPACE")) && !bytes.Contains(line, []byte("database space exceeded")) {
		return
	}
	if l, ok := scanLogfmt(line); ok && l.warns {
		p.foreign(l)
	}
}

// statements returns how many lines of a sample make a dialect state something.
func statements(sample []byte, parse func(text.Region, *text.Sink)) (lines int) {
	s, last := text.NewSink(), -1
	parse(text.Region{Bytes: sample, Own: len(sample), First: true}, s)
	for i := range s.Statements {
		if line := s.Statements[i].Line; line != last {
			lines, last = lines+1, line
		}
	}
	return lines
}
