package calls

import (
	"fmt"
	"regexp"
	"strings"

	"tabletop/engine/calls/internal/callfile"
	"tabletop/engine/calls/internal/progress"
	"tabletop/engine/trace"
)

// Test is how the test ended during which the calls were made. It is the field "test" of a file's header.
type Test = callfile.Test

// TestVersion is the version of a Test that is read.
const TestVersion = callfile.TestVersion

// The results of a test.
const (
	TestPassed      = callfile.Passed
	TestFailed      = callfile.Failed
	TestHung        = callfile.Hung
	TestInterrupted = callfile.Interrupted
)

// complaint is what the lab's tester objects to.
type complaint uint8

const (
	unknownComplaint complaint = iota
	noAgreement
	appliedOutOfOrder
	appliedWrongly
	wrongIndex
	tooManyCalls
)

var (
	missedCommand = regexp.MustCompile(`one\((.*)\) failed to reach agreement`)
	complaints    = []struct {
		words string
		is    complaint
	}{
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

// complaintOf returns why a test failed, and the command on which no agreement was reached, if that is why.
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

// Failure says how the test failed, in the tester's words. It is empty if the test did not, or the file does not say.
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

// clipped cuts a tester's words to what a caption has room for. They may hold a command of kilobytes.
func clipped(text string) string {
	const half = 70
	runes := []rune(trace.Visible(text))
	if len(runes) <= 2*half {
		return string(runes)
	}
	return string(runes[:half]) + "…" + string(runes[len(runes)-half:])
}

// Advice on what calls do not show.
const (
	applyInOrder = "Send on applyCh from one goroutine, each entry once and in order."
	checkIndex   = "Check the index that Start returns: it must be taken under the same lock under which the entry is appended."
	applyAll     = "Followers set commitIndex from LeaderCommit, and every server sends all entries up to it on applyCh, " +
		"from one goroutine and with their indexes."
)

// conclusion says where to look if the calls show neither a broken rule nor a stall.
func (w teller) conclusion(agreed *progress.Agreement) (proven, advice string) {
	about, command := complaintOf(w.Test)
	switch {
	case w.Test.Is(TestPassed, TestInterrupted), about == tooManyCalls:
		return "", ""
	case agreed == nil && about == noAgreement:
		return "The calls do not show why there was no agreement: no step of Raft was missing for long while a majority was connected.", ""
	case agreed == nil || agreed.Entry.Index == 0:
		return "", ""
	}
	var names []string
	for _, n := range agreed.Servers {
		names = append(names, w.Nodes[n])
	}
	last := len(names) - 1
	servers := strings.Join(names[:last], ", ") + " and " + names[last]
	proven = fmt.Sprintf("Replication looks sound: %s have the log up to entry %d, and know that it is committed.", servers, agreed.Entry.Index)
	switch {
	case agreed.Command:
		return fmt.Sprintf("Replication looks sound: the command %s is %s, and %s have it and were told that it is committed.",
			clipped(command), entry(agreed.Entry), servers), "So the mistake is in applying. " + applyAll + " " + checkIndex
	case about == appliedOutOfOrder:
		return proven, "So the mistake is in applying. " + applyInOrder
	case about == appliedWrongly:
		return proven, "So look at what is applied. " + applyAll
	case about == wrongIndex:
		return proven, checkIndex
	case w.Test == nil:
		return proven, "If a test failed all the same, look at what calls do not show. " + applyInOrder + " " + checkIndex
	}
	return proven, ""
}

// rates says how many calls there were, if the tester has counted too many or heartbeats are faster than it allows.
func (w teller) rates(heartbeat int64) (remarks []string) {
	const fastest = 30_000 // the lab allows two followers 60 calls in an idle second
	about, _ := complaintOf(w.Test)
	if heartbeat > 0 && (about == tooManyCalls || heartbeat < fastest && !w.Test.Is(TestPassed)) {
		remarks = append(remarks, fmt.Sprintf("An idle leader sends each follower a heartbeat every %s, which is %d a second.",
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
		counts += fmt.Sprintf(" The others carried entries %d times, where %d would do.", sent, len(distinct)*(len(w.Nodes)-1))
	}
	return append(remarks, counts)
}
