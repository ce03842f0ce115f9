package navigator

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/wasm/internal/protocol"
)

func TestAFaultOfSeveralNodesIsNarratedLinkedAndSaved(t *testing.T) {
	v := viewer{inLearn(t, "kudu-live"), t}
	for _, step := range []struct{ command, news string }{
		{"crash ts-1 ts-2 leader", "ts-1, ts-2 and M1 crash."},
		{"restart M1 ts-1 ts-2", "M1, ts-1 and ts-2 are restarted"},
		{"pause M2 ts-3", "M2 and ts-3 are paused."},
		{"resume M2 ts-3", "M2 and ts-3 are resumed"},
		{"crash ts-1", "ts-1 crashes."},
	} {
		v.script("1s", step.command, "1us")
		news := v.ShortState().News
		assert.Contains(t, news.Main.Text+cmp.Or(news.Aside, &news.Main).Text, step.news)
	}
	v.reproduces()
}

func TestTheCommandLineOffersFurtherNodes(t *testing.T) {
	menus := openSandbox(t, nil).Session().Menus()
	for line, want := range map[string]string{
		"crash A ":     "crash A B ",
		"resume A B ":  "resume A B C ",
		"resume B C f": "resume B C first=A ",
	} {
		assert.Equal(t, want, menus.Complete(line).Choices[0].Value)
	}
	assert.Empty(t, menus.Complete("isolate A ").Choices)
}

func TestATurnWithSeveralNodesIsTakenAtAnyOfThem(t *testing.T) {
	const scene = `-- scene --
id two
title Two crashes
system etcd
-- cluster --
members A B C
-- variants --
default clean linearizable Both followers crash.
-- script --
lead A
stop process A running
  caption A leads.
your-turn crash B C : Crash both followers.
stop process C crashed
  caption A is alone.
`
	v := open(t, script{Files: []protocol.File{{Name: "two.scene", Text: scene}}})
	v.do(script{Type: "seek", Step: new(1)})
	for command, is := range map[string]bool{"crash C B": true, "crash C": true, "crash A B": false, "crash": false} {
		assert.Equal(t, is, v.Session().Display.IsTurn(command), command)
	}
}
