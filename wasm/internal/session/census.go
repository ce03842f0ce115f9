package session

import (
	"cmp"
	"fmt"
	"strings"

	"tabletop/engine/check"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// censusSeeds is how many seeds the share beside the seed speaks of: 1 to this.
const censusSeeds = 1000

// census counts how many seeds end as the run that is shown does, under the same variant and settings. It runs one seed
// at a time, so that the page stays responsive between them.
type census struct {
	scene        *scenes.Scene
	options      scenes.Options
	outcome      check.Outcome
	linearizable bool
	documented   bool
	done, same   int
}

// newCensus returns the census that belongs to a run without commands by hand.
func newCensus(run *scenes.Run, o scenes.Options) *census {
	o.Acts, o.Details = nil, false
	return &census{scene: run.Scene, options: o, outcome: run.Outcome,
		linearizable: run.Linearizable != nil && *run.Linearizable, documented: run.AsDocumented}
}

// step runs the next seed. It returns false when all have been run.
func (c *census) step() bool {
	if c.done >= censusSeeds {
		return false
	}
	o := c.options
	o.Seed = uint64(c.done + 1)
	c.done++
	sample, err := c.scene.Measure(o)
	if err == nil && sample.Outcome == c.outcome && sample.AsDocumented == c.documented && sample.Linearizable != nil &&
		*sample.Linearizable == c.linearizable {
		c.same++
	}
	return c.done < censusSeeds
}

// key tells whether a census is that of a scene, variant, settings and ending.
func (c *census) key() string {
	return fmt.Sprint(c.scene.Text, c.options.Variant, c.options.Settings, c.outcome, c.linearizable, c.documented)
}

// censuses are kept by their keys, so that one goes on where it was left.
type censuses map[string]*census

// count goes on with the census of a run until a time limit, in microseconds, has passed.
func (all censuses) count(run *scenes.Run, o scenes.Options, now func() int64, limit int64) *protocol.Census {
	fresh := newCensus(run, o)
	c := cmp.Or(all[fresh.key()], fresh)
	all[c.key()] = c
	for end := now() + limit; now() < end && c.step(); {
	}
	var words []string
	for _, k := range run.Settings {
		if k.Value != "" {
			words = append(words, k.Key+" "+k.Value)
		}
	}
	return &protocol.Census{Same: c.same, Done: c.done, Of: censusSeeds, Outcome: string(c.outcome), Settings: strings.Join(words, ", ")}
}
