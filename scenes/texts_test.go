package scenes

import (
	"regexp"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// The Learn layout has space for only a few lines below a stop's picture, and a small card for each variant.
func TestTextsFitTheLayOut(t *testing.T) {
	sentenceEnd := regexp.MustCompile(`[.?]”?(\s|$)`)
	for _, s := range testsize.Sample(t, Catalogue(), 10) {
		fits := func(text string, most int) {
			assert.LessOrEqual(t, utf8.RuneCountInString(text), most, "%s: %s", s.ID, text)
		}
		assert.LessOrEqual(t, len(s.Remember), 3, s.ID)
		for _, line := range s.Remember {
			fits(line, 100)
		}
		fits(s.Question, 70)
		fits(s.Next, 110)
		assert.LessOrEqual(t, len(s.Happened), 3, s.ID)
		for _, paragraph := range s.Happened {
			fits(paragraph, 330)
		}
		if s.Question != "" {
			fits(s.Story, 240)
		}
		for _, v := range testsize.Sample(t, s.Variants, 1) {
			fits(v.Title, 40)
			fits(v.Text, 110)
			for _, stop := range runOrPlay(t, s, v.ID).Stops {
				fits(stop.Watch, 90)
				for _, subject := range stop.Focus().Subjects {
					fits(subject.Words, 30)
				}
				most := 240
				if stop.Turn != nil {
					most = 200
					fits(stop.Turn.Text, 70)
				}
				if stop.Question != nil {
					most = 200
					for _, option := range stop.Question.Options {
						fits(option, 60)
					}
				}
				fits(stop.Note, most)
				assert.LessOrEqual(t, len(sentenceEnd.FindAllString(stop.Note, -1)), 3, "%s: sentences of: %s", s.ID, stop.Note)
			}
		}
	}
}

func withVariants(lines string) (*Scene, error) {
	return Parse("x.scene", []byte("-- scene --\nid x\ntitle X\nsystem kudu\n-- cluster --\nmasters A B C\n-- variants --\n"+
		"one clean linearizable The first.\n"+lines+"\n-- script --\nwait 1s\n"))
}

func TestAVariantMayHaveATitle(t *testing.T) {
	s, err := withVariants("two clean linearizable The second.\ntitle  two  Two  inserts, Paxos v2")
	require.NoError(t, err)
	require.Len(t, s.Variants, 2)
	assert.Empty(t, s.Variants[0].Title)
	assert.Equal(t, "Two inserts, Paxos v2", s.Variants[1].Title)
}

func TestAVariantMayBeCalledTitle(t *testing.T) {
	s, err := withVariants("title anomaly not-linearizable The second.\ntitle title Its title")
	require.NoError(t, err)
	v, err := s.Variant("title")
	require.NoError(t, err)
	assert.Equal(t, "Its title: The second.", v.Title+": "+v.Text)
}

func TestMistakesInAVariantsTitle(t *testing.T) {
	for lines, want := range map[string]string{
		"title":                    "x.scene:9: title: want the id of a variant above, and its title",
		"title one":                "x.scene:9: title: want the id of a variant above, and its title",
		"title two Two":            `x.scene:9: title: there is no variant "two" above`,
		"title one A\ntitle one B": `x.scene:10: title: variant "one" has one`,
		"title one A\x1b":          "x.scene:9: title: it has a control character",
	} {
		_, err := withVariants(lines)
		assert.EqualError(t, err, want)
	}
}
