package unittest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/assets/colors"
	"tabletop/render/draw"
	"tabletop/render/reference"
)

func bracketed(sentence string, phrases ...string) string {
	var references []reference.Reference
	for _, words := range phrases {
		references = append(references, reference.Reference{Words: words})
	}
	var out strings.Builder
	for _, span := range reference.Split(sentence, references) {
		if span.Reference != nil {
			span.Text = "[" + span.Text + "]"
		}
		out.WriteString(span.Text)
	}
	return out.String()
}

func TestEachReferenceGetsTheFirstPlaceWhereItsWordsStandWhole(t *testing.T) {
	assert.Equal(t, "A pre-vote and two votes, then a [vote] and a vote.",
		bracketed("A pre-vote and two votes, then a vote and a vote.", "vote"))
	assert.Equal(t, "[the table's rows] and [the table]", bracketed("the table's rows and the table", "the table", "the table's rows"))
	assert.Equal(t, "Größe ändert [sich]", bracketed("Größe ändert sich", "ndert", "sich", "", "absent"))
}

func TestHTMLEscapesTheSentenceAndKeepsTheColours(t *testing.T) {
	answer := reference.Reference{Words: "<b>", Color: draw.Alarm, Number: 2}
	assert.Equal(t, `a &amp; <b class="reference" data-color="alarm" data-number="2">&lt;b&gt;</b>`, reference.HTML("a & <b>", []reference.Reference{answer}))
	assert.Contains(t, colors.ReferenceStyleSheet(), ".reference[data-color=alarm]{color:var(--alarmtext)}")
	for term := range uint32(colors.DataColors) {
		_, digits := reference.Reference{Color: draw.Term(term)}.Inks()
		assert.Equal(t, draw.TermInk(term), digits)
	}
}

func FuzzSplitLosesNothing(f *testing.F) {
	f.Add("A reads the question first", "the question", "question first")
	f.Add("\xff-\xff", "\xff", "-")
	f.Fuzz(func(t *testing.T, sentence, a, b string) {
		var joined strings.Builder
		for _, span := range reference.Split(sentence, []reference.Reference{{Words: a}, {Words: b}}) {
			joined.WriteString(span.Text)
		}
		assert.Equal(t, sentence, joined.String())
	})
}
