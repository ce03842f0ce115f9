package calls

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/calls/callfile"
)

// Test says how the test that made the calls ended. It is the field "test" of a file's header.
type Test = callfile.Test

// TestVersion is the version of Test that this package can read.
const TestVersion = callfile.TestVersion

// The results of a test.
const (
	TestPassed      = callfile.Passed
	TestFailed      = callfile.Failed
	TestHung        = callfile.Hung
	TestInterrupted = callfile.Interrupted
)

// complaint classifies the failure message of the Raft lab's tester.
type complaint uint8

const (
	unknownComplaint complaint = iota
	noAgreement
	appliedOutOfOrder
	appliedWrongly
	wrongIndex
	tooManyCalls
	panicked
)

var (
	missedCommand = regexp.MustCompile(`one\((.*)\) failed to reach agreement`)
	complaints    = []struct {
		words string
		is    complaint
	}{
		{"panic: ", panicked},
		{"fatal error: ", panicked},
		{"failed to reach agreement", noAgreement},
		{"apply out of order", appliedOutOfOrder},
		{"apply error", appliedWrongly},
		{"committed values do not match", appliedWrongly},
		{" missing in ", wrongIndex},
		{"wrong value", wrongIndex},
		{"got index", wrongIndex},
		{"too many", tooManyCalls},
	}
)

// complaintOf classifies why a test failed. If the servers did not agree on a command, it also returns that command.
func complaintOf(t *Test) (_ complaint, command string) {
	if !t.Is(TestFailed) {
		return unknownComplaint, ""
	}
	if match := missedCommand.FindStringSubmatch(t.Message); match != nil {
		return noAgreement, match[1]
	}
	for _, c := range complaints {
		if strings.Contains(t.Message, c.words) {
			return c.is, ""
		}
	}
	return unknownComplaint, ""
}

// Failure says how the test failed, in the tester's words. It is empty if the test did not fail, or if the file has no
// test result.
func (r *Result) Failure() string {
	name := "The test"
	if r.Test != nil && r.Test.Name != "" {
		name = clipped(r.Test.Name)
	}
	switch {
	case r.Test.Is(TestHung):
		return name + " did not end in time."
	case !r.Test.Is(TestFailed):
		return ""
	case r.Test.Message == "":
		return name + " failed."
	}
	return fmt.Sprintf("%s failed: “%s”", name, clipped(r.Test.Message))
}

// clipped shortens a text from the tester so that it fits a caption. The text may contain a command of several
// kilobytes.
func clipped(text string) string {
	const half = 70
	runes := []rune(trace.Visible(text))
	if len(runes) <= 2*half {
		return string(runes)
	}
	return string(runes[:half]) + "…" + string(runes[len(runes)-half:])
}

// rates returns remarks on how often calls were made. It does so only if the tester complained of too many calls, or if
// heartbeats are more frequent than the tester allows.
func (w explainer) rates(heartbeat int64) (remarks []string) {
	const fastest = 30_000 // The lab allows 60 calls to two followers in an idle second.
	about, _ := complaintOf(w.Test)
	if heartbeat > 0 && (about == tooManyCalls || heartbeat < fastest && !w.Test.Is(TestPassed)) {
		remarks = append(remarks,
			fmt.Sprintf("An idle leader sends each follower a heartbeat every %s, which is %d a second.",
				duration(heartbeat), (1_000_000+heartbeat/2)/heartbeat))
	}
	if about != tooManyCalls || len(w.Calls) == 0 {
		return remarks
	}
	votes, sent, distinct := 0, 0, map[callfile.EntryID]bool{}
	for _, c := range w.Calls {
		if !c.Kind.FromLeader() {
			votes++
		}
		for _, e := range c.Entries {
			sent++
			distinct[e.EntryID] = true
		}
	}
	counts := fmt.Sprintf("Of %s in %s, %d asked for votes.", trace.Counted(len(w.Calls), "call"),
		duration(w.Calls[len(w.Calls)-1].Sent-w.Calls[0].Sent), votes)
	if sent > 0 {
		counts += fmt.Sprintf(" The others carried entries %d times, where %d would do.",
			sent, len(distinct)*(len(w.Nodes)-1))
	}
	return append(remarks, counts)
}

// whyTermChanged describes the first campaign against a leader, if the tester has warned that the term changed.
func (w explainer) whyTermChanged() []string {
	warnsOfTerm := func(text string) bool { return strings.Contains(text, "term changed") }
	if w.Test == nil || !slices.ContainsFunc(w.Test.Warnings, warnsOfTerm) {
		return nil
	}
	heard := make([]*callfile.Call, len(w.Nodes))
	for _, c := range w.Calls {
		if c.Kind.FromLeader() && c.Handled != callfile.Never {
			heard[c.To] = c
		}
		if last := heard[c.From]; c.Kind == callfile.Vote && last != nil && last.Handled <= c.Sent && c.Term > last.Term {
			return []string{fmt.Sprintf("The term changed because %s asked for votes in line %d, "+
				"%s after it last heard from the leader %s. "+
				"Heartbeats must come several times within the shortest election timeout.",
				w.Nodes[c.From], c.Line, duration(c.Sent-last.Handled), w.Nodes[last.From])}
		}
	}
	return nil
}
