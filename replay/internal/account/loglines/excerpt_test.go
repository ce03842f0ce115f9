package loglines

import (
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
)

// marked joins the phrases, and puts asterisks around the highlighted ones.
func marked(phrases []trace.Phrase) (text string) {
	for _, p := range phrases {
		if p.Deciding {
			p.Text = "*" + p.Text + "*"
		}
		text += p.Text
	}
	return text
}

func TestAnExcerptKeepsWhatLiesNearItsDecidingWords(t *testing.T) {
	filler, kept := strings.Repeat("word ", 40), strings.Repeat("word ", 8)
	for message, want := range map[string]string{
		"m1 became leader at term 4":              "m1 *became leader at term 4*",
		"nothing that is known":                   "nothing that is known",
		"tablet 0123456789abcdef0123456789abcdef": "tablet 0123…",
		"a\x1b[2Jb\u202ec\td":                     "a\ufffd[2Jb\ufffdc d",
		filler + "slow fdatasync " + filler:       "… " + kept + "*slow fdatasync* " + kept + "…",
		"begins " + filler + "the reason":         "begins " + kept + "… " + kept + "the reason",
	} {
		assert.Equal(t, want, marked(excerpt(message)))
	}
}

func TestALineOfAHistoryShowsItsRequestAndOutcome(t *testing.T) {
	const failedPut = `{"op":"client","node":"m1","what":"put k = 1","ok":false,"error":"timed out"}`
	for line, want := range map[string]string{
		failedPut: `"node":"m1" … "what":"put k = 1" … *"error":"timed out"*`,
		`{"kind":"op","op":"get","key":"k","result":"7"}`: `"op":"get" … "key":"k" … *"result":"7"*`,
		`{:type :info, :f :write}`:                        "{:type :info, :f :write}",
	} {
		assert.Equal(t, want, marked(excerptOfOperation(line)))
	}
}

func FuzzExcerpt(f *testing.F) {
	f.Add("Starting pre-election (detected failure of leader m1) " + strings.Repeat("é", 200))
	f.Add(strings.Repeat("became active x", 30))
	f.Add(`{"what":"` + strings.Repeat("ü", 90) + `","ok":true}`)
	f.Fuzz(func(t *testing.T, message string) {
		for _, phrases := range [][]trace.Phrase{excerpt(message), excerptOfOperation(message)} {
			text := marked(phrases)
			assert.True(t, utf8.ValidString(text))
			assert.LessOrEqual(t, len(text), longestExcerpt+40)
			assert.False(t, strings.ContainsFunc(text, unicode.IsControl))
		}
	})
}

func TestAnExcerptIsCutBetweenWords(t *testing.T) {
	for _, message := range []string{
		"Failed to heartbeat to 127.0.0.11:7051 (0 consecutive failures): Timed out: Failed to ping master at 127.0.0.11:7051: " +
			"connection negotiation to 127.0.0.11:7051 for RPC Ping timed out after 15.000s (ON_OUTBOUND_QUEUE)",
		"Peer responded invalid term: Peer: permanent_uuid: \"a776f1b1\" member_type: VOTER last_known_addr { host: " +
			"\"127.0.0.12\" port: 7051 }, Status: INVALID_TERM, Last received: 1.14, Next index: 15",
	} {
		shown := ""
		for _, phrase := range excerpt(message) {
			shown += phrase.Text
		}
		isSeparator := func(r rune) bool { return r == ' ' || r == ',' || r == '…' }
		assert.Contains(t, shown, "…")
		assert.Subset(t, strings.FieldsFunc(message, isSeparator), strings.FieldsFunc(shown, isSeparator))
		t.Log(shown)
	}
}
