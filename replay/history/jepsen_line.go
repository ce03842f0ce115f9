package history

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"tabletop/replay/internal/read/edn"
)

// jepsenEvent is an invocation, how one ended, or text that may have been either. The fields are undecoded EDN.
type jepsenEvent struct {
	place
	process, outcome, function, key, value, failure string
	at                                              int64 // microseconds since 1970 if dated, else since the test began; -1 for none
	dated                                           bool
	// what and want are set for text that cannot be read, as in a LineError.
	what, want string
	// maybeMessage says that in a log this would be part of a message, such as the checker's result, and no operation.
	maybeMessage bool
}

const (
	wantOperation = "an operation with :process, :type, :f and :value, as a map or in columns on one line"
	wantProcess   = "a :process, which pairs an :invoke with its end"
)

var jepsenOutcomes = []string{":invoke", ":ok", ":fail", ":info"}

var (
	// As jepsen.log and history.txt have it: INFO  jepsen.util - 3	:ok	:cas	[3 0]
	jepsenColumns = regexp.MustCompile(`(?:^|\s|jepsen\.(?:util|print)[:-]+)(\d+|:[\w-]+)\s+(:(?:invoke|ok|fail|info))\s+(:[^\s,]+)`)
	jepsenDate    = regexp.MustCompile(`\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(?:[.,]\d+)?`)
)

// mapEvent reads {:process 0, :type :ok, :f :write, :value 1, :time 2000000}.
func mapEvent(m map[string][]byte) (jepsenEvent, bool) {
	e := jepsenEvent{process: string(m[":process"]), outcome: string(m[":type"]), key: string(m[":key"]), value: string(m[":value"]), at: -1}
	e.function = cmp.Or(string(m[":f"]), ":txn") // Elle's histories of transactions may leave it out
	if failure := string(m[":error"]); failure != "nil" {
		e.failure = oneLine(failure)
	}
	if ns, err := strconv.ParseUint(string(m[":time"]), 10, 63); err == nil {
		e.at = int64(ns / 1000)
	}
	return e, slices.Contains(jepsenOutcomes, e.outcome)
}

// columnEvent reads a line in which jepsenColumns has found the given submatches.
func columnEvent(line []byte, found []int) (jepsenEvent, bool) {
	column := func(i int) string { return string(line[found[2*i]:found[2*i+1]]) }
	e := jepsenEvent{process: column(1), outcome: column(2), function: column(3), at: -1}
	value, rest, err := edn.Cut(line[found[1]:])
	e.value, e.failure = string(value), oneLine(string(bytes.Trim(rest, edn.Spaces)))
	needsValue := (e.outcome == ":invoke" || e.outcome == ":ok") && e.ofClient()
	if e.failure == "" && !needsValue && strings.HasPrefix(e.value, ":") {
		e.failure = e.value // early versions put the error in its place
	}
	if t, err := parseTime(string(jepsenDate.Find(line[:found[0]])) + "Z"); err == nil && t.After(time.Unix(0, 0)) {
		e.at, e.dated = t.UnixMicro(), true
	}
	// Only a tab begins the column of the error. Other text may be the rest of a value that was printed without quotes.
	whole := err == nil && (e.failure == "" || bytes.HasPrefix(bytes.TrimLeft(rest, " "), []byte("\t")))
	return e, (whole || !needsValue) && !jepsenColumns.Match(rest) // a second operation: a line end was lost
}

// ofClient tells clients from the nemesis and its like. Histories that are written by hand give clients keywords too.
func (e jepsenEvent) ofClient() bool {
	return !strings.HasPrefix(e.process, ":") || e.process != ":nemesis" && e.ofRegister()
}

func (e jepsenEvent) ofRegister() bool {
	return e.function == ":read" || e.function == ":write" || e.function == ":cas"
}

func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }
