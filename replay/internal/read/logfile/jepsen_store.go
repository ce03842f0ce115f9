package logfile

import (
	"path"
	"slices"

	"tabletop/replay/history"
)

// A store is the folder that Jepsen writes for one test. Its history.edn is what the checker judged. jepsen.log and history.txt have
// the same operations, but may be cut off, have other output between them, or have them in the order in which threads got to log.

// preferHistories lets the history.edn of a store stand for the store's other files of operations, with the dates of its log.
func preferHistories(logs []*Log) {
	whole := map[string]*Log{} // by folder
	for _, l := range logs {
		if l.Jepsen && l.History != nil && l.Err == nil && len(l.History.Errors) == 0 && path.Base(l.Path) == "history.edn" {
			whole[path.Dir(l.Path)] = l
		}
	}
	for _, l := range logs {
		w, name := whole[path.Dir(l.Path)], path.Base(l.Path)
		if w == nil || !l.Jepsen || l.History == nil || name != "jepsen.log" && name != "history.txt" || records(l.History) > records(w.History) {
			continue
		}
		offsets := callOffsets(w.History, l.History)
		if 2*len(offsets) <= len(l.History.Operations) { // it is of another test
			continue
		}
		if w.History.Undated && !l.History.Undated {
			const agree = 100_000 // µs between the call of an operation and its line
			if n := len(offsets); offsets[3*n/4]-offsets[n/4] < agree {
				date(w.History, offsets[(n-1)/2])
			} else if len(l.History.Errors) == 0 && history.SameOperations(w.History, l.History) {
				continue // the history has no times, so the log tells more
			}
		}
		l.Repeated, l.History = records(l.History), &history.History{Lines: l.History.Lines, Undated: l.History.Undated}
	}
}

func records(h *history.History) int { return len(h.Operations) + len(h.Marks) }

// callOffsets returns, for the operations that a history and a log have in common, how much later their calls are in the log, sorted.
func callOffsets(h, log *history.History) (offsets []int64) {
	type call struct{ client, text string }
	logged := map[call][]int64{}
	for _, o := range log.Operations {
		logged[call{o.Client, o.Text}] = append(logged[call{o.Client, o.Text}], o.Call)
	}
	for _, o := range h.Operations {
		if next := logged[call{o.Client, o.Text}]; len(next) > 0 {
			offsets, logged[call{o.Client, o.Text}] = append(offsets, next[0]-o.Call), next[1:]
		}
	}
	slices.Sort(offsets)
	return offsets
}

// date adds to all times of a history the date from which they count.
func date(h *history.History, began int64) {
	h.Undated = false
	for o := range h.Calls {
		for _, at := range []*int64{&o.Call, &o.Return, &o.Until} {
			if *at >= 0 {
				*at += began
			}
		}
	}
	for i := range h.Marks {
		h.Marks[i].At += began
	}
}

// Stores are the folders that hold a Jepsen history.
type Stores map[string]bool

// FindStores returns the stores among some logs.
func FindStores(logs []*Log) Stores {
	s := Stores{}
	for _, l := range logs {
		if l.Jepsen && l.History != nil {
			s[path.Dir(l.Path)] = true
		}
	}
	return s
}

// Companion reports whether a file is one of the plots, pages and results that Jepsen and its checkers write into a store.
func (s Stores) Companion(file string) bool {
	written := slices.Contains([]string{".png", ".svg", ".html", ".fressian"}, path.Ext(file)) ||
		slices.Contains([]string{"test.jepsen", "results.edn", "jepsen.log", "history.txt"}, path.Base(file))
	for folder := path.Dir(file); ; folder = path.Dir(folder) {
		if s[folder] || folder == path.Dir(folder) {
			return s[folder] && written
		}
		written = written || path.Base(folder) == "elle" || ofMaelstrom(folder) // Elle explains each anomaly in a text file
	}
}

// ofMaelstrom knows the folders that only Maelstrom's stores have.
func ofMaelstrom(folder string) bool {
	return path.Base(folder) == "node-logs" || path.Base(folder) == "net-journal"
}

// markMaelstrom has the registers of Maelstrom's histories start absent, as its keys do. It knows a store by its folders, or by that
// of the workload above it.
func markMaelstrom(logs []*Log) {
	stores := Stores{}
	for _, l := range logs {
		if folder := path.Dir(l.Path); ofMaelstrom(folder) {
			stores[path.Dir(folder)] = true
		}
	}
	for _, l := range logs {
		store := path.Dir(l.Path)
		if !l.Jepsen || l.History == nil || !stores[store] && path.Base(path.Dir(store)) != "lin-kv" {
			continue
		}
		for i := range l.History.Operations {
			l.History.Operations[i].StartsAbsent = l.History.Operations[i].StartsRegister
		}
	}
}
