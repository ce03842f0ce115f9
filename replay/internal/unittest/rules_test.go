package unittest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/calls/callfile"
	"tabletop/replay/internal/calls/rules"
)

// The helpers below return the fields of a call, without its times.

func grantedVote(from, to string, term, lastIndex int) string {
	return fmt.Sprintf(`"from":%q,"to":%q,"type":"RequestVote","reply":{"VoteGranted":true},`+
		`"args":{"Term":%d,"LastLogIndex":%d,"LastLogTerm":%d}`, from, to, term, lastIndex, min(lastIndex, 1))
}

// firstEntry sends the entry at index 1, which is of term 1.
func firstEntry(from, to string, term, commit int, command string, success bool) string {
	return fmt.Sprintf(`"from":%q,"to":%q,"type":"AppendEntries","reply":{"Success":%t},"args":{"Term":%d,`+
		`"PrevLogIndex":0,"PrevLogTerm":0,"LeaderCommit":%d,"Entries":[{"Term":1,"Command":%q}]}`,
		from, to, success, term, commit, command)
}

// read returns a file of three servers, in which each call returns before the next is sent.
func read(t *testing.T, calls ...string) *callfile.File {
	t.Helper()
	lines := []string{`{"tabletop":"calls","version":1,"nodes":["s0","s1","s2"]}`}
	for i, fields := range calls {
		lines = append(lines, fmt.Sprintf(`{%s,"sent_us":%d,"returned_us":%d}`, fields, 10*i, 10*i+1))
	}
	f, err := callfile.Read([]byte(strings.Join(lines, "\n")), nil)
	require.NoError(t, err)
	return f
}

func TestWhichRuleASecondCallBreaks(t *testing.T) {
	voted := grantedVote("s0", "s1", 1, 0)
	stored := firstEntry("s0", "s1", 1, 0, "x", true)
	refused := firstEntry("s0", "s1", 1, 0, "x", false)
	for name, c := range map[string]struct {
		first, second string
		want          []rules.Rule
	}{
		"the same vote again":         {voted, voted, nil},
		"a vote for another":          {voted, grantedVote("s2", "s1", 1, 0), []rules.Rule{rules.OneVote}},
		"a vote in the next term":     {voted, grantedVote("s2", "s1", 2, 0), nil},
		"a vote in an earlier term":   {grantedVote("s2", "s1", 2, 0), voted, []rules.Rule{rules.TermNeverFalls}},
		"a vote for an equal log":     {stored, grantedVote("s2", "s1", 2, 1), nil},
		"a vote for a shorter log":    {stored, grantedVote("s2", "s1", 2, 0), []rules.Rule{rules.ElectionRestriction}},
		"a second leader of the term": {stored, firstEntry("s2", "s1", 1, 0, "x", true), []rules.Rule{rules.ElectionSafety}},
		"another command":             {stored, firstEntry("s0", "s2", 1, 0, "y", true), []rules.Rule{rules.LogMatching}},
		"a commit with a majority":    {stored, firstEntry("s0", "s2", 1, 1, "x", true), nil},
		"a commit without a majority": {refused, firstEntry("s0", "s2", 1, 1, "x", true), []rules.Rule{rules.CommitByMajority}},
		"a commit of an earlier term's entry": {
			firstEntry("s0", "s1", 2, 0, "x", true), firstEntry("s0", "s2", 2, 1, "x", true), []rules.Rule{rules.CommitOwnTerm},
		},
	} {
		f := read(t, c.first, c.second)
		var broken []rules.Rule
		for _, v := range rules.Check(f, f.Moments()).Violations {
			broken = append(broken, v.Rule)
		}
		assert.Equal(t, c.want, broken, name)
	}
}

func TestAMissingFieldTurnsOffOnlyTheRulesThatNeedIt(t *testing.T) {
	calls := []string{grantedVote("s0", "s1", 1, 0), firstEntry("s0", "s1", 1, 0, "x", true)}
	for field, want := range map[string][]rules.Rule{
		"Command":      nil,
		"VoteGranted":  {rules.OneVote, rules.ElectionRestriction},
		"LastLogTerm":  {rules.ElectionRestriction},
		"PrevLogTerm":  {rules.LogMatching},
		"Success":      {rules.CommitByMajority, rules.CommitOwnTerm},
		"LeaderCommit": {rules.LeaderCompleteness, rules.CommitByMajority, rules.CommitOwnTerm},
	} {
		hide := strings.NewReplacer(field, "Unknown").Replace
		var unchecked []rules.Rule
		for _, gap := range rules.Unchecked(read(t, hide(calls[0]), hide(calls[1]))) {
			unchecked = append(unchecked, gap.Rule)
		}
		assert.Equal(t, want, unchecked, field)
	}
}
