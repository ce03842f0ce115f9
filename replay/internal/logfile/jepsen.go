package logfile

import (
	"slices"

	"tabletop/replay/history"
)

// separateJepsen keeps Jepsen's histories from contradicting each other. A test stores the same operations in several files, each by
// another clock: of those the one with dates counts, else the first. Different tests have registers of their own.
func separateJepsen(logs []*Log) {
	var tests []*Log
	for _, dated := range []bool{true, false} {
		for _, l := range logs {
			if !l.Jepsen || l.History.Undated == dated {
				continue
			}
			if slices.ContainsFunc(tests, func(o *Log) bool { return history.SameOperations(o.History, l.History) }) {
				l.Repeated, l.History.Operations, l.History.Marks = len(l.History.Operations)+len(l.History.Marks), nil, nil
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
