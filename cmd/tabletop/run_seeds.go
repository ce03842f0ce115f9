package main

import (
	"io"

	"tabletop/cmd/tabletop/internal/hunt"
	"tabletop/engine/check"
	"tabletop/scenes"
)

// compareSeeds runs many seeds when a variant or a setting has avoided the scene's failure, and prints how many fail
// with and without that change. One clean run proves nothing, because any change also alters the timing of a race.
func compareSeeds(w io.Writer, status *statusLine, run *scenes.Run, o scenes.Options) error {
	// A run with more than mostEvents events would take too long to repeat for so many seeds.
	const seeds, mostEvents = 200, 20_000
	const uncounted = "\nThat was one run. tabletop hunt counts many, with the same flags.\n"
	original, err := run.Scene.Variant("")
	if err != nil {
		return err
	}
	changed := run.Variant.ID != original.ID || len(o.Settings) > 0
	avoidsFailure := run.Outcome == check.Clean && original.Outcome != check.Clean
	if !changed || !avoidsFailure {
		return nil
	}
	if len(run.Trace.Events) > mostEvents {
		say(w, uncounted)
		return nil
	}
	compared, names := [2]scenes.Options{o, {Settings: o.Settings}}, [2]string{run.Variant.ID, original.ID}
	if run.Variant.ID == original.ID {
		compared[1], names = scenes.Options{}, [2]string{"these settings", "the scene's own"}
	}
	var bad [2]int
	for i, options := range compared {
		tally, err := huntSeeds(run.Scene, hunt.Job{Options: options, From: 1, Seeds: seeds}, status, "run, with other seeds")
		if err != nil { // The default variant may reject these settings, which must not fail the requested run.
			say(w, uncounted)
			return nil
		}
		bad[i] = tally.Anomalies
		if original.Outcome == check.Timeout {
			bad[i] += tally.Timeouts
		}
	}
	what := map[check.Outcome]string{check.Anomaly: "a wrong answer", check.Timeout: "a timeout or a wrong answer"}[original.Outcome]
	say(w, "\nThat was one run. Of seeds 1 to %d, %d have %s with %s, and %d with %s.\n",
		seeds, bad[0], what, names[0], bad[1], names[1])
	return nil
}
