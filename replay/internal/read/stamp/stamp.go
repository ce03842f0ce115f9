// Package stamp reads the dates, times and durations of all dialects. The time package's parser would take as long as all the rest of
// a line.
package stamp

import (
	"bytes"
	"math"
	"strconv"
	"strings"
	"time"
)

// Stamp is when a line was written.
type Stamp struct {
	At int64 // microseconds since 1970 UTC
	// Zoned says that the instant is certain: the stamp has a zone, or counts seconds since 1970.
	Zoned bool
	// Fine says that it has microseconds, so that equal lines of equal time are one line twice. etcd 3.4 has milliseconds.
	Fine bool
	// Whole says that it has seconds only.
	Whole bool
	// Yearless says that it has no year, and lies in the year 0.
	Yearless bool
}

const (
	second = 1_000_000 // in microseconds
	day    = 86_400 * second
	// lastSecond is the end of the year 9999.
	lastSecond = 253_402_300_799
)

// ISO reads 2026-11-21T01:50:56.823733Z; the fraction and the zone (Z, +0530, +05:30) may be missing. A blank may stand for
// the T, slashes for the hyphens and a comma for the point.
func ISO(b []byte) (Stamp, bool) {
	if len(b) < 19 || b[10] != 'T' && b[10] != ' ' {
		return Stamp{}, false
	}
	midnight, ok := Date(b)
	if !ok {
		return Stamp{}, false
	}
	clock, ok := Clock(b[11:])
	if !ok {
		return Stamp{}, false
	}
	s := Stamp{At: midnight + clock}
	b = b[19:]
	if len(b) > 0 && (b[0] == '.' || b[0] == ',') {
		us, n := fraction(b[1:])
		if n == 0 {
			return Stamp{}, false
		}
		s.At, s.Fine, b = s.At+us, n >= 6, b[1+n:]
	}
	if len(b) == 0 {
		return s, true
	}
	offset, ok := zone(b)
	s.At, s.Zoned = s.At-offset, true
	return s, ok
}

// zone reads Z, +0530 or +05:30 as microseconds east of UTC.
func zone(b []byte) (int64, bool) {
	if len(b) == 1 && b[0] == 'Z' {
		return 0, true
	}
	if len(b) == 6 && b[3] == ':' {
		b = []byte{b[0], b[1], b[2], b[4], b[5]}
	}
	if len(b) != 5 || b[0] != '+' && b[0] != '-' {
		return 0, false
	}
	h, m := Digits(b[1:3]), Digits(b[3:5])
	if h < 0 || h > 23 || m < 0 || m > 59 {
		return 0, false
	}
	offset := int64(h*3600+m*60) * second
	if b[0] == '-' {
		offset = -offset
	}
	return offset, true
}

// Date reads the 2019-01-21 or 2019/01/21 that some bytes begin with, and returns its midnight.
func Date(b []byte) (int64, bool) {
	if len(b) < 10 || b[4] != '-' && b[4] != '/' || b[7] != b[4] {
		return 0, false
	}
	return Midnight(Digits(b[:4]), Digits(b[5:7]), Digits(b[8:10]))
}

// Midnight returns when a day began, if it exists. The year 0 is a leap year, so that a February 29 without a year does.
func Midnight(y, m, d int) (int64, bool) {
	if y < 0 || m < 1 || m > 12 || d < 1 || d > monthDays(y, m) {
		return 0, false
	}
	return daysSince1970(y, m, d) * day, true
}

func monthDays(y, m int) int {
	switch {
	case m == 2 && y%4 == 0 && (y%100 != 0 || y%400 == 0):
		return 29
	case m == 2:
		return 28
	case m == 4 || m == 6 || m == 9 || m == 11:
		return 30
	}
	return 31
}

// daysSince1970 counts in years that begin with March, so that the leap day comes last.
func daysSince1970(y, m, d int) int64 {
	if m <= 2 {
		y, m = y-1, m+12
	}
	y += 400 // keeps the divisions below positive in the year 0
	days := 365*y + y/4 - y/100 + y/400 + (153*(m-3)+2)/5 + d - 1
	const march1st0 = 719_468 // days from 0000-03-01 to 1970-01-01
	return int64(days) - 146_097 - march1st0
}

