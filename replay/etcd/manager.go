package etcd

import (
	"bytes"
	"slices"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

// prefixedLine is the most recent line of one etcd process in a journal, together with its parsed time.
type prefixedLine struct {
	line   []byte
	at     int64
	writer uint64
}

// maxRemembered is the number of processes whose most recent line the parser keeps. We do not expect more etcd members
// than that in one journal.
const maxRemembered = 16

// remember stores the current line as its process's most recent one. It is needed to date a later report from systemd
// or the kernel that the process died.
func (p *parser) remember() {
	if i := slices.IndexFunc(p.latest, func(l prefixedLine) bool { return l.writer == p.Here.Writer }); i >= 0 {
		p.latest = slices.Delete(p.latest, i, i+1)
	} else if len(p.latest) == maxRemembered {
		p.latest = slices.Delete(p.latest, 0, 1)
	}
	p.latest = append(p.latest, prefixedLine{p.Scanner.Line(), p.Here.At, p.Here.Writer})
}

// manager records that an etcd process died, if a journal line is its Go panic or a report from systemd or the kernel.
// A killed process cannot log its own death.
//
//	systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL
//	kernel: Out of memory: Killed process 700 (etcd) total-vm:11213412kB
//
// The journal's timestamps may lack the zone and year that etcd's have. So the time is computed relative to etcd's most
// recent line on the same host.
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
	msg := string(l.program) + ": " + p.Keep(words)
	if panicked {
		msg = message.LastWords(l.message)
	}
	for _, before := range slices.Backward(p.latest) {
		own, ok := scanJournal(before.line)
		// Find the process that panicked by its process ID. The program name is unreliable, because a panic goes to
		// standard error, which the journal may tag with the name of the script that started etcd.
		if panicked {
			own, ok = scanSyslog(before.line)
			ok = ok && bytes.Equal(own.pid, l.pid)
		}
		if ok && bytes.Equal(own.host, l.host) {
			p.Sink.State(text.Statement{
				Kind:    text.Dies,
				Undated: true,
				At:      before.at + max(0, l.stamp.At-own.stamp.At),
				Writer:  before.writer,
				Offset:  int64(p.Scanner.Offset()),
				Line:    p.Scanner.Number(),
				Key:     message.Key(l.stamp.At, l.message),
				Text:    msg,
			})
			return
		}
	}
}

// failure returns the message in which systemd or the kernel reports that etcd's process failed or was killed. It
// returns nil for any other line.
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
		if !isEtcdUnit(unit) {
			return nil
		}
		// SIGTERM (15) and SIGINT (2) are no failures, because etcd ends a clean shutdown by raising the signal again.
		failed := has("process exited, code=") && !has("status=0/") && !has("status=15/") && !has("killed, status=2/")
		mainProcessFailed := failed && !has("ontrol process")
		if mainProcessFailed || has("OOM killer") || has("operation timed out") {
			return words
		}
	}
	return nil
}

// isEtcdUnit reports whether a systemd unit runs an etcd member, as opposed to a helper such as etcd-backup.
func isEtcdUnit(unit []byte) bool {
	name, _, _ := bytes.Cut(unit, []byte{'@'})
	return slices.Contains([]string{"etcd", "etcd2", "etcd3", "etcd-member"}, string(name))
}
