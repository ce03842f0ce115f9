// Package hashicorp reads the logs of Consul, Vault and Nomad, which share the library hashicorp/raft: its older sentences, its lines
// with key=value, and JSON.
//
// A server has up to three names: its raft id, its raft address and its node name. Its identity here is the node name where any log
// states one, else the address. Many lines have neither their writer nor their term, so the logs are completed once all are parsed.
package hashicorp

import (
	"bytes"
	"cmp"
	"regexp"

	"tabletop/replay/internal/jsonscan"
	"tabletop/replay/internal/message"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/stamp"
	"tabletop/replay/text"
)

// Dialect reads the logs of servers.
type Dialect struct{}

// ID names the dialect in reports.
func (Dialect) ID() string { return "hashicorp-raft" }

// Score counts the headers of a sample that has a line of the raft library. Many other programs log in the same forms.
func (d Dialect) Score(sample []byte) (headers int) {
	if !message.Contains(sample, "raft: ") && !message.Contains(sample, `"@module"`) { // spares the logs of other systems a search in each line
		return 0
	}
	p, ofRaft := &parser{}, false
	for line := range bytes.Lines(sample) {
		if p.scan(bytes.TrimSpace(line)) {
			headers, ofRaft = headers+1, ofRaft || bytes.HasSuffix(p.module, []byte("raft"))
		}
	}
	return headers * numeric.Bit(ofRaft)
}

// Parse states what single lines say. The profile's Complete adds what only the lines around them tell.
func (Dialect) Parse(r text.Region, s *text.Sink) {
	s.Profile = text.Profile{System: "hashicorp", Complete: complete, ElectionsAtInfo: true, FollowersLogLeader: true, RepeatsFailures: true, MissesPeersInTime: true,
		Timeouts: text.Timeouts{Call: 10_000_000, Dial: 10_000_000, FailureRepeat: 10_000_000}} // the transport's, in all three programs
	dated := ownDate.Match(r.Bytes[:min(len(r.Bytes), 64<<10)]) // then a line with only a journal's date is of a banner
	for p := (&parser{Lines: message.NewLines(r, s)}); p.Next(); {
		line := p.Scanner.Line()
		if !p.scan(line) || dated && p.stamp.Yearless || s.Zoned && !p.stamp.Zoned { // its libraries write local time between its own lines
			p.Crash(line)
			continue
		}
		p.Header(p.stamp, message.Writer(line[:p.start]), message.Key(p.stamp.At, line[p.start:]), p.start)
		if p.level == 'w' || p.level == 'e' {
			p.Warn(p.level == 'e', p.said, p.Field("error"))
		}
		if s.Info = s.Info || p.level == 'i'; !p.Scanner.Cut() && !bytes.HasSuffix(p.module, []byte(".wan")) { // that pool has the servers of other clusters
			messages.Read(p, p.said)
		}
	}
}

// parser is at one line.
type parser struct {
	message.Lines
	stamp                stamp.Stamp
	start                int  // of the header in the line
	level                byte // its first letter
	module, said, fields []byte
}

var (
	level   = regexp.MustCompile(`(\d{4}[-/]\S+(?: \d\d:\S+)?)? *\[(TRACE|DEBUG|INFO|WARN|ERR|ERROR) ?\]:? +`)
	module  = regexp.MustCompile(`^(?:\S+\.go:\d+: )?(?:([a-z._-]+): )?(?:serf: |memberlist: )?`)
	ownDate = regexp.MustCompile(`"@timestamp":|\d{4}[-/]\d\d[-/]\d\d[T ]\S+ +\[[A-Z]{3,5} ?\]`)
	// syslog is what a journal puts in front of a message that has no header of its own.
	syslog = regexp.MustCompile(` (?:consul|vault|nomad)\[\d+\]: +`)
)

// scan reads a header: JSON, or "2026-01-02T15:04:05.000Z [INFO]  module: message: key=value", or the older "2019/01/02 15:04:05 [INFO] module: sentence".
func (p *parser) scan(line []byte) (ok bool) {
	head := line[:min(len(line), text.MaxPrefix)]
	if p.start = bytes.Index(head, []byte(`{"@`)); p.start >= 0 {
		p.fields = line[p.start:]
		p.stamp, ok = stamp.ISO(p.Field("@timestamp"))
		_, p.said = cutModule(p.Field("@message"))
		p.level, p.module = cmp.Or(string(p.Field("@level")), "info")[0], p.Field("@module")
		return ok
	}
	at := level.FindSubmatchIndex(head)
	if at != nil {
		p.level, p.start = head[at[4]]|0x20, at[0]
		p.stamp, ok = stamp.Loose(head[at[0]:max(at[0], at[3])])
	} else if at, p.level = syslog.FindIndex(head), 'i'; at == nil || bytes.IndexByte(line[at[1]:], ':') < 0 {
		return false
	}
	if !ok {
		p.stamp, _, ok = stamp.Leading(line)
		p.start = at[1]
	}
	p.module, p.said = cutModule(line[at[1]:])
	equals := max(0, bytes.IndexByte(p.said, '='))
	colon := bytes.LastIndexByte(p.said[:equals], ' ') - 1
	if p.fields = nil; colon > 0 && p.said[colon] == ':' && colon+2 < equals {
		p.said, p.fields = p.said[:colon], p.said[colon+1:]
	}
	return ok
}

// cutModule cuts "raft/raft.go:892: agent.server.serf.lan: serf: " off a message.
func cutModule(said []byte) (name, rest []byte) {
	m := module.FindSubmatch(said[:min(len(said), text.MaxPrefix)])
	return m[1], said[len(m[0]):]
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
