package scenes

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes/proofread"
)

const proofed = `-- scene --
id x
title X
system kudu
-- cluster --
masters alpha beta gamma
clients client
-- variants --
default clean linearizable As it is.
careful clean linearizable read=read-index With a check.
-- settings --
machine idle
hold = 2s How long.
-- script --
lead alpha
let first = leader
stop ready first
caption {first} leads.
show log first
ask Who leads next?
because Any follower may.
option role beta leader : beta
option otherwise : Another.
mark paused
your-turn pause first : Pause {first}.
wait $hold after paused
[careful] resume first
stop steps-down first since paused within 5s
caption It is over, {since paused} later.
knob hold 1s 2s : The pause lasts
caption Drag it.
`

// briefly returns the mistakes of the proofed scene with some texts replaced.
func briefly(t *testing.T, pairs ...string) (lines []string) {
	t.Helper()
	source := proofed
	for i := 0; i < len(pairs); i += 2 {
		require.Contains(t, source, pairs[i])
		source = strings.Replace(source, pairs[i], pairs[i+1], 1)
	}
	_, err := Parse("x.scene", []byte(source))
	for _, m := range MistakesOf(err) {
		what, _, _ := strings.Cut(m.Brief(), ": want ")
		lines = append(lines, fmt.Sprint(m.Line, " ", what))
	}
	return lines
}

func TestEachTypoIsOneMistakeWithTheWordThatWasMeant(t *testing.T) {
	require.Empty(t, briefly(t))
	var pairs, all []string
	for _, c := range [][3]string{
		{"title X", "titel X", `3 unknown key "titel": did you mean title?`},
		{"system kudu", "system kudo", `4 unknown system "kudo": did you mean kudu?`},
		{"masters", "master", `6 unknown kind of node "master": did you mean masters?`},
		{"default clean", "default claen", `9 unknown outcome "claen": did you mean clean?`},
		{"=read-index", "=readindex", `10 setting read: unknown value "readindex": did you mean read-index?`},
		{"-- settings", "-- setings", `11 unknown section "setings": did you mean settings?`},
		{"machine", "maschine", `12 unknown setting "maschine": did you mean machine?`},
		{"lead alpha", "lead Alpha", `15 unknown node "Alpha": did you mean alpha?`},
		{"let first", "lett first", `16 unknown command "lett": did you mean let?`},
		{"stop ready", "stpo ready", `17 unknown command "stpo": did you mean stop?`},
		{"caption {first}", "captoin {first}", `18 unknown word "captoin": did you mean caption?`},
		{"show log first", "show log frist", `19 show: unknown node "frist": did you mean first?`},
		{"option otherwise", "option otherwize", `23 condition "otherwize": did you mean otherwise?`},
		{"turn pause", "turn puase", `25 unknown command "puase": did you mean pause?`},
		{"$hold", "$hodl", `26 wait: "hodl" is no setting of the scene: did you mean hold?`},
		{"after paused", "after pasued", `26 wait: there is no mark "pasued" above: did you mean paused?`},
		{"[careful]", "[carefull]", `27 unknown variant "carefull" of x: did you mean careful?`},
		{"steps-down", "step-down", `28 condition "step-down first since paused": did you mean steps-down?`},
		{"{since paused}", "{since pausd}", `29 caption: unknown placeholder "{since pausd}": did you mean paused?`},
	} {
		assert.Equal(t, []string{c[2]}, briefly(t, c[0], c[1]))
		pairs, all = append(pairs, c[0], c[1]), append(all, c[2])
	}
	assert.Equal(t, all, briefly(t, pairs...), "all at once")
	assert.Equal(t, []string{`28 unknown word "withn": did you mean within?`}, briefly(t, "within", "withn"))
}

func TestNothingFollowsFromALineThatCannotBeCorrected(t *testing.T) {
	for _, c := range [][3]string{
		{"title X", "title", `3 "title" has no value`},
		{"clients client", "customers client", `7 unknown kind of node "customers"`},
		{"careful clean", "careful fine", `10 unknown outcome "fine"`},
		{"hold = 2s", "hold = long", `13 setting hold: "long" is not a duration`},
		{"first = leader", "first = king", `16 unknown node "king"`},
		{"stop ready first", "stop happy first", `17 condition "happy first"`},
		{"stop ready first", "halt ready first", `17 unknown command "halt"`},
		{"caption {first}", "caption {nobody}", `18 caption: unknown placeholder "{nobody}"`},
		{"caption {first} leads.", "", `17 the stop has no caption`},
		{"ask Who", "ask within soon : Who", `20 ask: "soon" is not a duration`},
		{"role beta leader", "role beta king", `22 unknown role "king"`},
		{"mark paused", "mark paused now", `24 mark`},
		{"stop steps-down", "halt steps-down", `28 unknown command "halt"`},
		{"knob hold 1s 2s", "knob hold 1s", `30 knob`},
	} {
		assert.Equal(t, []string{c[2]}, briefly(t, c[0], c[1]), c[1])
	}
	assert.Equal(t, []string{`16 unknown node "king"`, `22 unknown role "king"`, `27 unknown command "wake"`,
		`32 the scene has no id: a line such as "id my-scene" is expected in its section scene`},
		briefly(t, "id x", "", "first = leader", "first = king", "beta leader", "beta king", "resume first", "wake beta"))
}

func TestTheFirstLineOfAnErrorIsTheOneThatParseGives(t *testing.T) {
	paths, err := filepath.Glob("testdata/broken/*.scene")
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		source, err := os.ReadFile(path)
		require.NoError(t, err)
		_, body, _ := strings.Cut(string(source), "\n")
		_, err = Parse("x.scene", []byte("\n"+body))
		lines := ErrorLines(err)
		first := regexp.MustCompile(`did you mean \S+\? \((want .*)\)$`).ReplaceAllString(lines[0], "$1")
		assert.Equal(t, err.Error(), first, path)
		assert.Empty(t, lines[1:], path)
	}
}

func TestALongListOfMistakesSaysThatItEndsEarly(t *testing.T) {
	lines := briefly(t, "lead alpha\n", strings.Repeat("puase alpha\n", 1000))
	require.Len(t, lines, proofread.MostMistakes+1)
	assert.Equal(t, "45 there are more mistakes from here on: correct those above first", lines[proofread.MostMistakes])
}

func FuzzMistakes(f *testing.F) {
	f.Add(proofed)
	f.Add(strings.NewReplacer("stop", "stpo", "= leader", "= king", "ask", "").Replace(proofed))
	f.Add(strings.ReplaceAll(string(read("challenge-lost-entry.scene")), "mode", "#"))
	f.Add(strings.ReplaceAll(string(read("kudu-3266-recorded.scene")), "mark", "marc"))
	f.Fuzz(func(t *testing.T, source string) {
		_, err := Parse("x", []byte(source))
		if err == nil || len(source) > MaxFileBytes {
			return
		}
		require.NotEmpty(t, MistakesOf(err))
		for _, line := range ErrorLines(err) {
			require.Regexp(t, `^x:\d+: [^\n]+$`, line)
		}
	})
}
