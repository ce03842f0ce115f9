package hashicorp

import (
	"bytes"
	"cmp"
	"regexp"

	"tabletop/replay/internal/jsonscan"
	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/text"
)

// parser iterates over a log, and holds the parsed parts of the current line.
type parser struct {
	message.Lines
	region []byte
	// firstDated caches the result of firstDatedLine. It is empty but not nil if the region has no such line.
	firstDated []byte
	stamp      stamp.Stamp
	start      int  // This is the offset in the line at which any prefix ends and the record begins.
	level      byte // This is the first letter of the log level, in lower case.
	module     []byte
	// starting is true from an agent's startup banner until raft logs its own start.
	starting bool
	msg      []byte // This is the message, without the header and the fields.
	fields   []byte // This is either a JSON object, or key=value pairs with a space before each.
}

var (
	dateAndLevel = regexp.MustCompile(`(\d{4}[-/]\S+(?: \d\d:\S+)?)? *\[(TRACE|DEBUG|INFO|WARN|ERR|ERROR) ?\]:? +`)
	modulePrefix = regexp.MustCompile(`^(?:\S+\.go:\d+: )?(?:([a-z._-]+): )?(?:serf: |memberlist: )?`)
	ownDate      = regexp.MustCompile(`"@timestamp":|\d{4}[-/]\d\d[-/]\d\d[T ]\S+ +\[[A-Z]{3,5} ?\]`)
	// syslogTag matches the tag, such as "consul[7]: ", that the journal puts before a message.
	syslogTag = regexp.MustCompile(` (?:consul|vault|nomad)\[\d+\]: +`)
)

// scan splits a line into its header, message and fields, and reports whether it is a log record with a timestamp. A
// record is either JSON or has one of these forms:
//
//	2026-01-02T15:04:05.000Z [INFO]  module: message: key=value
//	2019/01/02 15:04:05 [INFO] module: sentence
//	Jan 02 15:04:05 host consul[7]: module: sentence
func (p *parser) scan(line []byte) bool {
	head := line[:min(len(line), text.MaxPrefix)]
	p.start = bytes.Index(head, []byte(`{"@`))
	if p.start >= 0 {
		return p.scanJSON(line[p.start:])
	}

	var end int // This is the offset at which the header ends.
	dated := false
	if at := dateAndLevel.FindSubmatchIndex(head); at != nil {
		dateEnd, levelStart := max(at[0], at[3]), at[4]
		p.start, end = at[0], at[1]
		p.level = head[levelStart] - 'A' + 'a'
		p.stamp, dated = stamp.Loose(head[p.start:dateEnd])
	} else if at := syslogTag.FindIndex(head); at != nil && bytes.IndexByte(line[at[1]:], ':') >= 0 {
		p.level, end = 'i', at[1]
		if hasFailedStart(line) {
			p.level = 'e'
		}
	} else {
		return false
	}
	if !dated {
		p.stamp, _, dated = stamp.Leading(line)
		p.start = end
	}
	p.module, p.msg = cutModule(line[end:])
	p.msg, p.fields = cutFields(p.msg)
	return dated
}

func (p *parser) scanJSON(object []byte) (dated bool) {
	p.fields = object
	p.stamp, dated = stamp.ISO(p.Field("@timestamp"))
	p.level = cmp.Or(string(p.Field("@level")), "info")[0]
	p.module = p.Field("@module")
	_, p.msg = cutModule(p.Field("@message"))
	return dated
}

// cutModule removes a prefix such as "raft/raft.go:892: agent.server.serf.lan: serf: " from a message. It returns the
// module's name (here agent.server.serf.lan) and the rest of the message.
func cutModule(msg []byte) (module, rest []byte) {
	m := modulePrefix.FindSubmatch(msg[:min(len(msg), text.MaxPrefix)])
	return m[1], msg[len(m[0]):]
}

// cutFields splits "message: key=value" into the message and its fields, at the colon before the first key.
func cutFields(msg []byte) (message, fields []byte) {
	equals := max(0, bytes.IndexByte(msg, '='))
	colon := bytes.LastIndexByte(msg[:equals], ' ') - 1
	hasKey := colon+len(": ") < equals
	if colon > 0 && msg[colon] == ':' && hasKey {
		return msg[:colon], msg[colon+1:]
	}
	return msg, nil
}

// Field returns the unquoted value of the named field in the current line, or nil if there is none.
func (p *parser) Field(name string) []byte {
	if bytes.HasPrefix(p.fields, []byte{'{'}) {
		value, mayBeLost := jsonscan.FieldOrLoss(p.fields, name)
		p.LostField = p.LostField || mayBeLost
		return value
	}
	_, value, _ := bytes.Cut(p.fields, []byte(" "+name+"="))
	if end := jsonscan.StringEnd(value, 1); end > 0 && value[0] == '"' {
		return jsonscan.Unescaped(value[1:end])
	}
	value, _, _ = bytes.Cut(value, []byte{' '})
	return value
}
