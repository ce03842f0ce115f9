package replayprint

import (
	"cmp"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/cmd/tabletop/internal/escape"
	"tabletop/replay/report"
)

// nodeDay counts the warnings of one node on one day.
type nodeDay struct {
	day, node string
	hours     [24]int
	sum       int
}

// writeHours prints a chart of when each node logged warnings, with one character per hour.
func writeHours(w io.Writer, r report.Report) {
	const most = 24
	days := map[[2]string]*nodeDay{}
	for _, h := range r.WarningsByHour {
		day, clock, _ := strings.Cut(h.Hour, "T")
		if hour, err := strconv.Atoi(clock[:min(len(clock), 2)]); err == nil && hour >= 0 && hour < 24 {
			key := [2]string{day, h.Node}
			if days[key] == nil {
				days[key] = &nodeDay{day: strings.TrimPrefix(day, "0000-"), node: nameOf(r, h.Node)}
			}
			days[key].hours[hour] = h.Count
			days[key].sum += h.Count
		}
	}
	if len(days) == 0 {
		return
	}
	byDay := func(a, b *nodeDay) int { return cmp.Or(cmp.Compare(a.day, b.day), cmp.Compare(a.node, b.node)) }
	all := sorting.SortedFunc(maps.Values(days), func(a, b *nodeDay) int { return cmp.Or(b.sum-a.sum, byDay(a, b)) })
	escape.Fprintf(w, "\nWarnings and errors by node and hour (UTC): 1 stands for 1 to 9, 2 for 10 to 99, and so on\n")
	escape.Fprintf(w, "  %10s  0     6     12    18\n", "")
	for _, d := range sorting.SortedFunc(slices.Values(all[:min(len(all), most)]), byDay) {
		marks := []byte(strings.Repeat(".", len(d.hours)))
		for hour, n := range d.hours {
			if n > 0 {
				marks[hour] = '0' + byte(min(9, len(strconv.Itoa(n))))
			}
		}
		escape.Fprintf(w, "  %10s  %s  %s: %d\n", d.day, string(marks), d.node, d.sum)
	}
	if len(all) > most {
		escape.Fprintf(w, "  and %d more rows with fewer warnings, which --json has\n", len(all)-most)
	}
}
