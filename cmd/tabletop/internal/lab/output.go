package lab

import (
	"regexp"
	"slices"
	"strings"
)

// This file finds the tester's messages in a test's output, among whatever the student's code prints.

var (
	// Depending on the lab's edition, a test fails through the tester's own Fatalf, through testing's, or through
	// log.Fatal.
	ownFatal     = regexp.MustCompile(`(?m)^Fatal: (.+)$`)
	testingFatal = regexp.MustCompile(`(?m)^--- FAIL: .*\n((?:[ \t]+.*\n?)*)`)
	testingLine  = regexp.MustCompile(`(?m)^\s+\w+\.go:\d+: (.+)$`)
	applyError   = regexp.MustCompile(`(?m)^(?:[\d/]+ [\d:.]+ )?` +
		`((?:apply error|snapshot Decode\(\) error|nil snapshot|server \d+ snapshot).*)$`)
	crash   = regexp.MustCompile(`(?m)^((?:panic|fatal error): .+)$`)
	warning = regexp.MustCompile(`(?m)^warning: (.+?)(?:\s+\.\.\. Passed.*|PASS)?$`)
)

const timedOut = "panic: test timed out after"

// Hung reports whether the test was ended because it took too long.
func (r Run) Hung() bool { return r.Failed && strings.Contains(r.Output, timedOut) }

// Message returns the tester's message about why the test failed, or "" if none is found.
func (r Run) Message() string {
	if !r.Failed || r.Hung() {
		return ""
	}
	if match := ownFatal.FindStringSubmatch(r.Output); match != nil {
		return match[1]
	}
	if block := testingFatal.FindStringSubmatch(r.Output); block != nil {
		if lines := testingLine.FindAllStringSubmatch(block[1], -1); lines != nil {
			return lines[len(lines)-1][1] // The earlier lines come from t.Log.
		}
	}
	for _, pattern := range []*regexp.Regexp{crash, applyError} {
		if match := pattern.FindStringSubmatch(r.Output); match != nil {
			return match[1]
		}
	}
	return ""
}

// Warnings returns the tester's first few distinct warnings. A warning does not fail the test.
func (r Run) Warnings() (all []string) {
	const most = 3
	for _, match := range warning.FindAllStringSubmatch(r.Output, -1) {
		if len(all) < most && !slices.Contains(all, match[1]) {
			all = append(all, match[1])
		}
	}
	return all
}

// LastLines returns up to 20 lines of the test's output: from the start of a panic if there was one, or else the last
// lines.
func (r Run) LastLines() []string {
	const most = 20
	lines := strings.Split(strings.TrimSpace(r.Output), "\n")
	if i := slices.IndexFunc(lines, crash.MatchString); i >= 0 {
		return lines[i:min(len(lines), i+most)]
	}
	return lines[max(0, len(lines)-most):]
}
