package material

import (
	"cmp"
	"runtime"
	"slices"
	"sync"

	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/scenes/drag"
)

type counter func(sc *scenes.Scene, o scenes.Options, first uint64, seeds int) (compare.Counts, error)

// onAllCores counts the runs with the seeds from 1 on. It works in parallel, because the reader of a served article
// waits for it.
func onAllCores(count counter, sc *scenes.Scene, o scenes.Options, seeds int) (compare.Counts, error) {
	cores := min(runtime.GOMAXPROCS(0), seeds)
	parts, errs := make([]compare.Counts, cores), make([]error, cores)
	var running sync.WaitGroup
	for i := range cores {
		from, to := i*seeds/cores, (i+1)*seeds/cores
		running.Go(func() { parts[i], errs[i] = count(sc, o, uint64(1+from), to-from) })
	}
	running.Wait()
	return slices.Concat(parts...), cmp.Or(errs...)
}

// countCurve is [drag.Count] on all cores.
func countCurve(sc *scenes.Scene) (curve drag.Curve, err error) {
	for _, at := range sc.Knob.Durations() {
		counts, err := onAllCores(compare.CountKnob, sc, sc.Knob.OptionsOf(sc.Knob.Variant, at), compare.KnobRuns)
		if err != nil {
			return nil, err
		}
		curve = append(curve, counts)
	}
	return curve, nil
}
