package engine

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"tabletop/engine/trace"
)

// Position is an exact place in a run: a time, and how many steps the simulator has taken at that time. Unlike an event
// number, a position stays meaningful when the run is repeated with other settings.
type Position struct {
	At    trace.Time
	Steps int
}

// String returns the position as scenes and links write it: 1.5s, or 1.5s+2.
func (p Position) String() string {
	text := strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%d.%06d", p.At/1e6, p.At%1e6), "0"), ".") + "s"
	if p.Steps > 0 {
		text += "+" + strconv.Itoa(p.Steps)
	}
	return text
}

// ParsePosition reads what String writes.
func ParsePosition(text string) (Position, error) {
	at, count, counted := strings.Cut(text, "+")
	d, err := time.ParseDuration(at)
	steps := 0
	if err == nil && counted {
		steps, err = strconv.Atoi(count)
	}
	if err != nil || d < 0 || d%time.Microsecond != 0 || steps < 0 {
		return Position{},
			fmt.Errorf("%q is not a time in the run: want one such as 1.5s or 1.5s+2, in whole microseconds", text)
	}
	return Position{At: trace.Time(d.Microseconds()), Steps: steps}, nil
}

// Position returns the position that the run has reached.
func (c *Cluster) Position() Position { return Position{At: c.Now(), Steps: c.kernel.Steps()} }

// StepTowards takes the simulator's next step if that step comes before p. Otherwise it advances the clock to p and
// returns false.
func (c *Cluster) StepTowards(p Position) bool {
	if next, ok := c.Next(); ok && next < p.At {
		return c.Step()
	}
	c.Advance(p.At)
	next, ok := c.Next()
	return ok && next == p.At && c.kernel.Steps() < p.Steps && c.Step()
}
