package scenes

import (
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
)

// Axis is one dimension of a sweep: the key of a setting that the scene offers, or "variant", with the values to try.
type Axis struct {
	Key    string   `json:"key"`
	Values []string `json:"values"`
}

// maxCells limits the size of a sweep, because each cell takes a whole hunt.
const maxCells = 400

// Cells returns the options for each combination of the axes' values. The last axis varies fastest.
func (s *Scene) Cells(base Options, axes []Axis) ([]Options, error) {
	cells := []Options{base}
	for i, a := range axes {
		setsAxis := func(set trace.Setting) bool { return set.Key == a.Key }
		fixed := a.Key == "variant" && base.Variant != "" || slices.ContainsFunc(base.Settings, setsAxis)
		switch {
		case fixed || slices.ContainsFunc(axes[:i], func(other Axis) bool { return other.Key == a.Key }):
			return nil, usage("%s is given twice: it can be either fixed or swept, once", a.Key)
		case len(a.Values) == 0 || len(slices.Compact(sorting.Sorted(slices.Values(a.Values)))) < len(a.Values):
			return nil, usage("sweep of %s: %q: want values that differ, with commas between them",
				a.Key, strings.Join(a.Values, ","))
		case len(cells)*len(a.Values) > maxCells:
			return nil, usage("the sweep has more than %d cells", maxCells)
		}
		var more []Options
		for _, cell := range cells {
			for _, value := range a.Values {
				more = append(more, cell.with(a.Key, value))
			}
		}
		cells = more
	}
	for _, cell := range cells {
		if _, _, err := s.runner(cell, true); err != nil {
			return nil, err
		}
	}
	return cells, nil
}

func (o Options) with(key, value string) Options {
	if key == "variant" {
		o.Variant = value
	} else {
		o.Settings = append(slices.Clip(o.Settings), trace.Setting{Key: key, Value: value})
	}
	return o
}
