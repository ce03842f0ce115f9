package course

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/scenes"
)

// ParseStops reads a list of stops' numbers, such as "2-5,8".
func ParseStops(text string) (stops []int, err error) {
	const bits = 10 // No lesson has more than 1023 stops.
	for item := range strings.SplitSeq(text, ",") {
		first, last, isRange := strings.Cut(item, "-")
		if !isRange {
			last = first
		}
		from, errFrom := strconv.ParseUint(first, 10, bits)
		to, errTo := strconv.ParseUint(last, 10, bits)
		goesBack := from > to || len(stops) > 0 && int(from) <= stops[len(stops)-1]
		if cmp.Or(errFrom, errTo) != nil || goesBack {
			return nil, fmt.Errorf("stops=%.40s: want rising numbers or ranges, such as 2-5,8", text)
		}
		for n := from; n <= to; n++ {
			stops = append(stops, int(n))
		}
	}
	return stops, nil
}

// stopList has the stops that the lines of one part can name. Its zero value stands for stops that are unknown, because
// the part has a mistake or its logs were not read. It then accepts every number.
type stopList struct {
	of      string // how a message names the lesson or the incident
	stops   []scenes.ListedStop
	skipped []int // the lines of the stops that are shown only if the part chooses them
}

func stopsOfIncident(count int) stopList {
	l := stopList{of: "this incident"}
	for number := 1; number <= count; number++ {
		l.stops = append(l.stops, scenes.ListedStop{Line: number, Number: number})
	}
	return l
}

func (l stopList) isKnown() bool { return l.of != "" }

func (l stopList) isEmpty() bool { return l.isKnown() && len(l.stops) == 0 }

// find returns the stop that has a number or a name.
func (l stopList) find(word string) (scenes.ListedStop, error) {
	number, err := strconv.Atoi(word)
	isNumber := err == nil && number >= 0 && word == strconv.Itoa(number)
	if isNumber && (number == 0 || !l.isKnown()) {
		return scenes.ListedStop{Line: number, Number: number, Asks: !l.isKnown()}, nil
	}
	last := 0
	for _, stop := range l.stops {
		if isNumber && stop.Number == number || stop.Name != "" && strings.EqualFold(stop.Name, word) {
			return stop, nil
		}
		last = max(last, stop.Number)
	}
	if !isNumber {
		return scenes.ListedStop{}, fmt.Errorf("there is no stop %.40q: want a number", word)
	}
	return scenes.ListedStop{}, fmt.Errorf("there is no stop %d: the last of %s is %d", number, l.of, last)
}

// choose returns the lines of the stops in a list such as "4-6,inbox,7", in ascending order.
func (l stopList) choose(text string) (lines []int, err error) {
	if l.isEmpty() {
		return nil, fmt.Errorf("%s has no stops to choose from", l.of)
	}
	var ranges []string
	for item := range strings.SplitSeq(text, ",") {
		if stop, err := l.find(item); err == nil && strings.EqualFold(stop.Name, item) {
			lines = append(lines, stop.Line)
		} else {
			ranges = append(ranges, item)
		}
	}
	var numbers []int
	if ranges != nil {
		if numbers, err = ParseStops(strings.Join(ranges, ",")); err != nil {
			return nil, err
		}
	}
	for _, number := range slices.Backward(numbers) { // A message should name the end of a range, which the author typed.
		stop, err := l.find(strconv.Itoa(number))
		if err != nil {
			return nil, err
		}
		lines = append(lines, stop.Line)
	}
	sorting.Sort(lines)
	return slices.Compact(lines), nil
}

// asking says which stops have a question or a decision.
func (l stopList) asking() string {
	var numbers []string
	for _, stop := range l.stops {
		if stop.Asks && stop.Number > 0 {
			numbers = append(numbers, strconv.Itoa(stop.Number))
		}
	}
	if numbers == nil {
		return "none has"
	}
	return "want " + strings.Join(numbers, " or ")
}

// StopsOfWay returns the positions of the stops in another variant's run that correspond to the lines that a talk has
// chosen.
func StopsOfWay(run *scenes.Run, chosen []int) (positions []int) {
	var usual []int
	for _, stop := range run.Scene.ListStops() {
		usual = append(usual, stop.Line)
	}
	isShared := func(stop scenes.Stop) bool { return slices.Contains(usual, stop.Line) }
	if slices.Contains(chosen, 0) {
		positions = append(positions, 0)
	}
	before := 0 // the line of the last stop that both variants have
	for i, stop := range run.Stops {
		if isShared(stop) {
			if slices.Contains(chosen, stop.Line) {
				positions = append(positions, i+1)
			}
			if !stop.Skipped || slices.Contains(chosen, stop.Line) {
				before = stop.Line
			}
			continue
		}
		after := math.MaxInt
		if next := slices.IndexFunc(run.Stops[i:], isShared); next >= 0 {
			after = run.Stops[i+next].Line
		}
		// The default variant lacks this stop, so the talk cannot have selected it. Show it if the selected stops cover
		// the place where the two variants differ.
		goesThrough := slices.ContainsFunc(chosen, func(line int) bool { return before < line && line < after }) ||
			slices.Contains(chosen, before) && slices.Max(chosen) > before
		if goesThrough && !stop.Skipped {
			positions = append(positions, i+1)
		}
	}
	return positions
}
