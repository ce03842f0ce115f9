package unittest

import (
	"bytes"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

type reader struct {
	message.Match
	fields map[string][]byte
	stated []text.Statement
}

func (r *reader) State(st text.Statement)  { r.stated = append(r.stated, st) }
func (r *reader) Keep(b []byte) string     { return string(b) }
func (r *reader) Field(name string) []byte { return r.fields[name] }

type says = text.Statement

var (
	row    = message.NewRow[*reader]
	syntax = message.Syntax[*reader]{NoLength: -1, Holes: map[string]message.Hole[*reader]{
		"peer": {Valid: func(b []byte) bool { return len(b) > 0 && !bytes.Contains(b, []byte(" ")) }, Gives: message.Peer,
			Set: func(_ *reader, st *says, b []byte) { st.Peer = string(b) }},
	}}
)

func TestARowStatesWhatItsHolesHold(t *testing.T) {
	table := syntax.Table(
		row("1", says{}, "lost nothing").Skip(),
		row("1", says{Kind: text.PeerDown, Text: "$0"}, "<lost|misses> <peer>"),
		row("1", says{Kind: text.TermIs}, "* is at term <term>"),
		row("1", says{Kind: text.SlowDisk, Text: "$2 of $1"}, "synced * | file=* | took=<length>"),
	)
	for said, want := range map[string][]says{
		"lost a":                            {{Kind: text.PeerDown, Peer: "a", Length: -1, Text: "lost a"}},
		"misses b":                          {{Kind: text.PeerDown, Peer: "b", Length: -1, Text: "misses b"}},
		"a is at term x, b is at term 7":    {{Kind: text.TermIs, Term: 7, Length: -1}},
		"synced a":                          {{Kind: text.SlowDisk, Length: 1_500_000, Text: "wal of a"}},
		"lost nothing":                      nil,
		"lost a b":                          nil,
		"a is at term 7 or 8":               nil,
		"a is at term 18446744073709551616": nil,
		"":                                  nil,
	} {
		r := &reader{fields: map[string][]byte{"took": []byte("1.5s"), "file": []byte("wal")}}
		assert.Equal(t, want != nil || said == "lost nothing", table.Read(r, []byte(said)), said)
		assert.Equal(t, want, r.stated, said)
	}
}

func TestANumberAtAnOpenEndIsNotTrusted(t *testing.T) {
	table, r := syntax.Table(row("1", says{Kind: text.TermIs}, "term <term>*")), &reader{Match: message.Match{Open: true}}
	assert.False(t, table.Read(r, []byte("term 1")))
	assert.True(t, table.Read(r, []byte("term 1 an")))
}

// Each dialect compiles its tables during package initialization, so an invalid row like these would fail all of its
// tests.
func TestARowThatWouldBeIgnoredIsRefused(t *testing.T) {
	for want, rows := range map[string][]message.Row[*reader]{
		"unreachable needs its reason": {row("1", says{Kind: text.Unreachable, Text: "failed"}, "cannot reach <peer>")},
		"peer-down needs its peer":     {row("1", says{Kind: text.PeerDown}, "* is down")},
		"slow-disk needs its length":   {row("1", says{Kind: text.SlowDisk}, "slow sync")},
		"is never reached":             {row("1", says{}, "lost *"), row("1", says{Kind: text.PeerDown}, "lost peer <peer>")},
		"names no versions":            {row("", says{}, "started")},
		"<node>, which is no hole":     {row("1", says{}, "started <node>")},
		"has no value for $2":          {row("1", says{Text: "$2"}, "started *")},
	} {
		_, err := syntax.Compile(rows...)
		assert.ErrorContains(t, err, want)
		assert.Panics(t, func() { syntax.Table(rows...) })
	}
	_, err := syntax.Compile(row("1", says{Kind: text.Unreachable, Reason: text.ReasonReplyTimeout}, "cannot reach <peer>"),
		row("1", says{Kind: text.Unreachable}, "call to <peer>: <text>"))
	assert.NoError(t, err)
}

// FuzzPattern checks that a pattern matches and captures the same text as the equivalent regular expression.
func FuzzPattern(f *testing.F) {
	for _, seed := range []string{"a b at 1, c at 2: d", "a  at 1: ", "a b at : c", strings.Repeat("a b at 1", 4000)} {
		f.Add(seed)
	}
	table := syntax.Table(row("1", says{Text: "$1|$2|$3"}, "a * at <n>: *"))
	twin := regexp.MustCompile(`(?s)^a (.*?) at (\d{1,19}): (.*)$`)
	f.Fuzz(func(t *testing.T, said string) {
		r, want := &reader{}, twin.FindStringSubmatch(said)
		if regexp.MustCompile(`\d{20}`).MatchString(said) {
			return
		}
		require.Equal(t, want != nil, table.Read(r, []byte(said)))
		if want != nil && len(said) < 1000 {
			require.Equal(t, strings.Join(want[1:], "|"), r.stated[0].Text)
		}
	})
}
