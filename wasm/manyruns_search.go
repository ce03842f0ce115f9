package main

import (
	"encoding/json"
	"fmt"
	"runtime/debug"
	"slices"

	"tabletop/internal/workerproto"
	"tabletop/scenes"
	"tabletop/scenes/explore"
)

// search lists the choices for a search for failures, or runs such a search, depending on kind. It calls progress after
// each run. While it reduces a failure to the fewest commands, it calls progress with all set to 0.
func search(kind, request string, progress func(done, all int64)) (any, error) {
	var x workerproto.Search
	if err := json.Unmarshal([]byte(request), &x); err != nil {
		return nil, err
	}
	scene, err := scenes.Parse("the scene", []byte(x.Text))
	if err != nil {
		return nil, err
	}
	o := explore.Options{Variant: x.Variant, Settings: inOrder(x.Settings), Find: x.Find, Faults: x.Faults}
	s, err := explore.New(scene, o)
	if err != nil {
		return nil, err
	}
	if kind == "search-choices" {
		c := choices(s)
		c.Guarantees, err = guarantees(scene, o, c.Targets)
		return c, err
	}
	if x.From == 0 || x.From > scenes.MaxSeed-min(x.Runs, scenes.MaxSeed) {
		return nil, fmt.Errorf("search: seeds from 1 to %d are expected", uint64(scenes.MaxSeed))
	}
	defer debug.SetGCPercent(debug.SetGCPercent(workerproto.LazyCollection))
	return findFailure(s, x, progress)
}

func choices(s *explore.Search) workerproto.SearchChoices {
	c := workerproto.SearchChoices{Targets: s.Targets()}
	for _, f := range s.Faults() {
		i := slices.IndexFunc(c.Families, func(family workerproto.FaultFamily) bool { return family.Name == f.Family })
		if i < 0 {
			i, c.Families = len(c.Families), append(c.Families, workerproto.FaultFamily{Name: f.Family})
		}
		c.Families[i].Verbs = append(c.Families[i].Verbs, f.Verb)
	}
	return c
}

func guarantees(scene *scenes.Scene, o explore.Options, targets []string) (map[string]workerproto.Guarantee, error) {
	all := map[string]workerproto.Guarantee{}
	for _, o.Find = range targets {
		s, err := explore.New(scene, o)
		if err != nil {
			return nil, err
		}
		if g := s.Guarantee(); g != nil {
			guarantee := workerproto.Guarantee{Because: g.Because, Undrawn: s.Undrawn(), Weaker: []workerproto.Weakening{}}
			for _, w := range g.Weaker {
				settings := map[string]string{}
				for _, set := range w.Settings {
					settings[set.Key] = set.Value
				}
				guarantee.Weaker = append(guarantee.Weaker,
					workerproto.Weakening{Settings: settings, Text: w.Text, Faults: w.Faults})
			}
			all[o.Find] = guarantee
		}
	}
	return all, nil
}

func findFailure(s *explore.Search, x workerproto.Search, progress func(done, all int64)) (workerproto.SearchResult, error) {
	r := workerproto.SearchResult{Cures: []workerproto.Cure{}, Undrawn: s.Undrawn()}
	for result := explore.Passed; result != explore.Failed; {
		if r.Runs == x.Runs {
			return r, nil
		}
		var err error
		if result, err = s.Try(x.From + r.Runs); err != nil {
			return r, err
		}
		r.Runs++
		if result == explore.Aborted {
			r.Aborted++
		}
		progress(int64(r.Runs), int64(x.Runs))
	}
	story, err := s.Tell(x.From+r.Runs-1, func() error { progress(int64(r.Runs), 0); return nil })
	if err != nil {
		return r, err
	}
	r.Scene, r.Seeds, r.Failing, r.Cause = story.Scene, story.Seeds, story.Failing, story.Cause
	if story.Resembles != nil {
		r.Resembles = story.Resembles.ID
	}
	for _, c := range story.Cures {
		r.Cures = append(r.Cures, workerproto.Cure{Variant: c.Variant, Key: c.Setting.Key, Value: c.Setting.Value})
	}
	return r, nil
}
