package logfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"tabletop/engine/calls"
	"tabletop/engine/trace"
	"tabletop/replay/history"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/read/ksck"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// A file is told by a sample of its lines. Where the first one has none that is known, as in a journal that several programs
// write to, the next ones are looked at up to searched, and behind that some at even distances.
const (
	sampleSize = 64 << 10
	searched   = 64 << 20
	probes     = 256
)

// sample returns the bytes of an entry from an offset up to the end of a line.
func sample(e *source.Entry, from int64) ([]byte, error) {
	b := make([]byte, sampleSize)
	n, err := e.ReadAt(b, from)
	b = b[:n]
	if n == sampleSize {
		if i := bytes.LastIndexByte(b, '\n'); i >= 0 {
			b = b[:i+1]
		}
	}
	if n > 0 {
		err = nil
	}
	return b, err
}

// identify finds out what a log is by what is in it, beginning with its first sample.
func (r *reader) identify(l *Log, first []byte) {
	if trace.Begins(first) {
		l.Trace, l.Err = true, errNotAlone
		return
	}
	if calls.Begins(first) {
		l.Trace, l.Calls, l.Err = true, true, errCallsNotAlone
		return
	}
	if isJepsenResult(l.Path, first) {
		l.readJepsenResult()
		return
	}
	// The warnings of ksck itself are in the form of Kudu's logs, but none is a replica's.
	if ksck.Begins(first) && !ofReplica.Match(first) && l.readKsck(first) {
		return
	}
	if sections := sectionsOf(l.Entry, first); len(sections) > 1 && r.recognizeSections(l, sections) {
		return
	}
	if r.recognize(l, first) {
		l.Legend = legendIn(first)
		return
	}
	if l.readMembers(first) || l.readKsck(first) {
		return
	}
	for from := int64(len(first)); ; {
		b, _ := sample(l.Entry, from) // what cannot be read has no known line
		if len(b) == 0 || from > searched && !l.Entry.Random() {
			l.Err, l.unrecognized = refusal(first), utf8.Valid(first)
			return
		}
		if len(bytes.TrimSpace(b)) > 0 && r.recognize(l, b) {
			return
		}
		if from += int64(len(b)); from > searched {
			from += max(0, l.Entry.Size/probes)
		}
	}
}

var (
	ofReplica  = regexp.MustCompile(`\] (?:T [0-9a-f]{32} )?P [0-9a-f]{32}`)
	legendLine = regexp.MustCompile(`^([A-Za-z]\d?) ?= ?([0-9a-f]{32})$`)
)

// legendIn returns the letters by which the author of a ticket calls the servers, in lines such as "A=eb86…".
func legendIn(sample []byte) (all []history.Member) {
	const longest = 64
	for line := range bytes.Lines(sample) {
		if line = bytes.TrimSpace(line); len(line) > longest {
			continue
		}
		if match := legendLine.FindSubmatch(line); match != nil {
			all = append(all, history.Member{Name: string(match[1]), ID: string(match[2])})
		}
	}
	return all
}

// recognize gives a log the form that knows most lines of a sample, and reads it whole if that is a history's.
func (r *reader) recognize(l *Log, sample []byte) bool {
	most := 0
	for _, d := range r.Dialects {
		if s := d.Score(sample); s > most {
			l.Dialect, most = d, s
		}
	}
	read := history.Read
	if history.Score(sample) <= most {
		if isPage(l.Path) || history.ScoreJepsen(sample) <= most {
			return most > 0
		}
		read, l.Jepsen = history.ReadJepsen, true
	}
	h, err := read(l.Path, io.NewSectionReader(l.Entry, 0, max(l.Entry.Size, 1<<40)))
	l.Dialect, l.History, l.Err = nil, &h, err
	return true
}

// shareDialects gives a piece of a rotated log that has no telling line the dialect of another piece.
func shareDialects(logs []*Log) {
	for _, set := range RotationSets(logs) {
		known := slices.IndexFunc(set, func(i int) bool { return logs[i].Dialect != nil })
		for _, i := range set {
			if known < 0 || !logs[i].unrecognized {
				continue
			}
			dialect, sink := logs[set[known]].Dialect, text.NewSink()
			first, _ := sample(logs[i].Entry, 0) // it has been read before
			dialect.Parse(text.Region{Bytes: first, Own: len(first), First: true}, sink)
			if sink.Headers > 0 {
				logs[i].Dialect, logs[i].Err = dialect, nil
			}
		}
	}
}

// readMembers reads a file that gives nodes their names, and reports whether it is one or is meant to be.
func (l *Log) readMembers(sample []byte) bool {
	const longest = 1 << 20
	meant := path.Base(l.Path) == "members.json"
	if l.Entry.Size > longest || !meant && !bytes.HasPrefix(bytes.TrimSpace(sample), []byte("{")) {
		return false
	}
	b := make([]byte, max(l.Entry.Size, 0))
	if _, err := l.Entry.ReadAt(b, 0); err != nil {
		b = sample
	}
	found, err := history.ReadMembers(l.Path, b)
	if err == nil && len(found) > 0 {
		l.Members = found
	} else if meant {
		l.Err = err
	}
	return l.Members != nil || l.Err != nil
}

// readKsck reads saved output of ksck, and reports whether it is that.
func (l *Log) readKsck(sample []byte) bool {
	if !ksck.Begins(sample) {
		return false
	}
	l.IsKsck = true
	l.Ksck, l.Err = ksck.Read(io.NewSectionReader(l.Entry, 0, max(l.Entry.Size, 1<<40)))
	return true
}

// ErrUnknownFormat begins the error of a file that nothing reads.
var ErrUnknownFormat = errors.New("unknown format: expected a log of Kudu, etcd or Cassandra, a client history or a trace")

var cassandraConsole = regexp.MustCompile(`(?m)^ ?(INFO|WARN|ERROR|DEBUG) +\d\d:\d\d:\d\d[ ,]`)

// refusal says of a file that nothing reads how it begins, and what is read.
func refusal(sample []byte) error {
	first, _, _ := bytes.Cut(bytes.TrimSpace(sample), []byte{'\n'})
	begins := "Its first line is: " + format.Clip(strings.ToValidUTF8(string(first), "\uFFFD"))
	switch {
	case len(first) == 0:
		begins = "It begins with empty lines"
	case cassandraConsole.Match(sample):
		return fmt.Errorf("%w. This looks like Cassandra's console output, which has no dates: give its system.log instead. %s", ErrUnknownFormat, begins)
	}
	return fmt.Errorf("%w. Also read: logs of Consul, Vault and Nomad servers that have a line of raft, Jepsen register histories, and etcd's raft lines in other programs' logs (Dgraph, Docker swarm). %s", ErrUnknownFormat, begins)
}
