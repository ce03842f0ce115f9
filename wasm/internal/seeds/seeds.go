// Package seeds keeps the results of a scene's first seeds, for all that the page counts. A Counter says which seeds
// it lacks, and the page has them run, by a worker or in short slices of its own time.
package seeds

import (
	"errors"
	"fmt"

	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/wasm/internal/protocol"
)

// Counter has the results of the seeds that were run so far.
type Counter map[setup]compare.Counts

// setup is a scene under one variant and settings.
type setup struct{ text, variant, settings string }

// Demand is the counts that a screen shows.
type Demand struct {
	Scene   *scenes.Scene
	Options []scenes.Options // of each count; only variant and settings matter
	Runs    int              // of each
	Idle    bool             // nobody waits for them
}

// Jobs grow from so few seeds that each bar soon has a height, to as many as leave the worker free within a moment.
const leastJob, mostJob = 10, 40

func jobOf(sc *scenes.Scene, o scenes.Options) *protocol.Job {
	job := &protocol.Job{Text: sc.Text, Variant: o.Variant, Settings: map[string]string{}}
	for _, set := range o.Settings {
		job.Settings[set.Key] = set.Value
	}
	return job
}

func setupOf(job *protocol.Job) setup {
	return setup{text: job.Text, variant: job.Variant, settings: fmt.Sprint(job.Settings)} // Sprint sorts them
}

// Of returns the results of at most so many seeds. Another screen may have asked for more.
func (c Counter) Of(sc *scenes.Scene, o scenes.Options, runs int) compare.Counts {
	all := c[setupOf(jobOf(sc, o))]
	return all[:min(len(all), runs)]
}

// NextJob returns seeds of the count that has the fewest, nil when all are complete.
func (c Counter) NextJob(d Demand) *protocol.Job {
	job, _ := c.next(d)
	return job
}

func (c Counter) next(d Demand) (job *protocol.Job, of scenes.Options) {
	fewest := d.Runs
	for _, o := range d.Options {
		if done := len(c.Of(d.Scene, o, d.Runs)); done < fewest {
			fewest, of = done, o
		}
	}
	if fewest == d.Runs {
		return nil, of
	}
	job = jobOf(d.Scene, of)
	job.First = uint64(fewest + 1)
	job.Seeds = min(d.Runs-fewest, max(leastJob, min(fewest, mostJob)))
	job.Idle = d.Idle
	return job, of
}

// Run runs at least one seed of the next job, and more while there is time. It reports whether it ran any.
func (c Counter) Run(d Demand, hasTime func() bool) bool {
	job, o := c.next(d)
	if job == nil {
		return false
	}
	key := setupOf(job)
	for i := 0; i == 0 || i < job.Seeds && hasTime(); i++ {
		result, err := compare.Count(d.Scene, o, job.First+uint64(i), 1)
		if err != nil {
			return i > 0
		}
		c[key] = append(c[key], result...)
	}
	return true
}

// Add takes the results of a job. Those of seeds that it has already are the same, and are left out.
func (c Counter) Add(job *protocol.Job) error {
	if job == nil || job.First == 0 {
		return errors.New("counted: a job with its results is expected")
	}
	key := setupOf(job)
	if known := len(c[key]) + 1 - int(job.First); known >= 0 && known < len(job.Results) {
		c[key] = append(c[key], job.Results[known:]...)
	}
	return nil
}
