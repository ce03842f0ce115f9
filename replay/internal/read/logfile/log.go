// Package logfile is the first stage of an import. It tells what each file is, has a dialect parse it, and puts its stamps on one
// scale: with year and zone, and without the steps where its clock was set back. It knows nothing of nodes beyond their ids.
package logfile

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/replay/text"
)

// WarningsOnly reports whether a log has no line below level warn, as etcd's with --log-level=warn, or glog's file of warnings: elections, starts,
// shutdowns and connections that are back leave nothing there.
func (l *Log) WarningsOnly() bool {
	return l.Profile().ElectionsAtInfo && l.Sink.Headers > 0 && !l.Sink.Info
}

// alsoHolds is the error of a log in which another system writes as well, as in what docker compose joins: a log is read with one
// dialect. It looks at the beginning, the middle and the end.
func (l *Log) alsoHolds(dialects []Dialect) error {
	if l.Dialect == nil {
		return nil
	}
	const (
		some  = 10       // lines: a few may be quoted
		piece = 16 << 10 // of each place: more would take longer than to read the log
	)
	places := []int64{0}
	if l.Entry.Random() && l.Entry.Size > piece {
		places = append(places, l.Entry.Size/2, l.Entry.Size-piece)
	}
	known := make([]int, len(dialects))
	b := make([]byte, piece)
	for _, at := range places {
		n, _ := l.Entry.ReadAt(b, at)
		for i, d := range dialects {
			if d.ID() == l.Dialect.ID() {
				continue
			}
			if known[i] += d.Score(b[:n]); known[i] >= some && systemIn(d, b[:n]) != l.Profile().System {
				return fmt.Errorf("has lines of both %s and %s, and only the latter are read: put each in its own file", d.ID(), l.Dialect.ID())
			}
		}
	}
	return nil
}

// systemIn returns the system of a dialect, which it tells when it parses.
func systemIn(d Dialect, sample []byte) string {
	s := text.NewSink()
	d.Parse(text.Region{Bytes: sample, Own: len(sample), First: true}, s)
	return profileOf(d, s.Profile, nil).System
}

// StatedLines returns how many lines made a statement that was kept, or were counted in place of one.
func (l *Log) StatedLines() (n int) {
	for i := range l.Statements {
		if st := &l.Statements[i]; !st.Undated && st.Kind != text.FileDate && (i == 0 || st.Line != l.Statements[i-1].Line) {
			n++
		}
	}
	return n + len(l.Sink.Counted)
}

// StatementAt returns the first statement of a line, nil if it made none.
func (l *Log) StatementAt(line int) *text.Statement {
	if i, ok := slices.BinarySearchFunc(l.Statements, line, func(st text.Statement, line int) int { return cmp.Compare(st.Line, line) }); ok {
		return &l.Statements[i]
	}
	return nil
}

// OwnStatementAt returns the first statement of a line that is not only what its writer was told, nil if it made none.
func (l *Log) OwnStatementAt(line int) *text.Statement {
	i, _ := slices.BinarySearchFunc(l.Statements, line, func(st text.Statement, line int) int { return cmp.Compare(st.Line, line) })
	for ; i < len(l.Statements) && l.Statements[i].Line == line; i++ {
		if !l.Statements[i].Told {
			return &l.Statements[i]
		}
	}
	return nil
}

// NoLine stands for the line of what no line states.
var NoLine = Ref{Log: -1}
