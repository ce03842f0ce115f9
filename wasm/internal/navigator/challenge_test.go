package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// attempts returns, for each challenge, the solution that its last hint gives and an attempt that narrowly fails.
func attempts() map[string]struct{ solves, misses []string } {
	return map[string]struct{ solves, misses []string }{
		"challenge-lost-entry": {
			[]string{"split A", "create-table t masters=A", "6s", "heal", "6s"},
			[]string{"create-table t", "1s", "split A", "6s", "heal", "6s"}},
		"challenge-stale-answer": {
			[]string{
				"split A", "→ is elected in term 2", "1s", "create-table t masters=B,C", "1s",
				"open-table t masters=A", "1s",
			},
			[]string{"split A", "6s", "open-table t masters=A", "1s", "create-table t masters=B,C", "1s"}},
		"challenge-stuck-alter": {
			[]string{
				"transfer-leadership M2", "5s", "create-table t", "5s", "transfer-leadership M1", "5s",
				"alter-table t rename-to u", "40s",
			},
			[]string{"create-table t", "5s", "transfer-leadership M2", "20ms", "alter-table t rename-to u within=200ms", "40s"}},
		"challenge-lost-disk": {
			[]string{"restart B", "5s", "remove-master C", "5s", "restart C", "2s", "add-master C", "5s"},
			[]string{
				"restart B", "restart C", "20s", "crash C", "remove-master C", "4s", "remove-master B", "4s",
				"restart C", "4s", "add-master C", "4s",
			}},
		"challenge-lose-leader": {
			[]string{"stall-disk A 3s", "put x 1", "4s"},
			[]string{"stall-disk A 3s", "10s", "stall-disk A 0s", "slow-disk A 500ms", "put x 1", "10s"}},
		"challenge-stale-lease": {
			[]string{
				"clock-rate A 1", "4s", "split A", "20s", "create-table t masters=B,C", "1s",
				"open-table t masters=A", "1s",
			},
			[]string{
				"pause A", "split A", "20s", "create-table t masters=B,C", "1s", "resume A",
				"open-table t masters=A", "5s",
			}},
		"challenge-both-writes": {
			[]string{
				"forget node1 node4", "partition node4 node2", "partition node1 node3", "insert 0 red at=node4",
				"3s", "insert 0 blue at=node1", "3s",
			},
			[]string{
				"partition node4 node2", "partition node1 node3", "insert 0 red at=node4", "3s",
				"insert 0 blue at=node1", "3s",
			}},
	}
}

func TestEveryChallengeIsSolvedByItsSolutionAlone(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	for _, sc := range scenes.Catalogue() {
		if sc.Challenge == nil {
			continue
		}
		t.Run(sc.ID, func(t *testing.T) {
			tries := attempts()[sc.ID]
			v := open(t, script{Scene: sc.ID})
			for _, lines := range [][]string{{"120s"}, tries.misses} {
				v.script(lines...)
				require.False(t, v.State().Challenge.Solved, "%v", lines)
				v.do(script{Type: "reset"})
			}
			v.script(tries.solves...)
			solved := v.State()
			require.True(t, solved.Challenge.Solved)

			trainer := open(t, script{Scene: sc.ID, From: solved.Live.From, Do: v.Lesson().Do, Until: solved.Live.Until})
			assert.Equal(t, solved.TraceHash, trainer.State().TraceHash)
			assert.Equal(t, solved.Challenge, trainer.State().Challenge)
			trainer.do(script{Type: "seek", AtUs: new(trainer.Session().Run.(*runs.Live).Script().End.At)})
			assert.False(t, trainer.State().Challenge.Solved, "before it was solved")
		})
	}
}

func TestAChallengeAllowsOnlyItsActions(t *testing.T) {
	v := open(t, script{Scene: "challenge-stuck-alter"})
	const refusal = "“Crash” is not part of this challenge: it allows “Create table”, “Alter table” or “Transfer leadership here”"
	for _, x := range []script{
		{Type: "act", Text: "crash M1"}, {Type: "command", Text: "crash M1"},
		{Type: "open", Do: []string{"5s crash M1"}}, {
			Type: "open", Acts: []protocol.Act{{After: len(v.Session().Trace().Events) + 9, Text: "crash M1"}},
		},
	} {
		assert.ErrorContains(t, v.try(x), refusal)
	}
	for _, a := range v.Session().Menus().For(protocol.Target{Node: "M2"}) {
		assert.Equal(t, "transfer-leadership", a.Verb)
	}
	const early = "the challenge has not begun"
	assert.ErrorContains(t, v.try(script{Type: "open", From: "3@0s", Until: "9s"}), early)
	assert.ErrorContains(t, v.try(script{Type: "open", Do: []string{"1s create-table t"}}), early)
	v.do(script{Type: "seek", Event: new(3)})
	assert.ErrorContains(t, v.try(script{Type: "act", Text: "create-table t"}), early)
}

