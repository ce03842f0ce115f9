package replay

import (
	"iter"
	"slices"
)

// duplicateLines counts the lines that stand twice: in two files of a node, as those of a WARNING file do, or twice in a
// file whose stamps are fine enough to tell that it is one line.
func duplicateLines(logs []*log, c *cast) (n int) {
	logs = slices.DeleteFunc(slices.Clone(logs), func(l *log) bool {
		return l.sink == nil || len(l.ids) == 0 || !l.sink.Exact && !slices.ContainsFunc(logs, func(o *log) bool { return o != l && l.overlaps(o) })
	})
	type line struct {
		key  uint64
		home int
	}
	homes := homes(logs, c)
	met := newSieve(logs, homes)
	if met == nil {
		return 0
	}
	seen := map[line]int{} // 1 + the log that has it
	for i, l := range logs {
		for _, k := range l.sink.Keys {
			if !met.again(k) {
				continue
			}
			at := line{k, homes[i]}
			if was := seen[at]; was == 0 {
				seen[at] = i + 1
			} else if was != i+1 || l.sink.Exact {
				n++
			}
		}
	}
	return n
}

// suspects returns keys among which is that of each line that stands twice: of two logs that a node wrote at the same time the shorter
// one has them all, of a log alone they are late.
func suspects(logs []*log, homes []int) (all []iter.Seq[uint64]) {
	for i, l := range logs {
		shorter := false
		for j, o := range logs {
			longer := len(o.sink.Keys) > len(l.sink.Keys) || len(o.sink.Keys) == len(l.sink.Keys) && j < i
			shorter = shorter || longer && homes[i] == homes[j] && l.sink.Overlaps(o.sink)
		}
		if shorter {
			all = append(all, slices.Values(l.sink.Keys))
		} else if l.sink.Exact {
			all = append(all, l.sink.Late)
		}
	}
	return all
}

// homes numbers logs so that those of the same node have the same number: what another node writes is no copy, if it is ever
// so alike.
func homes(logs []*log, c *cast) []int {
	parent := make([]int, len(logs))
	root := func(i int) int {
		for parent[i] != i {
			parent[i] = parent[parent[i]]
			i = parent[i]
		}
		return i
	}
	first := map[int]int{} // by player
	for i, l := range logs {
		parent[i] = i
		for _, id := range l.ids {
			n := c.index[id]
			if o, ok := first[n]; ok {
				parent[root(i)] = root(o)
			} else {
				first[n] = i
			}
		}
	}
	for i := range parent {
		parent[i] = root(i)
	}
	return parent
}

func (l *log) overlaps(o *log) bool {
	return o.sink != nil && len(o.sink.Keys) > 0 &&
		l.sink.All().First <= o.sink.All().Last && o.sink.All().First <= l.sink.All().Last &&
		slices.ContainsFunc(l.ids, func(id string) bool { return slices.Contains(o.ids, id) })
}

// sieve tells the few keys that may come twice from the many that come once, so that only those few need a map. Each key has
// two bits in one of many words, which another has with it by chance only.
type sieve []struct{ suspect, once, twice uint64 }

// newSieve returns nil where no line can stand twice.
func newSieve(logs []*log, homes []int) sieve {
	suspects, n := suspects(logs, homes), 0
	for _, some := range suspects {
		for range some {
			n++
		}
	}
	if n == 0 {
		return nil
	}
	const least = 1 << 10 // words: in fewer, one key in twenty would pass for one of a few suspects
	words := least
	for words < n/4 {
		words *= 2
	}
	s := make(sieve, words)
	for _, some := range suspects {
		for k := range some {
			word, bits := s.place(k)
			s[word].suspect |= bits
		}
	}
	if n < least { // a map takes them sooner than all keys are gone through once more
		for i := range s {
			s[i].twice = s[i].suspect
		}
		return s
	}
	for _, l := range logs {
		for _, k := range l.sink.Keys {
			word, bits := s.place(k)
			if at := &s[word]; at.suspect&bits != bits {
				continue
			} else if at.once&bits == bits {
				at.twice |= bits
			} else {
				at.once |= bits
			}
		}
	}
	return s
}

// again reports whether a key, or others with its bits, comes twice.
func (s sieve) again(k uint64) bool {
	word, bits := s.place(k)
	return s[word].twice&bits == bits
}

func (s sieve) place(k uint64) (word, bits uint64) {
	return k >> 12 & uint64(len(s)-1), 1<<(k&63) | 1<<(k>>6&63)
}
