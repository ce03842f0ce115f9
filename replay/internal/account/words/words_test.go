package words

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
)

const (
	second = 1_000_000
	noon   = corrected.Time(1_795_262_400 * second)
)

func writer(names ...string) *Writer {
	var nodes []roster.Node
	for _, name := range names {
		nodes = append(nodes, roster.Node{Name: name})
	}
	return New(nodes, true, true)
}

func TestEachKindHasOnePattern(t *testing.T) {
	assert.Equal(t, int(claim.Kinds)-1, len(causeSentences)+len(failureSentences)+len(findingSentences)+len(summarySentences)+len(tableSentences)+
		len(stopSentences)+len(observationSentences))
	for k := claim.None + 1; k < claim.Kinds; k++ {
		p := pattern(k)
		require.NotEmpty(t, p, "kind %d", k)
		assert.Equal(t, strings.Count(p, "{"), strings.Count(p, "}"), p)
		assert.Equal(t, strings.Count(p, "["), strings.Count(p, "]"), p)
		assert.NotRegexp(t, `\{\d`, p, "values have names")
	}
}

// A value would silently be dropped if no pattern used its name, or if a built-in name such as "nodes" shadowed it.
func TestEachValueHasANameThatPatternsUse(t *testing.T) {
	var patterns strings.Builder
	for k := range claim.Kinds {
		patterns.WriteString(pattern(k) + stopNotes[k] + stopLabels[k])
	}
	files, err := filepath.Glob("../../*/*/*.go")
	require.NoError(t, err)
	given := 0
	for _, file := range files {
		source, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, m := range regexp.MustCompile(`\bWith\("(\w+)"`).FindAllSubmatch(source, -1) {
			name := string(m[1])
			_, hidden := part(&claim.Claim{}, name)
			assert.False(t, hidden, "%s in %s", name, file)
			assert.True(t, regexp.MustCompile(`\{!?`+name+`[:}]`).MatchString(patterns.String()), "%s in %s", name, file)
			given++
		}
	}
	assert.Greater(t, given, 100)
}

func TestABoundIsNeverDropped(t *testing.T) {
	at := func(seconds corrected.Time, b claim.Bound) claim.Moment {
		return claim.Moment{At: noon + seconds*second, Bound: b}
	}
	for want, s := range map[string]claim.Span{
		"A was shut down cleanly and was down for 5 s":          {From: at(0, claim.Exact), To: at(5, claim.Exact)},
		"A was shut down cleanly and was down for about 5 s":    {From: at(0, claim.About), To: at(5, claim.Exact)},
		"A was shut down cleanly and was down for at least 5 s": {From: at(0, claim.Noticed), To: at(5, claim.Exact)},
		"A was shut down cleanly and was down for at most 5 s":  {From: at(0, claim.Lower), To: at(5, claim.Exact)},
		"A was shut down cleanly":                               {From: at(0, claim.Noticed), To: at(5, claim.Upper)},
		"A was shut down cleanly, and the logs show no restart": claim.Unended(at(0, claim.Exact), noon+5*second),
	} {
		assert.Equal(t, want, writer("A").Text(claim.New(claim.ShutDown).Of(0).Over(s)))
	}
	w := writer("A")
	assert.Equal(t, "A crashed or was killed (inferred)", w.Text(claim.New(claim.Crashed).Of(0).Known(claim.Absent)))
	assert.Equal(t, "the leader changed at least twice", w.Text(claim.New(claim.ChangedOften).
		With("count", claim.Count{N: 2, Bound: claim.Lower})))
	bounds := map[string]claim.Bound{
		"At 12:00:00 UTC":    claim.Exact,
		"After 12:00:00 UTC": claim.Lower,
		"By 12:00:00 UTC":    claim.Upper,
	}
	for want, b := range bounds {
		assert.Equal(t, want+" no cause was recognised.", w.Zoned().Sentence(claim.New(claim.Dated).
			With("when", at(0, b)).
			With("what", claim.New(claim.Unrecognised))))
	}
}