// Clock reads 05:04:17 as microseconds of the day.
func Clock(b []byte) (int64, bool) {
	if len(b) < 8 || b[2] != ':' || b[5] != ':' {
		return 0, false
	}
	h, m, s := Digits(b[:2]), Digits(b[3:5]), Digits(b[6:8])
	if h < 0 || h > 23 || m < 0 || m > 59 || s < 0 || s > 59 {
		return 0, false
	}
	return int64(h*3600+m*60+s) * second, true
}

// Digits reads a number of digits only, or returns -1.
func Digits(b []byte) int {
	n := 0
	for _, c := range b {
		if c < '0' || c > '9' {
			return -1
		}
		n = n*10 + int(c-'0')
	}
	return n
}

// fraction reads the digits behind a point as microseconds and returns how many there are; behind the sixth they count for
// nothing.
func fraction(b []byte) (us int64, n int) {
	unit := int64(second / 10)
	for n < len(b) && b[n] >= '0' && b[n] <= '9' {
		us += int64(b[n]-'0') * unit
		unit /= 10
		n++
	}
	return us, n
}

// Unix reads seconds since 1970, as in 1677054129.11.
func Unix(b []byte) (Stamp, bool) {
	whole, part, pointed := bytes.Cut(b, []byte{'.'})
	seconds, err := strconv.ParseUint(string(whole), 10, 64)
	us, n := fraction(part)
	return Stamp{At: int64(seconds)*second + us, Zoned: true}, err == nil && seconds <= lastSecond && n == len(part) && pointed == (n > 0)
}

// Duration reads Go's form, 1h2m3.5s, or C++'s 1.2e+06us, as microseconds; -1 if it is none or too long to count.
func Duration(b []byte) int64 {
	written := string(b)
	if e := strings.Index(written, "e+"); e > 0 {
		number := strings.TrimRight(written, "ums")
		value, _ := strconv.ParseFloat(number, 64)
		written = strconv.FormatFloat(math.Min(value, 1e20), 'f', -1, 64) + written[len(number):]
	}
	d, err := time.ParseDuration(written)
	if err != nil || d < 0 {
		return -1
	}
	return d.Microseconds()
}

// Leading reads the time that a line begins with, in the forms of syslog and of journalctl's -o short, short-precise, short-iso,
// short-full and short-unix, or as Go's package log writes it.
func Leading(line []byte) (s Stamp, rest []byte, ok bool) {
	word := func() []byte {
		rest = bytes.TrimLeft(rest, " ")
		n := bytes.IndexByte(rest, ' ')
		if n < 0 {
			n = len(rest)
		}
		w := rest[:n]
		rest = rest[n:]
		return w
	}
	if rest = line; len(line) == 0 || line[0] == ' ' {
		return s, rest, false
	}
	first := word()
	if len(first) == 3 && strings.Contains("Mon Tue Wed Thu Fri Sat Sun", string(first)) {
		first = word()
	}
	const dateOnly, unix = len("2025-05-06"), len("1746525600.000000")
	switch month := strings.Index("Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec ", string(first)+" "); {
	case len(first) == 3 && month >= 0:
		day := word()
		s, ok = Yearless(month/4+1, Digits(day[:min(len(day), 3)]), word())
	case len(first) == unix && first[10] == '.':
		s, ok = Unix(first)
	case len(first) == dateOnly:
		s, ok = Loose(bytes.Join([][]byte{first, word()}, []byte{' '}))
	default:
		s, ok = Loose(first)
	}
	return s, rest, ok
}

// Loose is ISO for writers that may have whole seconds, or a bracket behind the time.
func Loose(b []byte) (Stamp, bool) {
	s, ok := ISO(bytes.TrimSuffix(b, []byte{']'}))
	s.Whole = !bytes.ContainsAny(b, ".,")
	return s, ok
}

// Yearless reads a time of day, with or without a fraction, on a day of the year 0.
func Yearless(month, dayOfMonth int, clock []byte) (Stamp, bool) {
	midnight, exists := Midnight(0, month, dayOfMonth)
	since, ok := Clock(clock)
	us, _ := fraction(clock[min(len(clock), len("10:00:00.")):])
	return Stamp{At: midnight + since + us, Yearless: true, Whole: len(clock) == len("10:00:00")}, exists && ok
}
