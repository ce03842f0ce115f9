package session

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/protocol"
)

// counts has the results of the first seeds, as far as they have been run. The session says what it lacks, and the page has that run.
type counts map[counted]compare.Counts

// counted is a scene under one variant and settings.
type counted struct{ text, variant, settings string }

// Jobs grow from so few seeds, so that each bar soon has a height, to as many as leave the worker free within a moment.
const leastJob, mostJob = 10, 40

func jobOf(sc *scenes.Scene, o scenes.Options) *protocol.Job {
	job := &protocol.Job{Text: sc.Text, Variant: o.Variant, Settings: map[string]string{}}
	for _, set := range o.Settings {
		job.Settings[set.Key] = set.Value
	}
	return job
}

func keyOf(job *protocol.Job) counted {
	return counted{job.Text, job.Variant, fmt.Sprint(job.Settings)}
} // which sorts them

func (c counts) of(sc *scenes.Scene, o scenes.Options) compare.Counts { return c[keyOf(jobOf(sc, o))] }

// wanted returns whose counts are shown, and how many runs of each. A knob's are wanted from the last stop on, so that they are there
// when it comes.
func (s *Session) wanted(variants []string) (all []scenes.Options, runs int) {
	if r, ok := s.run.(*drillRun); ok {
		return r.counted(), drill.Runs
	}
	sc, t := s.tree.scene, s.trial
	if _, scripted := s.run.(*scriptedRun); !scripted || sc.Sandbox {
		return nil, 0
	}
	atLast := sc.Knob != nil && s.Display.learning() && s.player.StopInSight() == len(s.run.data().Stops)
	switch {
	case t.session() != nil:
		return []scenes.Options{t.options(sc.DefaultVariant), t.options(t.pair.Changed.Run.Variant.ID)}, compare.PairRuns
	case t != nil:
		all = append(all, sc.Knob.Options(t.value))
		fallthrough
	case len(variants) == 0 && atLast:
		for _, value := range sc.Knob.Values {
			all = append(all, sc.Knob.Options(value))
		}
		return all, compare.KnobRuns
	}
	for _, v := range variants {
		all = append(all, scenes.Options{Variant: v, Settings: s.tree.options.Settings})
	}
	return all, compare.PairRuns
}

// NextJob returns seeds of that which has had the fewest run, nil when all is counted. The variants are those of the closing card.
func (s *Session) NextJob(variants []string) (next *protocol.Job) {
	all, runs := s.wanted(variants)
	for _, o := range all {
		job := jobOf(s.countedScene(), o)
		if done := len(s.counts[keyOf(job)]); done < runs && (next == nil || uint64(done+1) < next.First) {
			job.First, job.Seeds, next = uint64(done+1), min(runs-done, max(leastJob, min(done, mostJob))), job
		}
	}
	return next
}

// RunJob runs the seeds of the next job until a time limit in microseconds has passed, for when there is no worker, or none yet.
func (s *Session) RunJob(variants []string, now func() int64, limit int64) *protocol.Job {
	job := s.NextJob(variants)
	if job == nil {
		return nil
	}
	o := scenes.Options{Variant: job.Variant}
	for _, key := range slices.Sorted(maps.Keys(job.Settings)) {
		o.Settings = append(o.Settings, trace.Setting{Key: key, Value: job.Settings[key]})
	}
	for end := now() + limit; len(job.Results) == 0 || len(job.Results) < job.Seeds && now() < end; {
		more, err := compare.Count(s.countedScene(), o, job.First+uint64(len(job.Results)), 1)
		if err != nil {
			return nil
		}
		job.Results = append(job.Results, more...)
	}
	return job
}

// counted takes the results of a job. Those of seeds that it has already are the same, and are left out.
func (s *Session) counted(x protocol.Intent) error {
	if x.Job == nil || x.Job.First == 0 {
		return errors.New("counted: a job with its results is expected")
	}
	key := keyOf(x.Job)
	if known := len(s.counts[key]) + 1 - int(x.Job.First); known >= 0 && known < len(x.Job.Results) {
		s.counts[key] = append(s.counts[key], x.Job.Results[known:]...)
	}
	return s.keepTypical()
}

// BadRuns returns in how many of the seeds that were run so far a variant of the lesson goes wrong.
func (s *Session) BadRuns(variant string) protocol.BadRuns {
	sc := s.tree.scene
	c := s.counts.of(sc, scenes.Options{Variant: variant, Settings: s.tree.options.Settings})
	return protocol.BadRuns{Name: compare.BadName(sc, variant, c), Share: c.Share(), Bad: c.Bad(), Done: len(c), Of: compare.PairRuns}
}
