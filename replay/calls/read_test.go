package calls_test

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay/calls"
)

func TestTheSameCallsWrittenOtherwiseShowTheSame(t *testing.T) {
	replace := func(pairs ...string) func(string) string { return strings.NewReplacer(pairs...).Replace }
	rewrite := func(pattern, by string) func(string) string {
		return func(text string) string { return regexp.MustCompile(pattern).ReplaceAllString(text, by) }
	}
	split := rewrite(`(?m)^(\{"id":\d+,)(.*),("handled_us":\d+),("returned_us":\d+)(,"args":.*),("reply":.*)$`,
		"$1$2$5}\n$1$3,$6\n$1$4}")
	for name, change := range map[string]func(string) string{
		"snake case": replace("LastLogIndex", "last_log_index", "PrevLogTerm", "prev_log_term",
			"VoteGranted", "vote_granted", `"Term"`, `"term"`, "AppendEntries", "append_entries"),
		"other names": replace("PrevLogIndex", "PrevLogIdx", "VoteGranted", "Grant",
			"LeaderCommit", "Commited", "Entries\":", "Entry\":",
			"RequestVote", "Raft.RequestVoteHandler"),
		"an embedded struct": rewrite(`"args":\{("Term":\d+)`, `"args":{"Base":{$1}`),
		"a nested entry":     rewrite(`"LastLogIndex":(\d+),"LastLogTerm":(\d+)`, `"LastLogEntry":{"Index":$1,"Term":$2}`),
		"lists of terms and commands": func(text string) string {
			text = rewrite(`\[\{"Term":(\d),"Command":("[^"]*")\},\{"Term":(\d),"Command":("[^"]*")\}\]`,
				`{"Logs":[$2,$4],"Terms":[$1,$3]}`)(text)
			return rewrite(`\[\{"Term":(\d),"Command":("[^"]*")\}\]`, `{"Logs":[$2],"Terms":[$1]}`)(text)
		},
		"quoted numbers":  rewrite(`("Term"|_us"):(\d+)`, `$1:"$2"`),
		"Windows":         func(text string) string { return "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n\r\n") },
		"spaces":          replace(`":`, `" : `, `,"`, ` , "`),
		"as things occur": split,
		"in any order": func(text string) string {
			lines := strings.Split(strings.TrimSpace(split(text)), "\n")
			rand.New(rand.NewPCG(1, 2)).Shuffle(len(lines), func(i, j int) { lines[i], lines[j] = lines[j], lines[i] })
			return strings.Join(lines, "\n")
		},
	} {
		changed := 0
		for _, file := range append(slices.Sorted(maps.Keys(broken)), "healthy") {
			text := sample(t, file)
			want, got := judge(t, []byte(text)), judge(t, []byte(change(text)))
			assert.True(t, calls.Begins([]byte(change(text))), "%s, %s", file, name)
			assert.Equal(t, want.Verdict(), got.Verdict(), "%s, %s", file, name)
			assert.Equal(t, trace.Hash(want.Trace), trace.Hash(got.Trace), "%s, %s", file, name)
			changed += pick(change(text) != text, 1, 0)
		}
		assert.NotZero(t, changed, name)
	}
}

func TestLogsThatCountFromZero(t *testing.T) {
	for _, wrong := range []bool{false, true} {
		var s script
		s.vote(0, 1, 1, -1, -1, true)
		pick(wrong, lost, unreturned)(s.send(0, 1, 1, -1, -1, -1, 1))
		refused(s.send(0, 2, 1, 0, 1, 0))
		r := judge(t, s.text())
		assert.Equal(t, pick(wrong, []string{check.CommitWithoutMajority}, nil), kinds(r))
		assert.Contains(t, r.Mapping()[2], "the logs count from 0")
	}
}

func TestOneCallAfterIndexMinusOneMovesNoOthers(t *testing.T) {
	var s script
	s.send(0, 1, 1, 0, 0, 0, 1, 1)
	s.send(0, 2, 1, -1, 0, 2, 1, 1)
	r := judge(t, s.text())
	assert.Empty(t, r.Findings)
	assert.Len(t, r.Mapping(), 1)
}

