package lab

import (
	"regexp"
	"slices"
	"strings"
)

// What the tester says, among whatever the student's code prints.

var (
	// The editions fail by their own Fatalf, by testing's, or by log.Fatal.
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

// Message returns why the test failed, in the tester's words. It is empty if those are not found.
func (r Run) Message() string {
	if !r.Failed || r.Hung() {
		return ""
	}
	if match := ownFatal.FindStringSubmatch(r.Output); match != nil {
		return match[1]
	}
	if block := testingFatal.FindStringSubmatch(r.Output); block != nil {
		if lines := testingLine.FindAllStringSubmatch(block[1], -1); lines != nil {
			return lines[len(lines)-1][1] // those before it were only logged
		}
	}
	for _, pattern := range []*regexp.Regexp{crash, applyError} {
		if match := pattern.FindStringSubmatch(r.Output); match != nil {
			return match[1]
		}
	}
	return ""
}

// Warnings returns the first few of the tester's, each once. A test passes in spite of them.
func (r Run) Warnings() (all []string) {
	const most = 3
	for _, match := range warning.FindAllStringSubmatch(r.Output, -1) {
		if len(all) < most && !slices.Contains(all, match[1]) {
			all = append(all, match[1])
		}
	}
	return all
}

// LastLines returns what the test printed from its panic on, else at its end.
func (r Run) LastLines() []string {
	const most = 20
	lines := strings.Split(strings.TrimSpace(r.Output), "\n")
	if i := slices.IndexFunc(lines, crash.MatchString); i >= 0 {
		return lines[i:min(len(lines), i+most)]
	}
	return lines[max(0, len(lines)-most):]
}
