package scenes

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// A stop has one number, which the page shows and which links, flags and course files use. The stops that Step leads
// through are numbered from 1, and the opening is 0. A skipped stop has no number, so the methods of Run identify a stop
// by its position in Stops, counted from 1.

// Path returns the positions of the stops that have a number. If all stops are skipped, the last one gets a number.
func (r *Run) Path() []int {
	path := []int{}
	for i := range r.Stops {
		if !r.Stops[i].Skipped || len(path) == 0 && i == len(r.Stops)-1 {
			path = append(path, i+1)
		}
	}
	return path
}

// PathEnd returns the position of the last stop that has a number, or 0 if the run has no stops.
func (r *Run) PathEnd() int { return slices.Max(append(r.Path(), 0)) }

// Number returns the number of the stop at a position. It is 0 for a skipped stop.
func (r *Run) Number(position int) int { return 1 + slices.Index(r.Path(), position) }

// Reached returns the number of the stop at a position. For a skipped stop, it returns that of the numbered stop before it.
func (r *Run) Reached(position int) int {
	passed, _ := slices.BinarySearch(r.Path(), position+1)
	return passed
}

// Position takes the number that the page shows for a stop, and returns the stop's position in Stops, counted from 1.
func (r *Run) Position(number int) (int, error) {
	path := append([]int{0}, r.Path()...)
	if number < 0 || number >= len(path) {
		return 0, usage("there is no stop %d; valid: 0 to %d", number, len(path)-1)
	}
	return path[number], nil
}

// FindStop returns the position of the stop with a name.
func (r *Run) FindStop(name string) (int, error) {
	var names []string
	for i, s := range r.Stops {
		if s.Name != "" && s.Name == name {
			return i + 1, nil
		}
		if s.Name != "" {
			names = append(names, s.Name)
		}
	}
	if len(names) == 0 {
		return 0, usage("there is no stop %q: no stop of this run has a name", name)
	}
	return 0, usage("there is no stop %q: want a number, or a name: %s", name, strings.Join(names, ", "))
}

// StopLink returns how a link names the stop at a position: by its number, or else by its name, or else by its event.
func (r *Run) StopLink(position int) string {
	switch number := r.Number(position); {
	case number > 0 || position == 0:
		return strconv.Itoa(number)
	case r.Stops[position-1].Name != "":
		return r.Stops[position-1].Name
	}
	return fmt.Sprint("e", r.StopEvents()[position-1]+1)
}
