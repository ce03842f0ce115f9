package history

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// jepsenEvent is a line of Jepsen's: an invocation, or how one ended. The fields are as EDN has them.
type jepsenEvent struct {
	process, outcome, function, value, failure string
	at                                         int64 // microseconds since 1970 if dated, else since the test began; -1 for none
	dated                                      bool
}

var (
	// As jepsen.log and history.txt have it: INFO  jepsen.util - 3	:ok	:cas	[3 0]
	jepsenColumns = regexp.MustCompile(`(?:^|jepsen\.(?:util|print)[\s:-]+)(\d+|:nemesis)\s+(:(?:invoke|ok|fail|info))\s+(:[\w-]+)\s*(.*)`)
	jepsenDate    = regexp.MustCompile(`\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(?:[.,]\d+)?`)
)

// ScoreJepsen returns how many lines of a sample are operations of a Jepsen test.
func ScoreJepsen(sample []byte) int {
	n := 0
	for line := range bytes.Lines(sample) {
		if bytes.Contains(line, []byte(":invoke")) || bytes.Contains(line, []byte(":ok")) {
			if _, ok := jepsenLine(string(trim(line))); ok {
				n++
			}
		}
	}
	return n
}

// jepsenLine reads {:process 0, :type :ok, :f :write, :value 1, :time 2000000}, or the same in columns.
func jepsenLine(line string) (jepsenEvent, bool) {
	if m, ok := ednMap(line); ok && m[":process"] != "" && m[":type"] != "" && m[":f"] != "" {
		e := jepsenEvent{process: m[":process"], outcome: m[":type"], function: m[":f"], value: m[":value"], failure: m[":error"], at: -1}
		if ns, err := strconv.ParseUint(m[":time"], 10, 63); err == nil {
			e.at = int64(ns / 1000)
		}
		return e, true
	}
	m := jepsenColumns.FindStringSubmatch(line)
	if m == nil {
		return jepsenEvent{}, false
	}
	e := jepsenEvent{process: m[1], outcome: m[2], function: m[3], at: -1}
	rest, whole := elements(m[4])
	if len(rest) > 0 {
		e.value, e.failure = rest[0], strings.Join(rest[1:], " ")
	}
	if e.failure == "" && (e.outcome == ":info" || e.outcome == ":fail") && strings.HasPrefix(e.value, ":") {
		e.failure = e.value // early versions put the error in its place
	}
	if t, err := parseTime(jepsenDate.FindString(line[:len(line)-len(m[0])]) + "Z"); err == nil && t.After(time.Unix(0, 0)) {
		e.at, e.dated = t.UnixMicro(), true
	}
	return e, len(rest) > 0 && whole || e.outcome == ":info" || e.outcome == ":fail"
}
