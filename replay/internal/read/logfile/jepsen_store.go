package logfile

import (
	"path"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/read/history"
)

// A store is the folder that Jepsen writes for one test. Its history.edn is the history that Jepsen's checker judged.
// The files jepsen.log and history.txt have the same operations, but are less reliable: they may be truncated, mixed
// with other output, or in the order in which threads happened to log.

// preferHistories drops the operations in jepsen.log and history.txt if the same folder has an intact history.edn of
// the same test. The times in history.edn are relative, so we first convert them to dates with the help of jepsen.log.
func preferHistories(logs []*Log) {
	whole := map[string]*Log{} // This maps a folder to its intact history.edn.
	for _, l := range logs {
		intact := l.History != nil && l.Err == nil && len(l.History.Errors) == 0
		if l.Jepsen && intact && path.Base(l.Path) == "history.edn" {
			whole[path.Dir(l.Path)] = l
		}
	}
	for _, l := range logs {
		w, name := whole[path.Dir(l.Path)], path.Base(l.Path)
		if w == nil || !l.Jepsen || l.History == nil {
			continue
		}
		namedLikeCopy := name == "jepsen.log" || name == "history.txt"
		if !namedLikeCopy || records(l.History) > records(w.History) {
			continue
		}
		offsets := callOffsets(w.History, l.History)
		if 2*len(offsets) <= len(l.History.Operations) { // Too few operations match, so the file is from another test.
			continue
		}
		if w.History.Undated && !l.History.Undated {
			// If both files have usable times, all operations have nearly the same offset between the files. This is
			// the largest interquartile range of the offsets that we accept, in microseconds.
			const maxSpread = 100_000
			if n := len(offsets); offsets[3*n/4]-offsets[n/4] < maxSpread {
				addStartDate(w.History, offsets[(n-1)/2])
			} else if len(l.History.Errors) == 0 && history.SameOperations(w.History, l.History) {
				continue // Keep the log, because history.edn has no usable times.
			}
		}
		l.Repeated, l.History = records(l.History), &history.History{Lines: l.History.Lines, Undated: l.History.Undated}
	}
}

func records(h *history.History) int { return len(h.Operations) + len(h.Marks) }

// callOffsets finds the operations that appear both in a Jepsen history and in the test's log. For each, it returns how
// much later the invocation time is in the log than in the history. The result is sorted.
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
	sorting.Sort(offsets)
	return offsets
}

// addStartDate converts a history's relative times to absolute times, by adding the time at which the test began.
func addStartDate(h *history.History, began int64) {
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

// Stores is a set of Jepsen stores. A store is the folder that Jepsen writes for one test.
type Stores map[string]bool

// FindStores returns the folders that contain a Jepsen history.
func FindStores(logs []*Log) Stores {
	s := Stores{}
	for _, l := range logs {
		if l.Jepsen && l.History != nil {
			s[path.Dir(l.Path)] = true
		}
	}
	return s
}

// Companion reports whether a file is one of the plots, pages and results that Jepsen and its checkers write into a
// test's folder.
func (s Stores) Companion(file string) bool {
	written := slices.Contains([]string{".png", ".svg", ".html", ".fressian"}, path.Ext(file)) ||
		slices.Contains([]string{"test.jepsen", "results.edn", "jepsen.log", "history.txt"}, path.Base(file))
	for folder := path.Dir(file); ; folder = path.Dir(folder) {
		if s[folder] || folder == path.Dir(folder) {
			return s[folder] && written
		}
		// Jepsen's checker Elle writes a text file for each anomaly into the folder "elle".
		written = written || path.Base(folder) == "elle" || ofMaelstrom(folder)
	}
}

// ofMaelstrom reports whether a folder has a name that only Maelstrom, a test bench built on Jepsen, uses in its
// output.
func ofMaelstrom(folder string) bool {
	return path.Base(folder) == "node-logs" || path.Base(folder) == "net-journal"
}

// markMaelstrom marks the registers in Maelstrom's histories as initially absent, because a Maelstrom key does not
// exist until it is written. A Maelstrom test is recognized by its subfolders, or by a parent folder that is named
// after the workload lin-kv.
func markMaelstrom(logs []*Log) {
	stores := Stores{}
	for _, l := range logs {
		if folder := path.Dir(l.Path); ofMaelstrom(folder) {
			stores[path.Dir(folder)] = true
		}
	}
	for _, l := range logs {
		store := path.Dir(l.Path)
		isMaelstrom := stores[store] || path.Base(path.Dir(store)) == "lin-kv"
		if !l.Jepsen || l.History == nil || !isMaelstrom {
			continue
		}
		for i := range l.History.Operations {
			l.History.Operations[i].StartsAbsent = l.History.Operations[i].StartsRegister
		}
	}
}
