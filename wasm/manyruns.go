package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"runtime/debug"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/internal/teaching/compare"
	"tabletop/internal/workerproto"
	"tabletop/scenes"
)

// simulation is a request to run a scene with many seeds, under one variant and one set of settings.
type simulation struct {
	Type     string            `json:"type"`
	Text     string            `json:"text"` // the text of the scene file
	Variant  string            `json:"variant"`
	Settings map[string]string `json:"settings"`
	Seeds    int               `json:"seeds"`
	First    uint64            `json:"first"` // the first seed that count runs
	Knob     bool              `json:"knob"`  // whether the runs are for one position of the scene's slider
}

// answerWithManyRuns carries out a request that takes many runs of a scene, and returns the result as JSON. After an
// error, that is an object with the field error. The page's own program does this in workers, so that the page never
// waits and nothing more is downloaded.
//
//	{"type":"hunt","text":"…","variant":"…","seeds":500}   → the report of a hunt: one cell of a sweep
//	{"type":"count","text":"…","first":1,"seeds":10}       → the result of each seed: a part of a knob's bar, or of a cure's dots
//	{"type":"class","links":"…"}                           → the table of a class's results
//	{"type":"search-choices","text":"…"}                   → the targets and faults of a search of that scene
//	{"type":"search","text":"…","from":1,"runs":5000}      → its first failure, as a scene
func answerWithManyRuns(request string, progress func(done, all int64)) string {
	var x simulation
	var answer any
	err := json.Unmarshal([]byte(request), &x)
	switch {
	case err != nil:
	case x.Type == "hunt":
		answer, err = hunt(x, progress)
	case x.Type == "class":
		answer, err = readClass(request, progress)
	case x.Type == "count":
		answer, err = count(x)
	case x.Type == "search", x.Type == "search-choices":
		answer, err = search(x.Type, request, progress)
	default:
		err = fmt.Errorf("worker: unknown request %q", x.Type)
	}
	if err != nil {
		return workerproto.Failed(err)
	}
	return workerproto.Encode(answer)
}

// hunt runs the scene with seeds 1 to x.Seeds, and returns a report of the outcomes. That fills one cell of a sweep.
func hunt(x simulation, progress func(done, all int64)) (any, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(workerproto.LazyCollection))
	scene, err := scenes.Parse("the scene", []byte(x.Text))
	if err != nil {
		return nil, err
	}
	o := scenes.Options{Variant: x.Variant, Settings: inOrder(x.Settings)}
	var tally scenes.Tally
	for tally.Runs < x.Seeds {
		o.Seed++
		sample, err := scene.Measure(o)
		if err != nil {
			return nil, err
		}
		tally.Add(sample)
		progress(int64(tally.Runs), int64(x.Seeds))
	}
	return tally.Report(scene, o)
}

// count runs some seeds, and returns each run's outcome and costs.
func count(x simulation) (any, error) {
	const sparingCollection = 200 // Each core has a worker, and WebAssembly never gives memory back.
	defer debug.SetGCPercent(debug.SetGCPercent(sparingCollection))
	scene, err := scenes.Parse("the scene", []byte(x.Text))
	if err != nil {
		return nil, err
	}
	run := compare.Count
	if x.Knob {
		run = compare.CountKnob
	}
	results, err := run(scene, scenes.Options{Variant: x.Variant, Settings: inOrder(x.Settings)}, x.First, x.Seeds)
	return map[string]any{"results": results}, err
}

func inOrder(settings map[string]string) (all []trace.Setting) {
	for _, key := range sorting.Sorted(maps.Keys(settings)) {
		all = append(all, trace.Setting{Key: key, Value: settings[key]})
	}
	return all
}
