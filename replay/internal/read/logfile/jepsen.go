package logfile

import (
	"bytes"
	"io"
	"path"
	"slices"

	"tabletop/replay/history"
	"tabletop/replay/internal/read/edn"
)

// separateJepsen keeps Jepsen's histories from contradicting each other. A test stores the same operations in several files, each by
// another clock: of those the one with dates counts, else the first. Different tests have registers of their own.
func separateJepsen(logs []*Log) {
	var tests []*Log
	for _, dated := range []bool{true, false} {
		for _, l := range logs {
			if !l.Jepsen || l.History == nil || l.History.Undated == dated || l.Repeated > 0 {
				continue
			}
			if slices.ContainsFunc(tests, func(o *Log) bool { return history.SameOperations(o.History, l.History) }) {
				l.Repeated, l.History.Operations, l.History.Marks, l.History.Failed = records(l.History), nil, nil, nil
			} else {
				tests = append(tests, l)
			}
		}
	}
	for _, l := range tests {
		if len(tests) > 1 {
			l.History.Qualify(l.Path)
		}
	}
}

// skipKeyCopies leaves out the files in independent/KEY/ of a test whose whole history can be checked, or each answer would count twice.
func skipKeyCopies(logs []*Log) {
	whole := map[string]bool{}
	for _, l := range logs {
		if l.Jepsen && l.History != nil && len(l.History.Operations) > 0 && l.History.OtherWorkload == 0 {
			whole[path.Dir(l.Path)] = true
		}
	}
	for _, l := range logs {
		keys := path.Dir(path.Dir(l.Path))
		if l.Jepsen && l.History != nil && path.Base(keys) == "independent" && whole[path.Dir(keys)] {
			l.KeyCopy, l.History = true, nil
		}
	}
}

// isJepsenResult knows the checker's result, which lies in every test's folder and is therefore no cause for a complaint.
func isJepsenResult(file string, sample []byte) bool {
	return path.Base(file) == "results.edn" && bytes.Contains(sample, []byte(":valid?"))
}

// isPage knows the timelines and plots of a store. They quote operations, and are no history.
func isPage(file string) bool { return path.Ext(file) == ".html" || path.Ext(file) == ".svg" }

// readJepsenResult takes the verdict of a results.edn. One that is too large or broken has none.
func (l *Log) readJepsenResult() {
	const longest = 16 << 20
	text, _ := io.ReadAll(io.NewSectionReader(l.Entry, 0, longest))
	if result, _, err := edn.Cut(bytes.TrimPrefix(text, []byte("\ufeff"))); err == nil {
		l.JepsenValid = validity(result)
	}
	l.Jepsen = true
}

// validity returns the verdict of the linearizability checker, where a result has that under a usual name, else that of all
// checkers together. It is nil for :unknown.
func validity(result []byte) *bool {
	entries, _ := edn.Entries(result) // what is no map has no verdict
	for _, checker := range []string{":linearizable", ":linear", ":workload"} {
		if own, _ := edn.Entries(entries[checker]); own[":valid?"] != nil {
			return validity(entries[checker])
		}
	}
	switch string(entries[":valid?"]) {
	case "true":
		return new(true)
	case "false":
		return new(false)
	}
	return nil
}
