package hashicorp

import (
	"bytes"
	"cmp"
	"regexp"

	"tabletop/replay/internal/read/jsonscan"
	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/text"
)

// parser is at one line.
type parser struct {
	message.Lines
	stamp  stamp.Stamp
	start  int  // of the header in the line
	level  byte // its first letter, in lower case
	module []byte
	// starting says that an agent has printed its banner, and raft has yet to start.
	starting bool
	said     []byte // the message
	fields   []byte // a JSON object, or key=value with a space before each
}

var (
	dateAndLevel = regexp.MustCompile(`(\d{4}[-/]\S+(?: \d\d:\S+)?)? *\[(TRACE|DEBUG|INFO|WARN|ERR|ERROR) ?\]:? +`)
	modulePrefix = regexp.MustCompile(`^(?:\S+\.go:\d+: )?(?:([a-z._-]+): )?(?:serf: |memberlist: )?`)
	ownDate      = regexp.MustCompile(`"@timestamp":|\d{4}[-/]\d\d[-/]\d\d[T ]\S+ +\[[A-Z]{3,5} ?\]`)
	// syslogTag is what a journal puts in front of a message that has no header of its own.
	syslogTag = regexp.MustCompile(` (?:consul|vault|nomad)\[\d+\]: +`)
)

// scan reads a header, and reports whether the line has one. It is JSON, or has one of these forms:
//
//	2026-01-02T15:04:05.000Z [INFO]  module: message: key=value
//	2019/01/02 15:04:05 [INFO] module: sentence
//	Jan 02 15:04:05 host consul[7]: module: sentence
func (p *parser) scan(line []byte) bool {
	head := line[:min(len(line), text.MaxPrefix)]
	if p.start = bytes.Index(head, []byte(`{"@`)); p.start >= 0 {
		return p.scanJSON(line[p.start:])
	}

	var end int // of the header
	dated := false
	if at := dateAndLevel.FindSubmatchIndex(head); at != nil {
		dateEnd, levelStart := max(at[0], at[3]), at[4]
		p.start, end = at[0], at[1]
		p.level = head[levelStart] - 'A' + 'a'
		p.stamp, dated = stamp.Loose(head[p.start:dateEnd])
	} else if at := syslogTag.FindIndex(head); at != nil && bytes.IndexByte(line[at[1]:], ':') >= 0 {
		p.level, end = 'i', at[1]
	} else {
		return false
	}
	if !dated {
		p.stamp, _, dated = stamp.Leading(line)
		p.start = end
	}
	p.module, p.said = cutModule(line[end:])
	p.said, p.fields = cutFields(p.said)
	return dated
}

func (p *parser) scanJSON(object []byte) (dated bool) {
	p.fields = object
	p.stamp, dated = stamp.ISO(p.Field("@timestamp"))
	p.level = cmp.Or(string(p.Field("@level")), "info")[0]
	p.module = p.Field("@module")
	_, p.said = cutModule(p.Field("@message"))
	return dated
}

// cutModule cuts "raft/raft.go:892: agent.server.serf.lan: serf: " off a message.
func cutModule(said []byte) (module, rest []byte) {
	m := modulePrefix.FindSubmatch(said[:min(len(said), text.MaxPrefix)])
	return m[1], said[len(m[0]):]
}

// cutFields cuts "message: key=value" at the colon before the first key.
func cutFields(said []byte) (message, fields []byte) {
	equals := max(0, bytes.IndexByte(said, '='))
	colon := bytes.LastIndexByte(said[:equals], ' ') - 1
	hasKey := colon+len(": ") < equals
	if colon > 0 && said[colon] == ':' && hasKey {
		return said[:colon], said[colon+1:]
	}
	return said, nil
}

// Field returns a field of the line at hand.
func (p *parser) Field(name string) []byte {
	if bytes.HasPrefix(p.fields, []byte{'{'}) {
		return jsonscan.Field(p.fields, name)
	}
	_, value, _ := bytes.Cut(p.fields, []byte(" "+name+"="))
	if end := jsonscan.StringEnd(value, 1); end > 0 && value[0] == '"' {
		return jsonscan.Unescaped(value[1:end])
	}
	value, _, _ = bytes.Cut(value, []byte{' '})
	return value
}
