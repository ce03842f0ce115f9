package explore

import (
	"slices"
	"strings"

	"tabletop/scenes"
	"tabletop/scenes/internal/search"
)

// A shrunk script is run with otherSeeds seeds, to report how often it fails. Before that, it is tuned to fail more
// often on trialSeeds seeds, starting at firstTrial. The two sets are separate, so that tuning does not inflate the
// reported count.
const (
	otherSeeds = 100
	trialSeeds = 30
	firstTrial = 1_000_001
)

// reducer shrinks a drawn script, and tunes it to fail with more seeds. After an error it starts no more runs.
type reducer struct {
	*Search
	progress func() error
	err      error
	runs     *trier // for the scene as it is, without any cure
}

// mayRun calls the progress function, and reports whether another run may be started.
func (r *reducer) mayRun() bool {
	if r.err == nil && r.progress != nil {
		r.err = r.progress()
	}
	return r.err == nil
}

// best shrinks the failing script of a seed, and returns the result with the seed that it came from. A rare race makes
// a poor lesson, because other seeds do not show it, and it shrinks badly. In that case best searches the following
// seeds for a more common failure whose script is about as short.
func (r *reducer) best(first search.Script, seed uint64) (search.Script, uint64) {
	const common, moreRuns, moreFinds = trialSeeds / 10, 1000, 3
	reduced := 0
	best, failing := r.robust(r.minimal(first))
	for next, last := seed+1, min(seed+moreRuns, scenes.MaxSeed); failing < common && next <= last && r.mayRun(); next++ {
		drawn, failure, err := r.draw(next)
		if err != nil || failure.Kind == "" {
			continue
		}
		if other, n := r.robust(r.minimal(drawn)); n >= common && len(other.Steps) <= len(best.Steps)+1 {
			return other, next
		}
		reduced++
		if reduced == moreFinds {
			break
		}
	}
	return best, seed
}

// minimal shrinks a script until removing any one command would leave no failure of any kind.
func (r *reducer) minimal(s search.Script) search.Script {
	for more := true; more; {
		s, more = search.DropSpareCommand(search.Shrink(s, r.table, r.target.Tail(r.table.Timeout), r.runs), r.runs)
	}
	return s
}

// trial runs a script with trialSeeds seeds, and returns how many fail. It stops early once the count can no longer
// exceed beat, the count to improve on.
func (r *reducer) trial(s search.Script, beat int) (failing int) {
	scripts := withSeeds(s, firstTrial, trialSeeds, 0)
	r.runs.Expect(slices.Values(scripts))
	for i := 0; i < trialSeeds && failing+trialSeeds-i > beat; i++ {
		if r.runs.Fails(scripts[i]) != "" {
			failing++
		}
	}
	return failing
}

// robust tries to make a script fail with more seeds, by naming nodes by their roles and by waiting longer between the
// same commands. It returns the best script, and the number of trial seeds with which that script fails.
func (r *reducer) robust(s search.Script) (search.Script, int) {
	if len(s.Steps) == 0 {
		return s, trialSeeds
	}
	failureKind, best := r.runs.Fails(s), r.trial(s, -1)
	improve := func(other search.Script) bool {
		if best >= trialSeeds*9/10 || !r.table.AnySeed && r.runs.Fails(other) != failureKind {
			return false
		}
		failing := r.trial(other, best)
		if failing <= best {
			return false
		}
		if r.runs.Fails(other) != failureKind {
			other.Seed = r.lowSeed(other, failureKind)
		}
		if r.runs.Fails(other) != failureKind {
			return false
		}
		if _, spare := search.DropSpareCommand(other, r.runs); spare {
			return false
		}
		s, best = other, failing
		return true
	}
	for _, slower := range search.WithSafeWaits(s, r.table) {
		improve(slower)
	}
	named := s
	err := r.withPlayer(r.start, s.Seed, func(p *search.Player) { named = search.Named(p, s, r.isNameTaken) })
	if err == nil && !slices.Equal(named.Commands(), s.Commands()) {
		improve(named)
	}
	for i := range s.Steps {
		for _, wider := range search.WithLongerWait(s, i, r.table) {
			if improve(wider) {
				break
			}
		}
	}
	return s, best
}

// lowSeed returns a small seed with which a script has the given kind of failure, or the script's own seed if it finds
// none.
func (r *reducer) lowSeed(s search.Script, failureKind string) uint64 {
	scripts := withSeeds(s, 1, otherSeeds, 0)
	r.runs.Expect(slices.Values(scripts))
	for _, other := range scripts {
		if r.runs.Fails(other) == failureKind {
			return other.Seed
		}
	}
	return s.Seed
}

// isNameTaken reports whether a name occurs anywhere in the scene's text, and so may be in use.
func (s *Search) isNameTaken(name string) bool { return strings.Contains(s.scene.Text, name) }
