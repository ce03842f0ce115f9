package replay_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"tabletop/replay/report"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// infoLines returns one line for each second. A line has the repeated message if repeats returns true for its second.
func infoLines(seconds int, repeats func(second int) bool) (lines []string) {
	for i := range seconds {
		message := fmt.Sprintf("other.cc:10] Routine work on part %c of shelf %c", 'g'+i%20, 'g'+i/20%20)
		if repeats(i) {
			message = "heartbeater.cc:345] Connected to a master server at 192.0.2.10:7051"
		}
		lines = append(lines, fmt.Sprintf("I0302 10:%02d:%02d.000000  4100 %s\n", i/60, i%60, message))
	}
	return lines
}

func logOfLines(name string, lines []string) captured {
	return captured{name, []byte(strings.Join(lines, ""))}
}

func fillingMessages(t *testing.T, logs ...captured) []report.Observation {
	all := slices.Clone(read(t, logs, options()).Report.Observations)
	return slices.DeleteFunc(all, func(o report.Observation) bool { return !o.FillsLog })
}

func TestAMessageThatFillsALogIsCountedInAllItsPieces(t *testing.T) {
	for _, seconds := range []int{100, 3000} { // The shorter log is read as an excerpt.
		// The message is rare in the first and the last tenth, and is alone in between.
		tenth := seconds / 10
		lines := infoLines(seconds, func(i int) bool { return i%10 == 0 || tenth <= i && i < 9*tenth })
		whole := fillingMessages(t, logOfLines("oak.log", lines))
		require.Len(t, whole, 1)
		require.Equal(t, seconds*82/100, whole[0].Count)

		for _, cut := range []int{1, tenth, 2 * tenth, 5 * tenth, 9 * tenth, seconds - 1} {
			t.Run(fmt.Sprintf("%d lines, cut at %d", seconds, cut), func(t *testing.T) {
				rotated := fillingMessages(t, logOfLines("oak.log.1", lines[:cut]), logOfLines("oak.log", lines[cut:]))
				require.Len(t, rotated, 1)
				assert.Equal(t, whole[0].Count, rotated[0].Count)
				assert.Equal(t, whole[0].From, rotated[0].From)
				assert.Equal(t, whole[0].To, rotated[0].To)
			})
		}
	}
}

func TestAMessageThatFillsALogIsNotCountedInThatOfAnotherNode(t *testing.T) {
	oak := logOfLines("oak.log", infoLines(1000, func(int) bool { return true }))
	elm := logOfLines("elm.log", infoLines(1000, func(i int) bool { return i%10 == 0 }))
	elm.data = bytes.ReplaceAll(elm.data, []byte(".000000  4100"), []byte(".500000  4200")) // Equal lines would be copies.
	found := fillingMessages(t, oak, elm)
	require.Len(t, found, 1)
	assert.Equal(t, 1000, found[0].Count)
}

func TestCopiesOfAMessageThatFillsALogAreCountedOnce(t *testing.T) {
	lines := infoLines(1000, func(int) bool { return true })
	for name, pieces := range map[string][2][]string{
		"the pieces overlap":   {lines[:600], lines[400:]},
		"one is in the other":  {lines[300:400], lines},
		"the files are copies": {lines, lines},
	} {
		t.Run(name, func(t *testing.T) {
			found := fillingMessages(t, logOfLines("oak.log.1", pieces[0]), logOfLines("oak.log", pieces[1]))
			require.Len(t, found, 1)
			assert.Equal(t, 1000, found[0].Count)
		})
	}
}

func TestARotationWithinOneStampLosesNoLine(t *testing.T) {
	lines := infoLines(1000, func(int) bool { return true })
	lines[500] = strings.Replace(lines[499], "4100", "4101", 1)
	found := fillingMessages(t, logOfLines("oak.log.1", lines[:500]), logOfLines("oak.log", lines[500:]))
	require.Len(t, found, 1)
	assert.Equal(t, 1000, found[0].Count)
}

func TestABurstThatFillsOnePieceDoesNotFillTheLog(t *testing.T) {
	lines := infoLines(1000, func(i int) bool { return i < 100 })
	assert.Empty(t, fillingMessages(t, logOfLines("oak.log.1", lines[:100]), logOfLines("oak.log", lines[100:])))
}