func TestNamesAreAsShortAsTellsThemApart(t *testing.T) {
	for want, names := range map[string][]string{
		"m1 m2":                          {"m1", "m2"},
		"ip-10-0-1-5 ip-10-0-2-7":        {"ip-10-0-1-5.eu-west-1.compute.internal", "ip-10-0-2-7.eu-west-1.compute.internal"},
		"master-0 master-1":              {"ci-op-9d3f-a81c-x7k2p-master-0", "ci-op-9d3f-a81c-x7k2p-master-1"},
		"alpha":                          {"alpha.cluster.example.internal"},
		"etcd etcd.a.example.internal.x": {"etcd", "etcd.a.example.internal.x"},
	} {
		assert.Equal(t, want, strings.Join(writer(names...).names, " "))
	}
}

// If other stages formatted numbers, one of them would sooner or later omit an "about" or an "at least".
func TestNoOtherStageFormatsAFigure(t *testing.T) {
	for stage := range strings.FieldsSeq("claim evidence pause cause leadership analyze incidents observe summary verify") {
		files, err := filepath.Glob(filepath.Join("..", "..", "*", stage, "*.go"))
		require.NoError(t, err)
		require.NotEmpty(t, files, stage)
		for _, name := range files {
			source, err := os.ReadFile(name)
			require.NoError(t, err)
			file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.ImportsOnly)
			require.NoError(t, err)
			for _, imported := range file.Imports {
				assert.NotContains(t, []string{`"fmt"`, `"strconv"`, `"time"`}, imported.Path.Value, name)
			}
			assert.NotRegexp(t, `trace\.(Duration|Counted)\(|check\.Roughly\(|format\.Number\(`, string(source), name)
		}
	}
}

// A pattern with such words would bypass the check that its logs are whole.
func TestOnlyDenialsSayThatNothingHappened(t *testing.T) {
	denies := regexp.MustCompile(`No incident|no fault|throughout|remained|all that time|until the (logs end|end)|known to be down`)
	found := 0
	for k := range claim.Kinds {
		if _, isDenial := k.Denial(); denies.MatchString(pattern(k) + shortSentences[k]) {
			assert.True(t, isDenial, pattern(k))
			found++
		}
	}
	assert.Greater(t, found, 10)
}

func TestEveryClaimInsideAnotherIsLimited(t *testing.T) {
	withoutDenials := func(c claim.Claim) claim.Claim {
		if _, isDenial := c.Kind.Denial(); isDenial {
			return claim.Claim{}
		}
		return c
	}
	says := claim.New(claim.InDetail).
		With("parts", claim.Claims{claim.New(claim.WasDown).Of(0), claim.New(claim.RemainedLeader).Of(1)})
	assert.Equal(t, "m1 was down. m2 remained leader.", writer("m1", "m2").Sentence(says))
	assert.Equal(t, "m1 was down.", writer("m1", "m2").LimitedBy(withoutDenials).Sentence(says))
}

func TestNoPatternHasASemicolon(t *testing.T) {
	for k := range claim.Kinds {
		assert.NotContains(t, pattern(k)+shortSentences[k]+stopNotes[k], ";")
	}
}

func TestASentenceMarksItsDoubtOnce(t *testing.T) {
	crash := claim.New(claim.Crashed).Of(0).Known(claim.Absent)
	pause := claim.New(claim.Paused).Of(1).Known(claim.Inferred)
	says := claim.New(claim.HarmBecause).
		With("harms", claim.Claims{claim.New(claim.NoLeader)}).
		With("faults", claim.Claims{crash, pause}).
		With("explained", claim.Flag(true))
	assert.Equal(t, "There was no leader, because m1 crashed or was killed, and because m2 was paused (inferred).",
		writer("m1", "m2").Sentence(says))
}

func TestTheTextOfALogCannotEndASentence(t *testing.T) {
	says := claim.New(claim.RawError).With("error", claim.Quote("a. b"+sentenceBreak+"c"+inferredMark))
	assert.Equal(t, "the error was: a. b\uFFFDc\uFFFD", writer().Text(says))
}