func TestAChallengeAllowsOtherFormsOfItsActions(t *testing.T) {
	v := open(t, script{Scene: "challenge-both-writes"})
	node := v.State().Nodes[0]
	drag := v.Session().Display.Split(draw.Point{Y: node.Y + 1}, draw.Point{X: 860, Y: node.Y + 1})
	require.Contains(t, drag, "split ")
	v.script(drag, "heal-link node1 node2", "isolate node3", "heal")

	var offered []string
	for _, a := range v.Session().Menus().For(protocol.Target{Node: "node1", Peer: "node2"}) {
		offered = append(offered, a.Verb)
	}
	assert.ElementsMatch(t, []string{"partition", "heal-link"}, offered)
	assert.EqualError(t, v.try(script{Type: "act", Text: "cut node1 node2"}),
		"“Cut one way” is not part of this challenge: it allows "+
			"“Insert if absent”, “Forget a node”, “Cut both ways” or “Heal all links”",
		"no number of cuts both ways makes a cut one way")
}

func TestARefusalNamesEveryActionAsItsMenuDoes(t *testing.T) {
	for _, sc := range scenes.Catalogue() {
		if sc.Challenge == nil {
			continue
		}
		v := open(t, script{Scene: sc.ID})
		refusal := sc.Challenge.Refuses(engine.Command{Verb: "explode"})
		require.ErrorContains(t, refusal, "“explode” is not part")
		labels := map[string]string{}
		for _, node := range append(v.State().Nodes, protocol.Node{}) {
			for _, a := range v.Session().Menus().For(protocol.Target{Node: node.ID}) {
				labels[a.Verb] = a.Label
			}
		}
		for _, verb := range sc.Challenge.Verbs {
			assert.ErrorContains(t, refusal, "“"+labels[verb]+"”", "%s: %s", sc.ID, verb)
		}
	}
}

// followGuide does what the last hint says, as slowly as a person, and returns how many actions that took.
func followGuide(t *testing.T, v viewer) (actions int) {
	for range 200 {
		c := v.ShortState().Challenge
		if c.Solved {
			return actions
		}
		require.Empty(t, c.Failure)
		require.False(t, c.Guide.Overdue, c.Guide.Text)
		if c.Guide.Command != "" {
			v.script(c.Guide.Command)
			actions++
		}
		v.script("700ms")
	}
	require.Fail(t, "the guide does not end")
	return 0
}

func TestTheLastHintSolvesEveryChallengeAlsoAfterAFailedAttempt(t *testing.T) {
	t.Parallel()
	failures := map[string]struct {
		lines []string
		why   string
	}{
		"challenge-lost-entry": {[]string{"split A", "6s", "heal", "3s"}, "A took no write while it was alone"},
		"challenge-stale-answer": {[]string{"create-table t", "1s", "split A", "6s", "open-table t masters=A", "1s"},
			"has the table, so its answer is right"},
		"challenge-stuck-alter": {[]string{"create-table t", "5s", "transfer-leadership M2", "5s", "alter-table t rename-to u",
			"5s"}, "A report had told M2"},
		"challenge-both-writes": {[]string{"insert 0 red at=node4", "3s", "insert 0 blue at=node1", "3s"}, "a node in common"},
		"challenge-lose-leader": {[]string{"slow-disk A 500ms", "put x 1", "3s"}, "before any follower timed out"},
		"challenge-stale-lease": {[]string{"split A", "20s", "create-table t masters=B,C", "1s",
			"open-table t masters=A within=1s", "2s"}, "no answer"},
		"challenge-lost-disk": {[]string{"restart C", "5s"}, ""},
	}
	for id, failed := range failures {
		t.Run(id, func(t *testing.T) {
			v := open(t, script{Scene: id})
			assert.LessOrEqual(t, 2*followGuide(t, v), 12, "an action takes two clicks")

			v = open(t, script{Scene: id})
			v.script(failed.lines...)
			assert.Contains(t, v.ShortState().Challenge.Failure, failed.why)
			v.do(script{Type: "retry", On: failed.why == ""})
			assert.Empty(t, v.ShortState().Challenge.Failure)
			followGuide(t, v)
		})
	}
}

func TestGoingBackKeepsWhatCanStillWork(t *testing.T) {
	v := open(t, script{Scene: "challenge-both-writes"})
	v.script("forget node1 node4", "partition node4 node2", "insert 0 red at=node1", "3s", "insert 0 blue at=node1", "3s")
	require.NotEmpty(t, v.ShortState().Challenge.Failure)
	v.do(script{Type: "retry"})
	assert.Equal(t, "Went back 2 actions, to where it can still work.", v.Page.Notice)
	assert.Len(t, v.Lesson().Do, 2)
	v.do(script{Type: "retry", On: true})
	assert.Len(t, v.Lesson().Do, 2, "from here the guide works")
}

func TestAChallengeOffersWhatItNeedsFirstAndWithoutAForm(t *testing.T) {
	labels := func(id, node string) (all []string) {
		for _, s := range open(t, script{Scene: id}).Session().Menus().Common(node) {
			all = append(all, s.Label)
		}
		return all
	}
	assert.Equal(t, "Transfer leadership here", labels("challenge-stuck-alter", "M2")[0])
	assert.Contains(t, labels("challenge-stuck-alter", "client"), "Alter table")
	assert.Subset(t, labels("challenge-both-writes", "node1"), []string{
		"Forget a node: node2", "Forget a node: node4", "Cut both ways: node3",
	})
	assert.NotContains(t, labels("cassandra-live", "node1"), "Forget a node: node4")
}

func TestTheGuidePassesOverWhatWasDoneInAnotherWay(t *testing.T) {
	v := open(t, script{Scene: "challenge-lost-entry"})
	v.script("split A", "create-table t", "8s")
	assert.Equal(t, "heal", v.ShortState().Challenge.Guide.Command)
}
