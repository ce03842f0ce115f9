package unittest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/live"
)

func TestCheckingAsTheRunGrowsFindsWhatOneCheckWould(t *testing.T) {
	for id, commands := range map[string][]string{
		"kudu-live": {"pause M1", "crash ts-2", "create-table t", "open-table t masters=M1", "resume M1 first=client",
			"split M2 ts-1", "restart ts-2", "wipe-server ts-3", "split M3", "create-table u within=1s", "heal"},
		"sandbox-etcd": {"workload x", "split A", "get x serializable at=A", "heal", "split B", "pause C", "heal", "resume C"},
	} {
		sc, err := scenes.Find(id)
		require.NoError(t, err)
		script, err := sc.Run(scenes.Options{})
		require.NoError(t, err)
		run, err := live.Replay(script, script.Journal)
		require.NoError(t, err)
		for _, text := range commands {
			command, err := engine.ParseCommand(text)
			require.NoError(t, err)
			require.NoError(t, run.Do(command))
			for range 4 {
				run.Reach(engine.Position{At: run.Present().At + 700_000})
				got, want := run.Check(), check.Check(run.Trace())
				require.Equal(t, want.Findings, got.Findings, text)
				require.Equal(t, want.Linearizable, run.Linearizable(), text)
				require.Equal(t, check.OutcomeOf(run.Trace(), want.Findings), got.Outcome, text)
				require.Equal(t, check.Checkable(run.Trace()), got.Checkable, text)
				require.Len(t, trace.Operations(run.Trace()), got.Operations, text)
			}
		}
		require.NotEmpty(t, run.Check().Findings, id)
	}
}
