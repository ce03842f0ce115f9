package logfile

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"tabletop/replay/internal/numeric"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// halfYear tells a New Year from a clock that was set: stamps without a year that go back by more begin a new one.
const halfYear = 183 * 86400_000000

// stamps gives all stamps their year and zone, as far as the files tell, and puts the logs into an order that does not
// depend on how they were given.
func (r *reader) stamps() {
	for _, l := range r.logs {
		l.YearKnown, l.ZoneKnown = !l.Sink.Yearless, l.Sink.Zoned && !l.Sink.Local
		if !l.Sink.Zoned && r.ZoneKnown {
			l.zone, l.ZoneKnown = r.Zone, true
		}
	}
	makeMonotonic(r.logs)
	r.years()
	for _, l := range r.logs {
		l.Err = cmp.Or(l.Err, l.alsoHolds(r.Dialects), l.leapDayError())
		for i := range l.Statements {
			l.Statements[i].At = l.Stamp(l.Statements[i].At)
		}
		for i := range l.BackSteps {
			l.BackSteps[i].At = l.Stamp(l.BackSteps[i].At)
		}
	}
	firsts := map[*Log]int64{}
	for _, l := range r.logs {
		firsts[l], _ = l.Ends(l.Sink.All())
	}
	slices.SortStableFunc(r.logs, func(a, b *Log) int {
		return cmp.Or(cmp.Compare(firsts[a], firsts[b]), cmp.Compare(a.Path, b.Path))
	})
}

// years finds the years of stamps without one: as it was given, else from the file's preamble or name, else from the
// pieces of the same log before and behind, else from the other logs. A log that runs over New Year begins in that year and
// ends in the next.
func (r *reader) years() {
	var rest, rolled []*Log
	for _, set := range RotationSets(r.logs) {
		var pieces []*Log
		known := false
		for _, i := range set {
			if l := r.logs[i]; l.Sink.Yearless && l.Sink.Headers > 0 {
				l.roll()
				if r.Year == 0 {
					l.year, l.YearKnown = l.statedYear()
				}
				pieces = append(pieces, l)
				known = known || l.YearKnown
			}
		}
		if !known && len(pieces) > 0 {
			pieces[0].year, pieces[0].YearKnown = r.Year, r.Year > 0
		}
		spreadYears(pieces, known || r.Year > 0)
		for _, l := range pieces {
			if l.rolls || l.year > pieces[0].year {
				rolled = append(rolled, l)
			}
		}
		if !known {
			rest = append(rest, pieces...)
		}
	}
	if r.besides(rest) || len(rolled) == 0 {
		return
	}
	year := rolled[0].year + numeric.Bit(rolled[0].rolls)
	newYear := time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC).UnixMicro()
	for _, l := range rest { // a log of January beside one that runs from December on
		if !l.rolls && l.year+1 == year && newYear-yearOf(l.year, l.begins) > halfYear {
			l.year++
		}
	}
}

// besides gives logs of which nothing tells the year that in which they lie nearest to the others, false if there are none.
func (r *reader) besides(logs []*Log) bool {
	var latest int64
	known := false
	for _, l := range r.logs {
		if l.History != nil {
			if _, end, ok := l.History.Span(); ok {
				latest, known = max(latest, end), known || !l.History.Undated
			}
		}
		if l.YearKnown && l.Sink.Headers > 0 {
			_, end := l.Ends(l.Sink.All())
			latest, known = max(latest, end), true
		}
	}
	if latest == 0 {
		return false
	}
	for _, l := range logs {
		l.year, l.YearKnown = time.UnixMicro(latest).UTC().Year(), known
		switch ahead := yearOf(l.year, l.begins) - latest; {
		case ahead > halfYear:
			l.year--
		case ahead < -halfYear:
			l.year++
		}
	}
	return true
}

// spreadYears gives the pieces of a log, oldest first, the years of those that have one.
func spreadYears(pieces []*Log, known bool) {
	first := max(0, slices.IndexFunc(pieces, func(l *Log) bool { return l.YearKnown }))
	for i := first + 1; i < len(pieces); i++ {
		l, before := pieces[i], pieces[i-1]
		if l.YearKnown {
			continue
		}
		begin, _ := l.Sink.All().Ends()
		_, end := before.Sink.All().Ends()
		l.year, l.YearKnown = before.year+numeric.Bit(before.rolls)+numeric.Bit(end-begin > halfYear), known
	}
	for i := first - 1; i >= 0; i-- {
		l, next := pieces[i], pieces[i+1]
		begin, _ := next.Sink.All().Ends()
		_, end := l.Sink.All().Ends()
		l.year, l.YearKnown = next.year-numeric.Bit(l.rolls)-numeric.Bit(end-begin > halfYear), known
	}
}