func TestAMissingFieldTurnsItsChecksOffUntilItIsNamed(t *testing.T) {
	text := strings.ReplaceAll(sample(t, check.CommitWithoutMajority), "LeaderCommit", "Done")
	r := judge(t, []byte(text))
	assert.Equal(t, "No broken rule was found in 5 calls, but some rules could not be checked.", r.Verdict())
	assert.Equal(t, []string{"not checked: leader-completeness, commit-without-majority, commit-of-earlier-term, " +
		"since AppendEntries has no field for LeaderCommit (name it with --field LeaderCommit=NAME)"}, r.Warnings())

	r, err := calls.Read([]byte(text), map[string]string{"leader_commit": "done", "Success": "Fine"})
	require.NoError(t, err)
	assert.Equal(t, []string{check.CommitWithoutMajority}, kinds(r))
	assert.Contains(t, r.Mapping()[0], " LeaderCommit=Done ")
	assert.Equal(t, []string{"the correction Success=Fine fits nothing in the file"}, r.Warnings())

	r = judge(t, []byte(strings.Replace(text, `"version":1`, `"version":1,"fields":{"LeaderCommit":"Done"}`, 1)))
	assert.Equal(t, []string{check.CommitWithoutMajority}, kinds(r))

	_, err = calls.Read([]byte(text), map[string]string{"Comit": "Done"})
	assert.ErrorContains(t, err, `unknown field "Comit"; valid: RequestVote`)
}

func TestAMalformedLineIsNamed(t *testing.T) {
	good := sample(t, check.DoubleVote)
	for _, c := range []struct {
		old, new string
		line     int
		want     string
	}{
		{`"version":1`, `"version":2`, 1, "expected version 1, found 2"},
		{`"s2"]`, `"s1"]`, 1, `node "s1": expected a name`},
		{`{"tabletop":"calls","version":1,"nodes":["s0","s1","s2"]}`, ``, 1, "expected a header"},
		{`"node":"s1","at_us":100000}`, `"node":"s1",`, 3, "expected one JSON object"},
		{`"CandidateId":2,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}`,
			`"CandidateId":2},`, 5, "expected one JSON object"},
		{`"crash"`, `"pause"`, 3, "expected start, crash, cut or heal"},
		{`"from":"s2"`, `"from":"s7"`, 5, `node "s7": expected one of the header's`},
		{`"from":"s2",`, ``, 5, "expected a call with from"},
		{`"id":2`, `"id":1`, 5, "expected an id of its own"},
		{`"sent_us":200000`, `"sent_us":900000`, 5, "in this order"},
		{`"sent_us":200000`, `"sent_us":1790000000000000000`, 5, "sent_us: expected microseconds"},
		{`"Term":1,"CandidateId":2`, `"Term":"one"`, 5,
			`Term, read as Term: expected a whole number up to 4294967295, found "one"`},
		{`"VoteGranted":true`, `"VoteGranted":[]`, 2, "expected true or false"},
	} {
		require.Contains(t, good, c.old)
		_, err := calls.Read([]byte(strings.Replace(good, c.old, c.new, 1)), nil)
		var line *trace.LineError
		require.ErrorAs(t, err, &line, c.new)
		assert.Equal(t, c.line, line.Line, c.new)
		assert.ErrorContains(t, err, c.want)
	}
}

func TestAFileThatIsCutOffAnywhereAccusesNobody(t *testing.T) {
	text := sample(t, "healthy")
	for end := strings.IndexByte(text, '\n'); end < len(text); end += testsize.Choose(t, 13, 1) {
		r := judge(t, []byte(text[:end]))
		require.Empty(t, r.Findings, end)
		if whole := text[end] == '\n' || text[end-1] == '\n'; !whole {
			require.Contains(t, r.Warnings(),
				fmt.Sprintf("line %d, the last, is cut off and was skipped", 1+strings.Count(text[:end], "\n")))
		}
	}
	assert.Equal(t, []string{check.CommitWithoutMajority},
		kinds(judge(t, []byte(sample(t, check.CommitWithoutMajority)+`{"id":9,"fr`))))
}

func FuzzRead(f *testing.F) {
	for kind := range broken {
		f.Add([]byte(sample(f, kind)))
	}
	f.Add([]byte(sample(f, "healthy") +
		`{"from":"s0","to":"s0","type":"Snap","sent_us":1,"handled_us":1,"args":{"Term":9,"Last":{"Index":4,"Term":2}}}
{"from":"s1","to":"s0","type":"AppendEntries","sent_us":2,"args":{"Term":9,"Entries":{"Terms":[1],"Logs":[{"a":[]}]}}}
{"event":"heal","from":"s0","to":"s1","at_us":-4}`))
	for _, c := range stalls {
		var s script
		c.write(&s, true)
		f.Add(s.text())
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		calls.Begins(text)
		r, err := calls.Read(text, nil)
		if err != nil {
			require.ErrorAs(t, err, new(*trace.LineError))
			return
		}
		require.NotEmpty(t, append(slices.Concat(r.Mapping(), r.Warnings()), r.Verdict()))
		require.Len(t, r.EventLines, len(r.Trace.Events))
		var written bytes.Buffer
		require.NoError(t, trace.Write(&written, r.Trace))
		_, err = trace.Read(&written)
		require.NoError(t, err)
	})
}
