package callfile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func read(t *testing.T, lines ...string) *File {
	t.Helper()
	f, err := Read([]byte(headerForm+"\n"+strings.Join(lines, "\n")), nil)
	require.NoError(t, err)
	return f
}

// sentCall returns the line of a call from s0 to s1 that is sent at time 10, with further JSON fields.
func sentCall(name, fields string) string {
	return `{"from":"s0","to":"s1","sent_us":10,"type":"` + name + `",` + fields + `}`
}

func TestTheKindOfACallComesFromItsNameOrItsFields(t *testing.T) {
	for _, c := range []struct {
		name, args string
		want       Kind
	}{
		{"Raft.RequestVote", `{}`, Vote},
		{"request_pre_vote", `{}`, PreVote},
		{"MsgSnap", `{}`, Snapshot},
		{"Replicate", `{"previous_log_idx":3}`, Append},
		{"Heartbeat", `{"Term":1}`, Heartbeat},
		{"Heartbeat", `{"Term":1,"Batch":[]}`, Other},
		{"Get", `{"Key":"x"}`, Other},
	} {
		f := read(t, sentCall(c.name, `"args":`+c.args))
		assert.Equal(t, c.want, f.Types[0].Kind, "%s %s", c.name, c.args)
	}
}

func TestTheOutcomeOfAnAppend(t *testing.T) {
	const args = `"returned_us":20,"args":{"Term":1,"PrevLogIndex":0,"Entries":[{"Term":1},{"Term":1}]}`
	for reply, want := range map[string]Outcome{
		`null`:                            Unknown,
		`{"Term":1}`:                      Unknown,
		`{"Success":true}`:                Accepted,
		`{"ok":0}`:                        Refused,
		`{"Success":true,"MatchIndex":2}`: Accepted,
		`{"Success":true,"MatchIndex":1}`: Unknown,
	} {
		f := read(t, sentCall("AppendEntries", args+`,"reply":`+reply))
		assert.Equal(t, want, f.Calls[0].Outcome, reply)
	}
}

func TestACallOverACutLinkIsBlockedUnlessItWasHandled(t *testing.T) {
	f := read(t,
		`{"event":"cut","from":"s0","to":"s1","at_us":5}`,
		sentCall("RequestVote", `"args":{},"handled_us":11`),
		sentCall("RequestVote", `"args":{}`),
		`{"event":"heal","from":"s0","to":"s1","at_us":30}`)
	assert.False(t, f.Calls[0].Blocked)
	assert.True(t, f.Calls[1].Blocked)
	assert.EqualValues(t, 30, f.Calls[1].Healed)
}

func TestInterrupted(t *testing.T) {
	start := func(at int64) Event { return Event{Kind: Start, At: at} }
	crash := func(at int64) Event { return Event{Kind: Crash, At: at} }
	// Each case asks about the interval from 10 to 20.
	for name, c := range map[string]struct {
		events []Event
		want   bool
	}{
		"no events":                          {nil, false},
		"a crash within it":                  {[]Event{crash(20)}, true},
		"a crash after it":                   {[]Event{crash(21)}, false},
		"a restart before it":                {[]Event{crash(1), start(9)}, false},
		"down throughout":                    {[]Event{crash(1), start(30)}, true},
		"a crash whose restart is not given": {[]Event{crash(1)}, false},
		"the first start, at its beginning":  {[]Event{start(10)}, false},
		"a second start without a crash":     {[]Event{start(1), start(10)}, true},
		"the first start, within it":         {[]Event{start(11)}, true},
	} {
		f := File{processes: [][]Event{c.events}}
		assert.Equal(t, c.want, f.Interrupted(0, 10, 20), name)
	}
}

func TestAnEarlierCallReturnsBeforeALaterOneIsSentAtTheSameTime(t *testing.T) {
	first, second := &Call{Sent: 1, Handled: 5, Returned: 5}, &Call{Sent: 5, Handled: Never, Returned: Never}
	f := File{Calls: []*Call{first, second}}
	want := []Moment{{1, first, Sent}, {5, first, Handled}, {5, first, Returned}, {5, second, Sent}}
	assert.Equal(t, want, f.Moments())
}

func TestADigestIgnoresHowAValueIsWritten(t *testing.T) {
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{`{"k":"a","v":1}`, `{ "v": 1.0, "k": "\u0061" }`, true},
		{`"a"`, `"\u0061"`, true},
		{`[1,2]`, `[2,1]`, false},
		{`101`, `102`, false},
	} {
		assert.Equal(t, c.same, digest([]byte(c.a)) == digest([]byte(c.b)), "%s and %s", c.a, c.b)
	}
}
