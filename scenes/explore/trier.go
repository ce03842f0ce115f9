package explore

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"iter"
	"slices"

	"tabletop/scenes"
	"tabletop/scenes/internal/search"
)

// Cores lets Tell make several runs at once. The story is the same with any number of them. With the zero value, all runs
// are made in the caller's goroutine.
type Cores struct {
	N int
	// Each calls job with every number below n, and returns when all calls have ended.
	Each func(n int, job func(i int))
}

// trier runs scripts in one variant of a scene. It remembers how each ended, because a run depends only on its script.
type trier struct {
	*reducer
	start    func(seed uint64) (*scenes.Sequel, error)
	known    map[string]ending
	expected []search.Script
}

type ending struct {
	kind string // the kind of failure, or "" for none
	err  error
}

func (r *reducer) newTrier(start func(seed uint64) (*scenes.Sequel, error)) *trier {
	return &trier{reducer: r, start: start, known: map[string]ending{}}
}

// keyOf returns a digest of a script, because thousands of whole scripts would take much memory.
func keyOf(s search.Script) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%#v", s))
	return string(sum[:])
}

// Expect implements search.Trier.
func (t *trier) Expect(scripts iter.Seq[search.Script]) {
	if t.o.Cores.N > 1 {
		t.expected = slices.Collect(scripts)
	}
}

// Fails implements search.Trier. An aborted run has not failed.
func (t *trier) Fails(s search.Script) string {
	kind, _ := t.try(s)
	return kind
}

// try returns the kind of a script's failure or "", and whether its run was aborted.
func (t *trier) try(s search.Script) (kind string, wasAborted bool) {
	if t.err != nil {
		return "", false
	}
	key := keyOf(s)
	if _, done := t.known[key]; !done && t.mayRun() {
		t.run(s, key)
	}
	e := t.known[key]
	wasAborted = errors.Is(e.err, errAborted)
	if e.err != nil && !wasAborted {
		t.err = e.err
	}
	return e.kind, wasAborted
}

// run runs a script, and on the other cores the next of the expected ones.
func (t *trier) run(s search.Script, key string) {
	scripts, keys := []search.Script{s}, []string{key}
	for ; len(t.expected) > 0 && len(scripts) < t.o.Cores.N; t.expected = t.expected[1:] {
		next := keyOf(t.expected[0])
		if _, done := t.known[next]; !done && !slices.Contains(keys, next) {
			scripts, keys = append(scripts, t.expected[0]), append(keys, next)
		}
	}
	endings := make([]ending, len(scripts))
	play := func(i int) {
		endings[i].err = t.withPlayer(t.start, scripts[i].Seed, func(p *search.Player) {
			p.Play(scripts[i])
			endings[i].kind = p.Kind
		})
	}
	if len(scripts) == 1 {
		play(0)
	} else {
		t.o.Cores.Each(len(scripts), play)
	}
	for i, e := range endings {
		t.known[keys[i]] = e
	}
}

// withSeeds returns copies of a script with n seeds, counting from first and leaving out the seed except.
func withSeeds(s search.Script, first uint64, n int, except uint64) (all []search.Script) {
	for s.Seed = first; len(all) < n; s.Seed++ {
		if s.Seed != except {
			all = append(all, s)
		}
	}
	return all
}
