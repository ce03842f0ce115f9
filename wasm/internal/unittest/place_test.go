package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/wasm/internal/place"
)

var written = []string{
	"#course",
	"#results",
	"#scene=a&variant=b&seed=7&beside=c&set=gap:1ms,pause:6s&acts=12:pause%20A;40:resume%20A&at=e123",
	"#scene=a&from=276@3.2s&do=3.2s%2B1%20crash%20A&do=4s%20put%20x%20by%3Dc&until=5s&show=map%20M1&at=4.000001s",
	"#scene=a&guess=4:0,7:2&tried=b,c&chosen=c&cure=c&side=original&run=7",
	"#scene=a&cure=c&step=2",
	"#scene=a&screen=race&cure=c&step=outcomes",
	"#scene=a&knob=10ms",
	"#scene=drill&cause=link&node=B-C&change=restart&screen=drill-trial",
	"#file=%C3%A4%20%26%20b.log&screen=watch&incident=2&at=3",
}

func TestAnAddressIsWrittenAsItWasRead(t *testing.T) {
	for _, text := range written {
		a, problems := place.Parse(text)
		assert.Empty(t, problems)
		assert.Equal(t, text, a.String())
	}
}

func TestAFieldThatCannotBeReadIsToldAndLeftOut(t *testing.T) {
	for field, want := range map[string]string{
		"at=4th":       "at=4th: a stop number or name, e and an event number, or seconds such as 12.345s are expected",
		"at=-1":        "at=-1: a stop number",
		"at=NaNs":      "at=NaNs: a stop number",
		"acts=pause+A": "acts=pause A: a number, a colon and a command are expected",
		"guess=7":      "guess=7: a stop, a colon and an option are expected",
		"incident=x":   "incident=x: a whole number from 1",
		"screen=quiz":  `unknown screen "quiz": want one of card, changes, course-end, cure`,
	} {
		a, problems := place.Parse("#scene=a&" + field)
		require.Len(t, problems, 1, field)
		assert.Contains(t, problems[0], want)
		assert.Equal(t, "#scene=a", a.String())
	}
}

func FuzzParse(f *testing.F) {
	for _, text := range written {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		a, _ := place.Parse(text)
		_, problems := place.Parse(a.String())
		assert.Empty(t, problems, a.String())
	})
}
