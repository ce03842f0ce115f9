package etcd_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
)

// rules returns all the explanations that a run records, one on each line.
func rules(t *testing.T, settings, script string) string {
	var all []string
	recorded := run(t, settings, script).Trace
	for i := range recorded.Events {
		if rule := recorded.Reason(trace.EventID(i)).Rule; rule != "" {
			all = append(all, rule)
		}
	}
	return strings.Join(all, "\n")
}

func TestASilenceShorterThanTheTimeoutIsExplainedByTicks(t *testing.T) {
	short := regexp.MustCompile(`no leader for \d+ ms.*`).FindAllString(rules(t, "", "lead A\nwait 1s\ncrash A\nwait 3s"), -1)
	assert.NotEmpty(t, short)
	for _, rule := range short {
		assert.Contains(t, rule, "at least 1 s, but it is counted in ticks of 100 ms")
	}
}

func TestASilenceByAWrongClockSaysSo(t *testing.T) {
	explanations := rules(t, "", "lead A\nwait 1s\nclock-rate B 1000\ncrash A\nwait 3s")
	assert.Regexp(t, `B has heard from no leader for [\d.]+ m?s by its own clock;`, explanations)
	assert.NotRegexp(t, `C [^\n]*by its own clock`, explanations)
}

func TestAWriteThatNoDiskHasIsNotCalledStored(t *testing.T) {
	const script = "lead A\nwait 2s\nput x 1\nwait 100ms"
	assert.Contains(t, rules(t, "", script), "A majority has stored the write")
	explanations := rules(t, "sync=after-ack", script)
	assert.NotContains(t, explanations, "has stored the write")
	assert.Contains(t, explanations, "without waiting for its disks")
}
