package kudutest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

func TestATabletIsScriptedAsTheMastersAre(t *testing.T) {
	for name, script := range map[string]string{
		"a server has a role in each tablet": `expect role ts-1 leader of orders #1 ` +
			`and role ts-1 of orders #3 follower : It leads one.
expect not role ts-1 follower of orders #2 and cell ts-1 of orders #2 replica/* absent : It has no part in another.`,

		"a name stays with its server": `let old = leader of orders #2
let next = second-follower of orders #2
transfer-leadership next of orders #2
wait for role ts-4 leader of orders #2 and role old follower of orders #2 within 100ms
enter-maintenance old
wait for cell M1 state/ts-2 maintenance`,

		"a choice waits for an election": `crash leader of orders #1
lead ts-4 of orders #1
wait for role ts-4 leader of orders #1`,

		"the last choice wins": `lead ts-2 of orders #1
lead ts-1 of orders #1
wait 5s
expect role ts-1 leader of orders #1 : ts-1 leads again.`,

		"a campaign does not depose a live leader": `mark asked
campaign ts-2 of orders #1
wait 3s
expect received ts-1 pre-vote from ts-2 since asked and role ts-1 leader of orders #1 : ts-1 still leads.`,

		"a replica moves": `crash M1 M2 M3
add-replica ts-3 of orders #1
wait for role ts-3 follower of orders #1
remove-replica ts-2 of orders #1
restart M1 M2 M3
wait for cell ts-2 of orders #1 replica/* tombstone and tablets healthy`,

		"a tombstone's vote elects the leader that repairs it": `crash ts-1
tombstone-replica ts-2 of orders #1
wait for role ts-4 leader of orders #1
expect cell ts-2 of orders #1 replica/* tombstone and cell ts-2 of orders #1 voted* ts-4 : The tombstone has voted.
wait for role ts-2 follower of orders #1`,

		"a tombstone denies its vote to a shorter log": `crash ts-4
write-row orders
wait for answered write orders OK
crash ts-1
tombstone-replica ts-2 of orders #1
restart ts-4
wait 30s
expect not role ts-4 leader of orders #1 : As leader it would lose the row.`,

		"maintenance waits for a master": `crash M1 M2
enter-maintenance ts-1
wait 5s
expect cell M3 state/* absent : Nothing is stored without a majority.
restart M2
wait for cell M2 state/ts-1 maintenance and cell M3 state/ts-1 maintenance`,

		"maintenance fails without a master, and can be asked for again": `crash M1 M2 M3
enter-maintenance ts-1
wait 61s
mark back
restart M1 M2 M3
wait for ready leader since back
wait 5s
expect cell leader state/* absent : The command has given up.
enter-maintenance ts-1
wait for cell leader state/ts-1 maintenance`,

		"a copy is not needed while the log is whole": `mark down
crash ts-4
write orders 9
wait 2s
collect-log ts-2 of orders #1
restart ts-4
wait for cell ts-4 of orders #1 replica/* *, 3 rows
expect not tablets copying since down and not tablets healthy since down : Only the leader's log counts.`,

		"a tablet of tombstones is unavailable": `tombstone-replica ts-1 of orders #1
tombstone-replica ts-2 of orders #1
tombstone-replica ts-4 of orders #1
wait 5s
expect tablets unavailable : Its rows are lost.
delete-table orders
wait for answered delete orders OK and tablets healthy`,

		"the last running replica answers a scan, but takes no write": `write orders 9
wait 2s
read-rows orders
wait for answered scan orders 9 rows
mark down
crash ts-1 ts-2
read-rows orders
wait for answered scan orders 9 rows since down
may-time-out write orders 1 within=10s
wait for answered write orders TimedOut since down within 11s`,

		"a master steps down": `mark asked
step-down leader
wait for steps-down M1 since asked and ready leader since asked`,
	} {
		t.Run(name, func(t *testing.T) {
			for seed := uint64(1); seed <= seeds(t); seed++ {
				runScript(t, script, scenes.Options{Seed: seed, Details: seed == 1})
			}
		})
	}
}

func TestALineAboutAReplicaThatCouldNeverWorkIsAMistake(t *testing.T) {
	for line, want := range map[string]string{
		"lead ts-1":                           "want lead MASTER, or lead TSERVER of TABLE #N",
		"lead ts-1 of orders":                 "TSERVER of TABLE #N",
		"add-replica ts-1 of orders #0":       "N counts from 1",
		"add-replica":                         "want add-replica TSERVER of TABLE #N",
		"step-down M1 of orders #1":           "want a tablet server",
		"wipe leader of orders #1":            "is not a master",
		"wait for role ts-1 leader":           "ts-1 of TABLE #N",
		"wait for ready ts-1 of orders #1":    "want role ts-1 of orders #1 leader",
		"workload orders every=0s":            "at least 10ms",
		"repeat 2 : mark again":               "mark cannot be repeated",
		"repeat 1000000000 : wait 1s":         "the script has more than",
		"repeat twice : crash ts-1 ; wait 1s": "want a number",
	} {
		_, err := scenes.Parse("own.scene", []byte(measuredCluster+line+"\n"))
		assert.ErrorContains(t, err, want, line)
	}
}

func TestACommandThatDoesNotFitTheTabletIsRefused(t *testing.T) {
	for script, want := range map[string]string{
		"lead ts-1 of users #1":                     "there is no table users",
		"lead ts-1 of orders #4":                    "the table has 3 tablets",
		"lead ts-3 of orders #1":                    "ts-3 has no replica of orders #1",
		"step-down ts-2 of orders #1":               "ts-2 does not lead orders #1",
		"remove-replica leader of orders #1":        "a leader does not remove itself",
		"add-replica ts-2 of orders #1":             "it is a member already",
		"crash ts-1\npause leader of orders #1":     "nobody leads orders #1 now",
		"pause ts-1\nadd-replica ts-3 of orders #1": "is not running",
		"workload users":                            "there is no table users",
		"stop-workload":                             "no client has a workload",
	} {
		scene, err := scenes.Parse("own.scene", []byte(measuredCluster+script+"\n"))
		require.NoError(t, err)
		run, err := scene.Run(scenes.Options{})
		require.NoError(t, err)
		require.Len(t, run.Refused, 1, script)
		assert.Contains(t, run.Refused[0].Why, want)
	}
}
