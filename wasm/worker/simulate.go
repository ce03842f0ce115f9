package main

import (
	"encoding/json"
	"errors"
	"maps"
	"runtime/debug"
	"slices"

	"tabletop/engine/trace"
	"tabletop/incident"
	"tabletop/scenes"
)

// simulation is a request that needs the engine.
type simulation struct {
	Cluster  int                `json:"cluster"`
	AtUS     *trace.Time        `json:"at_us"` // when the finding to rehearse began; none for the gravest
	Incident *incident.Incident `json:"incident"`
	Text     string             `json:"text"` // of a scene
	Variant  string             `json:"variant"`
	Settings map[string]string  `json:"settings"`
	Seeds    int                `json:"seeds"`
}

func (d *desk) simulate(kind, request string, progress func(done, all int64)) string {
	var x simulation
	var answer any
	err := json.Unmarshal([]byte(request), &x)
	switch {
	case err != nil:
	case kind == "incident":
		answer, err = d.incident(x)
	case kind == "rehearse":
		answer, err = rehearse(x, progress)
	case kind == "hunt":
		answer, err = hunt(x, progress)
	default:
		answer, err = search(kind, request, progress)
	}
	if err != nil {
		return failed(err)
	}
	return encode(answer)
}

// incident reads an incident off the logs that are open. To rehearse it takes long, so the page asks another worker, which it can end.
func (d *desk) incident(x simulation) (any, error) {
	if d.made == nil {
		return nil, errors.New("no logs are open")
	}
	return incident.OfLogs(d.made, x.Cluster, incident.Options{Around: x.AtUS})
}

func rehearse(x simulation, progress func(done, all int64)) (any, error) {
	if x.Incident == nil {
		return nil, errors.New("rehearse: an incident is expected")
	}
	defer debug.SetGCPercent(debug.SetGCPercent(lazyCollection))
	r, err := x.Incident.Rehearse(x.Seeds, func(done, all int) { progress(int64(done), int64(all)) })
	return map[string]any{"text": r.Text, "shown": r.Fit.Shown, "seeds": r.Fit.Seeds, "notes": r.Notes,
		"who": x.Incident.WhoIsWho(), "begins_us": x.Incident.Begins}, err
}

// lazyCollection suits runs by the thousand, which leave garbage and nothing else.
const lazyCollection = 800

// hunt runs one cell of a sweep, with seeds from 1.
func hunt(x simulation, progress func(done, all int64)) (any, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(lazyCollection))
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

func inOrder(settings map[string]string) (all []trace.Setting) {
	for _, key := range slices.Sorted(maps.Keys(settings)) {
		all = append(all, trace.Setting{Key: key, Value: settings[key]})
	}
	return all
}
