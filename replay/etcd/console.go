package etcd

import (
	"bytes"

	"tabletop/replay/internal/read/clean"
	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/text"
)

// column states what a line of --log-format=console says, and reports whether it is one.
func (p *parser) column(line []byte) bool {
	start, ok := p.line.columns(line)
	if !ok {
		return false
	}
	who := uint64(0)
	if start > 0 {
		who = message.Writer(line[:start])
	}
	if p.Scanner.Cut() {
		p.line.message = nil // nothing says where it ends but the next column
	}
	p.object(who, start)
	return true
}

// columns reads stamp, level, logger, caller, message and fields, between tabs; logger, caller and fields may be missing. It
// returns where the stamp begins: something may have been put in front of it.
func (l *zapLine) columns(line []byte) (start int, ok bool) {
	end := bytes.IndexByte(line[:min(len(line), text.MaxPrefix)], '\t')
	if end < 0 {
		return 0, false
	}
	start = bytes.LastIndexByte(line[:end], ' ') + 1
	for clean.Sequence(line[start:end]) > 0 { // the colours of docker compose end here
		start += clean.Sequence(line[start:end])
	}
	*l = zapLine{rest: line[end:]}
	if l.stamp, ok = stamp.ISO(line[start:end]); !ok {
		return 0, false
	}
	c := cursor{line[end+1:]}
	if l.level, ok = c.until("\t"); !ok || !isLevel(l.level) {
		return 0, false
	}
	first, rest, _ := bytes.Cut(c.b, []byte("\t"))
	second, behind, _ := bytes.Cut(rest, []byte("\t"))
	switch {
	case isCaller(first):
		l.message = rest
	case isCaller(second):
		l.message = behind
	default:
		l.message = c.b
	}
	if n := bytes.Index(l.message, []byte("\t{")); n >= 0 {
		l.message, l.object = l.message[:n], l.message[n+1:]
	}
	return start, true
}

func isLevel(b []byte) bool {
	switch string(b) {
	case "debug", "info", "warn", "error", "dpanic", "panic", "fatal":
		return true
	}
	return false
}

// isCaller reports whether a column is a place in a source file, such as etcdserver/server.go:312.
func isCaller(b []byte) bool {
	n := bytes.LastIndex(b, []byte(".go:"))
	return n > 0 && n+4 < len(b) && stamp.Digits(b[n+4:]) >= 0
}
