package source

import (
	"bufio"
	"bytes"
	"io"
	"regexp"

	"tabletop/replay/internal/numeric"
)

var (
	// mustGatherPath matches the path of a container's log in an OpenShift must-gather support bundle.
	mustGatherPath = regexp.MustCompile(
		`(?:^|/)[^/]+/[^/]+/logs/(?:(?:current|previous)(?:\.insecure)?\.log|rotated/[^/]+)$`)
	// dumped matches the start of the output of `kubectl cluster-info dump`, for a whole cluster or for one pod.
	dumped    = regexp.MustCompile(`^(?:==== START logs for container |\{\s+"kind": "NodeList")`)
	dumpStart = regexp.MustCompile(`==== START logs for container (\S+) of pod (\S+) ====\r?\n$`)
)

// dumpSection locates one container's log in the output of `kubectl cluster-info dump`.
type dumpSection struct {
	name        string
	from, to    int64
	linesBefore int
}

// text adds an entry for a text file. If the file is a kubectl dump of several containers, it adds one entry per
// container instead.
func (w *walker) text(b blob, head []byte) {
	var sections []dumpSection
	if b.at != nil && dumped.Match(head) {
		sections = dumpSections(io.NewSectionReader(b.at, 0, b.size))
	}
	if len(sections) < 2 {
		w.add(b, head)
		w.entries[len(w.entries)-1].OfPod = len(sections) == 1 || mustGatherPath.MatchString(b.path)
		return
	}
	for _, s := range sections {
		withinLimit := w.count(b.path)
		if !withinLimit {
			return
		}
		size := s.to - s.from
		w.add(blob{path: member(b.path, s.name), modified: b.modified, at: part(b.at, s.from, size), size: size}, nil)
		e := &w.entries[len(w.entries)-1]
		e.OfPod, e.LinesBefore = true, s.linesBefore
	}
}

// dumpSections finds each container's log in the output of `kubectl cluster-info dump`. A log is enclosed in these
// markers:
//
//	==== START logs for container a of pod n/p ====
//	==== END logs for container a of pod n/p ====
//
// If a log has no final line break, the END marker is on the same line as its last message.
func dumpSections(r io.Reader) (all []dumpSection) {
	lines, number, open := bufio.NewReader(r), 0, false
	for at := int64(0); len(all) <= Defaults().Entries; {
		line, err := lines.ReadSlice('\n')
		number += numeric.Bit(err == nil)
		if end := bytes.Index(line, []byte("==== END logs for container ")); open && end >= 0 {
			all[len(all)-1].to, open = at+int64(end), false
		}
		at += int64(len(line))
		if bytes.HasPrefix(line, []byte("==== START")) && dumpStart.Match(line) {
			m := dumpStart.FindSubmatch(line)
			all, open = append(all, dumpSection{string(m[2]) + "/" + string(m[1]) + "/logs.txt", at, at, number}), true
		} else if open {
			all[len(all)-1].to = at
		}
		if err != nil && err != bufio.ErrBufferFull {
			break
		}
	}
	return all
}
