package quote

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
		assert.Equal(t, want, marked(Excerpt(message)))
	}
}

func TestALineOfAHistoryShowsItsRequestAndOutcome(t *testing.T) {
	const failedPut = `{"op":"client","node":"m1","what":"put k = 1","ok":false,"error":"timed out"}`
	for line, want := range map[string]string{
		failedPut: `"node":"m1" … "what":"put k = 1" … *"error":"timed out"*`,
		`{"kind":"op","op":"get","key":"k","result":"7"}`: `"op":"get" … "key":"k" … *"result":"7"*`,
		`{:type :info, :f :write}`:                        "{:type :info, :f :write}",
	} {
		assert.Equal(t, want, marked(Operation(line)))
	}
}

func FuzzExcerpt(f *testing.F) {
	f.Add("Starting pre-election (detected failure of leader m1) " + strings.Repeat("é", 200))
	f.Add(strings.Repeat("became active x", 30))
	f.Add(`{"what":"` + strings.Repeat("ü", 90) + `","ok":true}`)
	f.Fuzz(func(t *testing.T, message string) {
		for _, phrases := range [][]trace.Phrase{Excerpt(message), Operation(message)} {
			text := marked(phrases)
			assert.True(t, utf8.ValidString(text))
			assert.LessOrEqual(t, len(text), Longest+40)
			assert.False(t, strings.ContainsFunc(text, unicode.IsControl))
		}
	})
}
