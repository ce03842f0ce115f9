package history

import (
	"strings"
	"time"
)

// parseTime reads RFC 3339 and what programs make of it: a blank for the T, a comma before the fraction, a zone as +0000, +00 or
// UTC. Without a zone it is UTC: all clients use one clock, so the verdict is the same.
func parseTime(s string) (t time.Time, err error) {
	const date = len("2006-01-02")
	if s = strings.ToUpper(strings.TrimSpace(s)); len(s) > date && s[date] == ' ' {
		s = s[:date] + "T" + s[date+1:]
	}
	s, _, _ = strings.Cut(s, " M=") // Go's monotonic reading
	for _, zone := range [...]string{"Z07:00", "Z0700", "Z07", "", " Z07:00", " Z0700", " Z0700 MST", " UTC"} {
		if t, err = time.Parse("2006-01-02T15:04:05"+zone, s); err == nil {
			break
		}
	}
	return t, err
}
