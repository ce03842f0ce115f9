// Package stamp parses the dates, times and durations in all supported log formats. It avoids time.Parse, which would
// take as long as parsing all the rest of a line.
package stamp

import (
	"bytes"
	"math"
	"strconv"
	"strings"
	"time"
)

// Stamp is the parsed timestamp of a log line.
type Stamp struct {
	At int64 // At is in microseconds since 1970 UTC.
	// Zoned is true if the timestamp is unambiguous, because it has a time zone or is a Unix time.
	Zoned bool
	// Fine is true if the timestamp has microseconds, and not just milliseconds as in etcd 3.4. Two identical lines
	// with such a timestamp must be copies of one line.
	Fine bool
	// Whole is true if the timestamp has no fraction of a second.
	Whole bool
	// Yearless is true if the timestamp has no year. At is then a time in the year 0.
	Yearless bool
}

const (
	second = 1_000_000 // All times in this package are in microseconds.
	day    = 86_400 * second
	// lastSecond is the Unix time, in seconds, of the end of the year 9999.
	lastSecond = 253_402_300_799
)

// ISO parses a timestamp such as 2026-11-21T01:50:56.823733Z. The fraction and the zone (Z, +0530 or +05:30) are
// optional. It also accepts a space for the T, slashes for the hyphens, and a comma for the decimal point.
func ISO(b []byte) (Stamp, bool) {
	if len(b) < 19 || !isEither(b[10], 'T', ' ') {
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
	if len(b) > 0 && isEither(b[0], '.', ',') {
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

func isEither(c, one, other byte) bool { return c == one || c == other }

func inRange(n, lowest, highest int) bool { return lowest <= n && n <= highest }

// zone parses a time zone such as Z, +0530 or +05:30, and returns its offset east of UTC in microseconds.
func zone(b []byte) (int64, bool) {
	if len(b) == 1 && b[0] == 'Z' {
		return 0, true
	}
	if len(b) == 6 && b[3] == ':' {
		b = []byte{b[0], b[1], b[2], b[4], b[5]}
	}
	if len(b) != 5 || !isEither(b[0], '+', '-') {
		return 0, false
	}
	h, m := Digits(b[1:3]), Digits(b[3:5])
	if !inRange(h, 0, 23) || !inRange(m, 0, 59) {
		return 0, false
	}
	offset := int64(h*3600+m*60) * second
	if b[0] == '-' {
		offset = -offset
	}
	return offset, true
}

// Date parses a date such as 2019-01-21 or 2019/01/21 at the start of b, and returns the time at which that day began.
func Date(b []byte) (int64, bool) {
	if len(b) < 10 || !isEither(b[4], '-', '/') || b[7] != b[4] {
		return 0, false
	}
	return Midnight(Digits(b[:4]), Digits(b[5:7]), Digits(b[8:10]))
}

// Midnight returns the start of a day in microseconds since 1970, or false if the date is invalid. Dates without a year
// use the year 0, which is a leap year, so 29 February is valid for them.
func Midnight(y, m, d int) (int64, bool) {
	if y < 0 || !inRange(m, 1, 12) || !inRange(d, 1, monthDays(y, m)) {
		return 0, false
	}
	return daysSince1970(y, m, d) * day, true
}

func isLeapYear(y int) bool {
	if y%100 == 0 {
		return y%400 == 0
	}
	return y%4 == 0
}

func monthDays(y, m int) int {
	switch {
	case m == 2 && isLeapYear(y):
		return 29
	case m == 2:
		return 28
	case m == 4 || m == 6 || m == 9 || m == 11:
		return 30
	}
	return 31
}

// daysSince1970 returns the number of days from 1970-01-01 to a date. It treats March as the first month, so that the
// leap day comes at the end of a year.
func daysSince1970(y, m, d int) int64 {
	if m <= 2 {
		y, m = y-1, m+12
	}
	y += 400 // Add one calendar cycle of 146,097 days, so that y is not negative in the divisions below.
	days := 365*y + y/4 - y/100 + y/400 + (153*(m-3)+2)/5 + d - 1
	const march1st0 = 719_468 // This is the number of days from 0000-03-01 to 1970-01-01.
	return int64(days) - 146_097 - march1st0
}

// Clock parses a time of day such as 05:04:17, and returns the microseconds since midnight.
func Clock(b []byte) (int64, bool) {
	if len(b) < 8 || b[2] != ':' || b[5] != ':' {
		return 0, false
	}
	h, m, s := Digits(b[:2]), Digits(b[3:5]), Digits(b[6:8])
	if !inRange(h, 0, 23) || !inRange(m, 0, 59) || !inRange(s, 0, 59) {
		return 0, false
	}
	return int64(h*3600+m*60+s) * second, true
}

// Digits parses b as a decimal number. It returns -1 if b contains anything but digits.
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

// fraction parses the digits after the decimal point of a number of seconds. It returns their value in whole
// microseconds, and the number of digits.
func fraction(b []byte) (us int64, n int) {
	unit := int64(second / 10)
	for n < len(b) && b[n] >= '0' && b[n] <= '9' {
		us += int64(b[n]-'0') * unit
		unit /= 10
		n++
	}
	return us, n
}

// Unix parses a timestamp in seconds since 1970, such as 1677054129.11.
func Unix(b []byte) (Stamp, bool) {
	whole, part, hasPoint := bytes.Cut(b, []byte{'.'})
	seconds, err := strconv.ParseUint(string(whole), 10, 64)
	us, n := fraction(part)
	validSeconds := err == nil && seconds <= lastSecond
	validFraction := n == len(part) && hasPoint == (n > 0)
	return Stamp{At: int64(seconds)*second + us, Zoned: true}, validSeconds && validFraction
}

// Duration parses a duration as Go prints it (1h2m3.5s) or as C++ does (1.2e+06us), and returns microseconds. It
// returns -1 if the duration is invalid, negative or too large.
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

// Leading parses the timestamp at the start of a line, and returns the rest of the line. It accepts the formats of
// syslog, of Go's log package, and of journalctl -o short, short-precise, short-iso, short-full and short-unix.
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
	rest = line
	if len(line) == 0 || line[0] == ' ' {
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

// Loose is like ISO, but allows a "]" after the timestamp, and sets Whole if there is no fraction of a second.
func Loose(b []byte) (Stamp, bool) {
	s, ok := ISO(bytes.TrimSuffix(b, []byte{']'}))
	s.Whole = !bytes.ContainsAny(b, ".,")
	return s, ok
}

// Yearless builds a timestamp in the year 0 from a month, a day, and a time of day with an optional fraction.
func Yearless(month, dayOfMonth int, clock []byte) (Stamp, bool) {
	midnight, exists := Midnight(0, month, dayOfMonth)
	since, ok := Clock(clock)
	us, _ := fraction(clock[min(len(clock), len("10:00:00.")):])
	return Stamp{At: midnight + since + us, Yearless: true, Whole: len(clock) == len("10:00:00")}, exists && ok
}
