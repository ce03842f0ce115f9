// Package hashicorp reads the logs of Consul, Vault and Nomad, which share the library hashicorp/raft: its older
// sentences, its lines with key=value, and JSON.
//
// A server has up to three names: its raft id, its raft address and its node name. Its identity here is the node name
// where any log states one, else the address. Many lines have neither their writer nor their term, so the logs are
// completed once all are parsed.
package hashicorp

import (
	"bytes"
	"cmp"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

// transportTimeout is that of calls and connections in all three programs, in microseconds.
const transportTimeout = 10_000_000

// dateSample is how many bytes of a region are searched for a date of the program's own.
const dateSample = 64 << 10

// failedStart is the error of Consul and Nomad that may come before any line of raft. Its first letter varies.
const failedStart = "rror starting agent"

// Dialect reads the logs of servers.
type Dialect struct{}

// ID names the dialect in reports.
func (Dialect) ID() string { return "hashicorp-raft" }

// Score counts the headers of a sample that has a line of the raft library. Many other programs log in the same forms.
func (Dialect) Score(sample []byte) (headers int) {
	if !message.Contains(sample, "raft: ") && !message.Contains(sample, `"@module"`) && !message.Contains(sample, failedStart) {
		return 0 // spares the logs of other systems a search in each line
	}
	p, hasRaftLine := &parser{}, false
	for line := range bytes.Lines(sample) {
		if p.scan(bytes.TrimSpace(line)) {
			headers++
			hasRaftLine = hasRaftLine || bytes.HasSuffix(p.module, []byte("raft")) || message.Contains(p.said, failedStart)
		}
	}
	if !hasRaftLine {
		return 0
	}
	return headers
}

// Parse states what single lines say. The profile's Complete adds what only the lines around them tell.
func (Dialect) Parse(r text.Region, s *text.Sink) {
	s.Profile = text.Profile{
		Title:              "hashicorp/raft",
		System:             "hashicorp",
		Complete:           complete,
		ElectionsAtInfo:    true,
		FollowersLogLeader: true,
		RepeatsFailures:    true,
		MissesPeersInTime:  true,
		LogsChangesOnce:    true,
		Timeouts:           text.Timeouts{Call: transportTimeout, Dial: transportTimeout, FailureRepeat: transportTimeout},
	}
	hasOwnDates := ownDate.Match(r.Bytes[:min(len(r.Bytes), dateSample)])
	p := &parser{Lines: message.NewLines(r, s)}
	for p.Next() {
		line := p.Scanner.Line()
		isHeader := p.scan(line)
		ofBanner := hasOwnDates && p.stamp.Yearless // it has only a journal's date
		ofLibrary := s.Zoned && !p.stamp.Zoned      // libraries write local time between the program's own lines
		if isHeader && !ofBanner && !ofLibrary {
			p.readHeader(line)
		} else {
			p.Crash(line)
			p.readBanner(line)
			p.starting = p.starting || message.Contains(line, "==> Starting ") && bytes.HasSuffix(line, []byte(" agent..."))
		}
	}
}

// readHeader states what the line at hand says.
func (p *parser) readHeader(line []byte) {
	p.Header(p.stamp, message.Writer(line[:p.start]), message.Key(p.stamp.At, line[p.start:]), p.start)
	switch p.level {
	case 'w', 'e':
		p.Warn(p.level == 'e', p.said, p.Field("error"))
	case 'i':
		p.Sink.Info = true
	}
	ofOtherClusters := bytes.HasSuffix(p.module, []byte(".wan")) // Consul's pool of all datacenters
	if p.Scanner.Cut() || ofOtherClusters {
		return
	}
	if p.level != 'i' && bytes.HasSuffix(bytes.TrimRight(line, `"}`), []byte("No cluster leader")) { // any part may fail so
		p.State(says{Reason: text.ReasonNoLeader, Text: "has no leader"})
		return
	}
	if p.starting && string(p.module) == "raft" && message.Contains(p.said, " entering Follower state") {
		p.State(says{Kind: text.Start}) // the oldest versions of raft have no line for their start
		p.starting = false
	}
	p.starting = p.starting && !message.Contains(p.said, "nitial configuration")
	if p.level == 'e' && message.Contains(p.said, failedStart) {
		why := cmp.Or(message.LastWords(p.Field("error")), message.LastWords(p.said))
		p.State(says{Kind: text.Dies, Reason: text.ReasonStartFailed, Text: why})
		return
	}
	messages.Read(p, p.said)
}
