// Package seeds keeps the results of a scene's first seeds, for all that the page counts. A Counter says which seeds
// it lacks, and the page has them run, by workers or in short slices of its own time.
package seeds

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/wasm/internal/protocol"
)

// Counter has the results of the seeds that were run so far.
type Counter map[setup]*results

// setup is a scene under one variant and settings. A knob's runs may end early, so no other count can use them.
type setup struct {
	text, variant, settings string
	knob                    bool
}

// results are those of one setup. Workers finish in any order, but only seeds without a gap before them are shown.
type results struct {
	counts compare.Counts
	ahead  map[uint64]scenes.Result // by seed
}

func (r *results) nextSeed() uint64 { return uint64(len(r.counts)) + 1 }

func (r *results) add(seed uint64, result scenes.Result) {
	if seed < r.nextSeed() {
		return
	}
	r.ahead[seed] = result
	for {
		next, known := r.ahead[r.nextSeed()]
		if !known {
			return
		}
		delete(r.ahead, r.nextSeed())
		r.counts = append(r.counts, next)
	}
}

// Demand is the counts that a screen shows.
type Demand struct {
	Scene   *scenes.Scene
	Options []scenes.Options // of each count; only variant and settings matter
	Runs    int              // of each
	Idle    bool             // nobody waits for them
	Knob    bool             // they are the bars of the scene's knob
}

// Jobs grow from so few seeds that each bar soon has a height, to as many as leave a worker free within a moment.
const leastJob, mostJob = 10, 40

func (d Demand) job(o scenes.Options) *protocol.Job {
	job := &protocol.Job{Text: d.Scene.Text, Variant: o.Variant, Settings: map[string]string{}, Idle: d.Idle, Knob: d.Knob}
	for _, set := range o.Settings {
		job.Settings[set.Key] = set.Value
	}
	return job
}

func setupOf(job *protocol.Job) setup {
	settings := fmt.Sprint(job.Settings) // Sprint sorts them
	return setup{text: job.Text, variant: job.Variant, settings: settings, knob: job.Knob}
}

func (c Counter) resultsOf(job *protocol.Job) *results {
	key := setupOf(job)
	if c[key] == nil {
		c[key] = &results{ahead: map[uint64]scenes.Result{}}
	}
	return c[key]
}

// Of returns the results of at most so many seeds. Another screen may have asked for more.
func (c Counter) Of(sc *scenes.Scene, o scenes.Options, runs int) compare.Counts {
	all := c.resultsOf(Demand{Scene: sc}.job(o)).counts
	return all[:min(len(all), runs)]
}

// AtKnob returns the results at one value of a scene's knob, which the options have.
func (c Counter) AtKnob(sc *scenes.Scene, o scenes.Options) compare.Counts {
	return c.resultsOf(Demand{Scene: sc, Knob: true}.job(o)).counts
}

// NextJob returns seeds of the count that has the fewest. It is nil when all are counted or in one of the running jobs.
func (c Counter) NextJob(d Demand, running []*protocol.Job) *protocol.Job {
	job, _ := c.next(d, running)
	return job
}

func (c Counter) next(d Demand, running []*protocol.Job) (next *protocol.Job, of scenes.Options) {
	for _, o := range d.Options {
		job := d.job(o)
		job.First = c.firstFreeSeed(job, running)
		taken := int(job.First) - 1
		job.Seeds = min(d.Runs-taken, max(leastJob, min(taken, mostJob)))
		if job.Seeds > 0 && (next == nil || job.First < next.First) {
			next, of = job, o
		}
	}
	return next, of
}

// firstFreeSeed returns the lowest seed of a job's setup that is neither counted nor being run.
func (c Counter) firstFreeSeed(job *protocol.Job, running []*protocol.Job) uint64 {
	r, key := c.resultsOf(job), setupOf(job)
	running = slices.DeleteFunc(slices.Clone(running), func(other *protocol.Job) bool { return setupOf(other) != key })
	for seed := r.nextSeed(); ; seed++ {
		_, counted := r.ahead[seed]
		hasSeed := func(other *protocol.Job) bool { return other.First <= seed && seed < other.First+uint64(other.Seeds) }
		if !counted && !slices.ContainsFunc(running, hasSeed) {
			return seed
		}
	}
}

// Run runs at least one seed of the next job, and more while there is time. It reports whether it ran any.
func (c Counter) Run(d Demand, hasTime func() bool) bool {
	job, o := c.next(d, nil)
	if job == nil {
		return false
	}
	count := compare.Count
	if d.Knob {
		count = compare.CountKnob
	}
	r := c.resultsOf(job)
	for i := 0; i == 0 || i < job.Seeds && hasTime(); i++ {
		seed := job.First + uint64(i)
		result, err := count(d.Scene, o, seed, 1)
		if err != nil {
			return i > 0
		}
		r.add(seed, result[0])
	}
	return true
}

// Add takes the results of a job. Those of seeds that it has already are the same, and are left out.
func (c Counter) Add(job *protocol.Job) error {
	if job == nil || job.First == 0 {
		return errors.New("counted: a job with its results is expected")
	}
	r := c.resultsOf(job)
	for i, result := range job.Results {
		r.add(job.First+uint64(i), result)
	}
	return nil
}

// Put takes the results of the first seeds.
func (c Counter) Put(sc *scenes.Scene, o scenes.Options, first compare.Counts) {
	r := c.resultsOf(Demand{Scene: sc}.job(o))
	for i, result := range first {
		r.add(uint64(i+1), result)
	}
}
