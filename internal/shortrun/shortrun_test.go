package shortrun

import (
	"flag"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyAPlainRunIsShortened(t *testing.T) {
	chosen := flag.Lookup("test.run").Value
	defer func(was string) { require.NoError(t, chosen.Set(was)) }(chosen.String())
	cases := []int{0, 1, 2, 3, 4, 5}
	for _, c := range []struct {
		full, long, run string
		want            []int
	}{
		{want: []int{0, 2, 4}},
		{full: "1", want: cases},
		{long: "1", want: cases},
		{run: "TestCases/one", want: cases},
	} {
		t.Setenv("TABLETOP_FULL", c.full)
		t.Setenv("TABLETOP_LONG", c.long)
		require.NoError(t, chosen.Set(c.run))
		assert.Equal(t, c.want, Sample(cases, 3), c)
		assert.Equal(t, len(c.want), Choose(3, 6), c)

		ran := 0
		for _, name := range []string{"first case", "second case"} {
			t.Run(name, func(t *testing.T) {
				Only(t, "first_case")
				ran++
			})
		}
		assert.Equal(t, Choose(1, 2), ran, c)
	}
}
