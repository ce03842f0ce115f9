package scenes

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
)

// A recorded scene is as documented only when each of its stops is in the logs, to the client that it names.
func TestARecordedSceneKeepsItsWord(t *testing.T) {
	played := run(t, written(t, `stop ready leader
  caption  {leader} leads.
create-table table-1
stop answered create table-1 OK
  caption  It is there.
`), Options{})
	leader := played.Trace.Node(trace.Operations(played.Trace)[0].Server).ID
	for last, documented := range map[string]bool{
		"answered create table-1 OK to client":    true,
		"answered create table-1 OK to A":         false,
		"answered create table-1 OK by " + leader: true,
		"answered create table-1 OK by client":    false,
		"answered create table-1 AlreadyExists":   false,
	} {
		s, err := Parse("recorded.scene", []byte(strings.Replace(`-- scene --
id recorded
title Recorded
system kudu
kind recorded
-- variants --
default clean linearizable As it was.
-- script --
stop LAST
  caption  A client is answered.
`, "LAST", last, 1)))
		require.NoError(t, err)
		r, err := s.Play(played.Trace, "")
		require.NoError(t, err, last)
		require.Equal(t, documented, r.Stops[0].Occurred, last)
		require.Equal(t, documented, r.AsDocumented, last)
	}
}

func TestARecordingIsJudgedByTheSameConditions(t *testing.T) {
	for _, c := range []struct {
		scene, variant, condition string
		occurs                    bool
	}{
		{"kudu-3266", "default", "wrong-answer", true},
		{"kudu-3266", "read-index", "wrong-answer", false},
		{"kudu-3266", "default", "two-leaders since start", true},
		{"raft-leader-election", "cut-off", "two-leaders since start", false},
		{"raft-leader-election", "default", "elections 2 since start", true},
		{"raft-leader-election", "default", "elections 9 since start", false},
		{"kudu-server-dies", "default", "tablets copying", true},
		{"kudu-tablets", "default", "tablets copying", false},
	} {
		t.Run(c.scene+" "+c.variant+" "+c.condition, func(t *testing.T) {
			logs := run(t, find(t, c.scene), Options{Variant: c.variant}).Trace
			s, err := Parse("recorded.scene", []byte(recordedHead+"stop "+c.condition+" within 10m\n  caption  It is so.\n"))
			require.NoError(t, err)
			r, err := s.Play(logs, "")
			require.NoError(t, err)
			require.Equal(t, c.occurs, r.Stops[0].Occurred)
			require.Equal(t, c.occurs, int(r.Stops[0].Event) < len(logs.Events)-1, "it stops where the condition comes true")
		})
	}

	_, err := Parse("recorded.scene", []byte(recordedHead+"expect leaderless 1s since start : Nobody led.\n"))
	require.ErrorContains(t, err, "leaderless: a recorded scene cannot ask for it")
}

const recordedHead = `-- scene --
id recorded
title Recorded
system kudu
kind recorded
-- variants --
default clean linearizable As it was.
-- script --
mark start
`
