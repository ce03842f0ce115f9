package navigator

import (
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/session"
)

// news returns each sentence that a learner reads from an event to the present. Sentences of the second line are
// indented.
func (v viewer) news(from int) (told []string) {
	var main, aside string
	for event, last := from, v.ShortState().Events; event <= last; event++ {
		v.Session().Player.SeekEvent(protocol.EventID(event))
		var state protocol.State // Building a whole state for every event would be slow.
		v.Session().Run.DescribePlace(&state, v.Session().Player)
		news := state.News
		if news == nil {
			continue
		}
		if news.Main.Text != main {
			main, aside = news.Main.Text, ""
			told = append(told, map[bool]string{true: "✗ "}[news.Main.Wrong]+main)
		}
		if news.Aside != nil && news.Aside.Text != aside {
			aside = news.Aside.Text
			told = append(told, "  "+map[bool]string{true: "✗ "}[news.Aside.Wrong]+aside)
		}
	}
	return told
}

// Each case opens a scene and gives commands. It expects everything that the Learn layout says while the run plays.
// Rewrite with -rewrite.
func TestTheNewsOfALiveRun(t *testing.T) {
	datadriven.RunTest(t, "testdata/news.txt", func(t *testing.T, d *datadriven.TestData) string {
		v, stop, after := viewer{inLearn(t, d.Cmd), t}, 0, ""
		if d.MaybeScanArgs(t, "stop", &stop) {
			v.do(script{Type: "seek", Step: &stop})
		}
		if d.MaybeScanArgs(t, "after", &after) {
			v.script(after)
		}
		from := v.ShortState().Event
		v.script(strings.Split(d.Input, "\n")...)
		v.show(v.current, false)
		return strings.Join(v.news(from+1), "\n")
	})
}

func TestLearnSpeaksPlainlyInEverySandboxAndChallenge(t *testing.T) {
	testsize.NeedsFull(t)
	const jargon = `\b[0-9a-f]{4}\b|TimedOut|NotFound|Exception|pre-vote|returns|_`
	for _, sc := range scenes.Outlines() {
		if !sc.Sandbox {
			continue
		}
		v := viewer{inLearn(t, sc.ID), t}
		from, first := v.ShortState().Event, v.ShortState().Nodes[0].ID
		for round := range 2 {
			v.wait(4e6)
			for _, request := range v.Session().Menus().Requests("", "") {
				v.script(request.Command, "1s")
			}
			if round == 0 && sc.Challenge == nil {
				v.script("crash " + first)
			}
		}
		require.True(t, slices.ContainsFunc(v.Session().Trace().Events, isReceipt), "%s ran", sc.ID)
		v.show(v.current, false)
		for _, text := range v.news(from) {
			assert.NotRegexp(t, jargon, text, sc.ID)
		}
		present := v.ShortState().Events
		for v.Session().Player.SeekEvent(protocol.EventID(from)); v.ShortState().Event < present; {
			v.do(script{Type: "step", Unit: session.UnitChange})
			if v.ShortState().Latest != nil {
				assert.NotRegexp(t, jargon, v.ShortState().Latest.Text, sc.ID)
			}
		}
	}
}

// A lesson on Raft runs on Kudu's masters, but has introduced neither them nor their catalog.
func TestASceneWithoutCatalogIsToldAsAPlainRaftGroup(t *testing.T) {
	const wordsOfKudu = `(?i)master|catalog`
	told := func(id string) string {
		v := viewer{inLearn(t, id), t}
		v.do(script{Type: "seek", Step: new(2)})
		from, all := v.ShortState().Event, []string{}
		for _, line := range []string{"crash B", "crash C", "create-table t within=2s", "restart B", "restart C", "pause A", "resume A"} {
			v.script(line, "4s")
			for _, trouble := range v.ShortState().Live.Troubles {
				all = append(all, trouble.Text, trouble.Outlook)
			}
		}
		v.show(v.current, false)
		return strings.Join(append(all, v.news(from+1)...), "\n")
	}
	plain := told("raft-partition")
	assert.NotRegexp(t, wordsOfKudu, plain)
	assert.Contains(t, plain, "The cluster has no majority")
	assert.Contains(t, plain, "No write can succeed.")
	assert.Contains(t, plain, "asks the cluster")

	kudu := told("kudu-3266")
	assert.Contains(t, kudu, "The masters have no majority")
	assert.Contains(t, kudu, "The catalog cannot change.")
	assert.Contains(t, kudu, "asks the masters")
}

func TestTheNewsGoesBackWithTheCursor(t *testing.T) {
	v := viewer{inLearn(t, "kudu-live"), t}
	assert.Nil(t, v.ShortState().News, "the opening text stays until something is done")
	v.script("3s")
	assert.Nil(t, v.ShortState().News)
	v.script("crash M1", "1ms")
	crashed, then := v.ShortState().News, v.ShortState().AtUs
	v.script("10s")
	require.Contains(t, v.ShortState().News.Main.Text, "is elected")
	v.do(script{Type: "seek", AtUs: &then})
	assert.Equal(t, crashed, v.ShortState().News)
	v.do(script{Type: "seek", AtUs: new(trace.Time(0))})
	assert.Nil(t, v.ShortState().News)
}

func TestOnlyAStoreWithALocalReadOffersOne(t *testing.T) {
	local := func(all []protocol.Shortcut) string {
		isLocal := func(s protocol.Shortcut) bool { return strings.HasPrefix(s.Label, "Local read") }
		if i := slices.IndexFunc(all, isLocal); i >= 0 {
			return all[i].Command
		}
		return ""
	}
	menus := store(t).Session().Menus()
	assert.Equal(t, "get x serializable by=client within=5s", local(menus.Common("")))
	assert.Equal(t, "get x serializable at=B by=client within=5s", local(menus.Common("B")))
	assert.Empty(t, local(inLearn(t, "sandbox").Session().Menus().Common("")))
	assert.Empty(t, local(inLearn(t, "cassandra-live").Session().Menus().Common("")))
}
