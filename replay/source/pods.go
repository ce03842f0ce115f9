package source

import (
	"bufio"
	"bytes"
	"io"
	"regexp"

	"tabletop/replay/internal/numeric"
)

var (
	// gathered is where a must-gather puts the log of a container.
	gathered = regexp.MustCompile(`(?:^|/)[^/]+/[^/]+/logs/(?:(?:current|previous)(?:\.insecure)?\.log|rotated/[^/]+)$`)
	// dumped is how the output of kubectl cluster-info dump begins, whole or for one pod.
	dumped    = regexp.MustCompile(`^(?:==== START logs for container |\{\s+"kind": "NodeList")`)
	dumpStart = regexp.MustCompile(`==== START logs for container (\S+) of pod (\S+) ====\r?\n$`)
)

// dumpSection is the log of one container in a dump.
type dumpSection struct {
	name        string
	from, to    int64
	linesBefore int
}

// text makes an entry of a text, or one for each container if it is a dump of several.
func (w *walker) text(b blob, head []byte) {
	var sections []dumpSection
	if b.at != nil && dumped.Match(head) {
		sections = dumpSections(io.NewSectionReader(b.at, 0, b.size))
	}
	if len(sections) < 2 {
		w.add(b, head)
		w.entries[len(w.entries)-1].OfPod = len(sections) == 1 || gathered.MatchString(b.path)
		return
	}
	for _, s := range sections {
		if !w.count(b.path) {
			return
		}
		w.add(blob{path: member(b.path, s.name), modified: b.modified, at: part(b.at, s.from, s.to-s.from), size: s.to - s.from}, nil)
		e := &w.entries[len(w.entries)-1]
		e.OfPod, e.LinesBefore = true, s.linesBefore
	}
}

// dumpSections finds the containers of a dump. Where a log lacks its last line break, the mark of its end stands behind that line.
func dumpSections(r io.Reader) (all []dumpSection) {
	lines, number, open := bufio.NewReader(r), 0, false
	for at := int64(0); len(all) <= Defaults().Entries; {
		line, err := lines.ReadSlice('\n')
		number += numeric.Bit(err == nil)
		if end := bytes.Index(line, []byte("==== END logs for container ")); open && end >= 0 {
			all[len(all)-1].to, open = at+int64(end), false
		}
		if at += int64(len(line)); bytes.HasPrefix(line, []byte("==== START")) && dumpStart.Match(line) {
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
