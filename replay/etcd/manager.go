package etcd

import (
	"bytes"
	"slices"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

// prefixedLine is the latest line of a writer, with the time that it was given.
type prefixedLine struct {
	line   []byte
	at     int64
	writer uint64
}

// maxRemembered is how many writers' latest lines are kept: more members than that do not share a journal.
const maxRemembered = 16

// remember keeps the line at hand as the latest one of its writer.
func (p *parser) remember() {
	if i := slices.IndexFunc(p.latest, func(l prefixedLine) bool { return l.writer == p.Here.Writer }); i >= 0 {
		p.latest = slices.Delete(p.latest, i, i+1)
	} else if len(p.latest) == maxRemembered {
		p.latest = slices.Delete(p.latest, 0, 1)
	}
	p.latest = append(p.latest, prefixedLine{p.Scanner.Line(), p.Here.At, p.Here.Writer})
}

// manager states that etcd's process failed, if systemd or the kernel says so in a journal. A killed process cannot say it itself.
// The journal's stamp may lack the zone and the year that etcd's have, so the time counts from etcd's latest line on that host.
func (p *parser) manager(line []byte) {
	if len(p.latest) == 0 {
		return
	}
	l, _ := scanSyslog(line)
	words := failure(l)
	panicked := message.Panicked(l.message)
	if words == nil && !panicked {
		return
	}
	said := string(l.program) + ": " + p.Keep(words)
	if panicked {
		said = message.LastWords(l.message)
	}
	for _, before := range slices.Backward(p.latest) {
		own, ok := scanJournal(before.line)
		if panicked { // its standard error may have the tag of the script that started it
			own, ok = scanSyslog(before.line)
			ok = ok && bytes.Equal(own.pid, l.pid)
		}
		if ok && bytes.Equal(own.host, l.host) {
			p.Sink.State(text.Statement{Kind: text.Dies, Undated: true, At: before.at + max(0, l.stamp.At-own.stamp.At),
				Writer: before.writer, Offset: int64(p.Scanner.Offset()), Line: p.Scanner.Number(), Key: message.Key(l.stamp.At, l.message),
				Text: said})
			return
		}
	}
}

// failure returns what a line of systemd or the kernel says of a failure of etcd's process, or nil.
func failure(l foreignLine) []byte {
	has := func(words string) bool { return bytes.Contains(l.message, []byte(words)) }
	switch string(l.program) {
	case "kernel":
		if has("Killed process") && has("(etcd)") {
			words, _, _ := bytes.Cut(l.message, []byte(" total-vm"))
			return words
		}
	case "systemd":
		unit, words, _ := bytes.Cut(l.message, []byte(".service: "))
		// etcd ends a clean shutdown by the signal that asked for it.
		failed := has("process exited, code=") && !has("status=0/") && !has("status=15/") && !has("killed, status=2/")
		if isEtcdUnit(unit) && (failed && !has("ontrol process") || has("OOM killer") || has("operation timed out")) {
			return words
		}
	}
	return nil
}

// isEtcdUnit leaves out units such as etcd-backup, which run beside the member.
func isEtcdUnit(unit []byte) bool {
	name, _, _ := bytes.Cut(unit, []byte{'@'})
	return slices.Contains([]string{"etcd", "etcd2", "etcd3", "etcd-member"}, string(name))
}