// roll finds out whether a log runs over New Year: somewhere its stamps go back by most of a year. What is earlier than
// its first line is then of the next year. A log without years is taken to last for less than one.
func (l *Log) roll() {
	begin, end := l.Sink.All().Ends()
	l.begins = begin
	last := begin
	back := func(at int64) {
		l.rolls = l.rolls || last < FirstYears && last-at > halfYear
		last = at
	}
	for _, k := range l.Sink.Marks {
		back(k.At)
	}
	back(end)
}

// statedYear is the year in which a log begins by its preamble or its name, false when neither tells. The machine's clock
// is never asked, and the file's date says only when it was copied.
func (l *Log) statedYear() (int, bool) {
	_, created, ok := source.Stamp(l.Path)
	for i := range l.Statements {
		if l.Statements[i].Kind == text.FileDate {
			created, ok = l.Statements[i].At, true
			break
		}
	}
	if !ok {
		return 0, false
	}
	year := time.UnixMicro(created).UTC().Year()
	switch late := yearOf(year, l.begins) - created; { // created before midnight, written to behind it
	case late < -halfYear:
		year++
	case late > halfYear:
		year--
	}
	return year, true
}

// RotationSets returns which logs are pieces of one by their names, oldest first.
func RotationSets(logs []*Log) [][]int {
	entries := make([]source.Entry, len(logs))
	for i, l := range logs {
		entries[i].Path = l.Path
	}
	return source.Sets(entries)
}

// Stamp turns a stamp as a line gives it into microseconds since 1970 UTC. A date of which nothing tells the year is moved
// by unknownYears.
func (l *Log) Stamp(at int64) int64 {
	if l.Sink.Yearless && at < FirstYears {
		if at = yearOf(l.yearAt(at), at); at < FirstYears {
			at += unknownYears
		}
	}
	return at - l.zone
}

// unknownYears is 8000 years, after which the calendar repeats. The stages take the time 0 for none and for one before all others, so
// they get a date without a year in the year 8000, and not in the year 0 in which it is shown.
const unknownYears = 20 * 146_097 * 86400_000000

// Shown returns a time of the stages as reports and traces have it.
func Shown(at int64) int64 {
	const span = 60 * 366 * 86400_000000 // from a little before the year 0
	if back := at - unknownYears; FirstYears-span < back && back < FirstYears {
		return back
	}
	return at
}

// yearAt is the year to add to a stamp of the year 0.
func (l *Log) yearAt(at int64) int {
	const slack = 86400_000000 // a clock that was set back a little at the beginning
	return l.year + numeric.Bit(l.rolls && at < l.begins-slack)
}

// leapDayError is the error of a log with lines of 29 February in a year without one, which yearOf moves to the day behind it.
func (l *Log) leapDayError() error {
	moved := func(at int64) bool {
		return l.Sink.Yearless && at < FirstYears && time.UnixMicro(yearOf(l.yearAt(at), at)).UTC().Day() != time.UnixMicro(at).UTC().Day()
	}
	if l.Sink.Headers > 0 && (moved(l.Sink.All().First) || moved(l.Sink.All().Last)) ||
		slices.ContainsFunc(l.Statements, func(st text.Statement) bool { return moved(st.At) }) {
		return fmt.Errorf("has lines of 29 February, but %d is not a leap year: they are shown on 1 March", l.year)
	}
	return nil
}

// yearOf moves a stamp of the year 0, or of one soon after it, by some years.
func yearOf(year int, at int64) int64 {
	if year == 0 {
		return at
	}
	t := time.UnixMicro(at).UTC()
	return time.Date(year+t.Year(), t.Month(), t.Day(), t.Hour(), t.Minute(), t.Second(), t.Nanosecond(), time.UTC).UnixMicro()
}

// FirstYears ends the years in which stamps without a year lie: 0 and the few after it that a log can reach.
const FirstYears = -62135596800_000000 + 50*366*86400_000000

// Ends returns when the first and the last of some lines were written, with year and zone.
func (l *Log) Ends(a text.Activity) (first, last int64) {
	if first, last = l.Stamp(a.First), l.Stamp(a.Last); first > last { // over New Year: the earliest date is of the next year
		first, last = a.Ends()
		first, last = l.Stamp(first), l.Stamp(last)
	}
	return first, last
}

// Spans returns the times in which lines were written without a silence, with year and zone.
func (l *Log) Spans(a text.Activity) []text.Gap {
	first, last := l.Ends(a)
	all := a.Spans()
	for i, s := range all {
		from, to := l.Stamp(s.From), l.Stamp(s.To)
		all[i] = text.Gap{From: min(from, to), To: max(from, to)} // threads write a little out of order
	}
	return append(all, text.Gap{From: first, To: first}, text.Gap{From: last, To: last})
}
