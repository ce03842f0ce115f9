// Package stopcount counts the stops of a lesson for its readers. They see the stops that Step leads through, numbered
// from 1 without gaps. Links and flags use the scene file's numbers instead, which never change.
//
// The page counts in the same way, in lib/stops.js.
package stopcount

import (
	"slices"
	"strconv"
)

// NoSuchNumber says that a number in a link or a flag is past the last stop.
func NoSuchNumber(number string, last int) string {
	return "there is no stop " + number + " for links and --at; valid: 0 to " + strconv.Itoa(last) +
		`. The page can count differently, and "tabletop scenes ID" lists both`
}

// Label returns the number that a reader sees for the stop at a position. Path has the positions of the stops that Step
// leads through. Any other stop is named after the one before it, so a stop that is skipped after the third reads "3+".
func Label(path []int, position int) string {
	passed, isOnPath := slices.BinarySearch(path, position)
	switch {
	case isOnPath:
		return strconv.Itoa(passed + 1)
	case position == 0:
		return "0"
	}
	return strconv.Itoa(passed) + "+"
}
