package scenes

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/testsize"
)

// inKuduSandbox runs commands, each followed by a wait, in a cluster with three tablets and one spare server.
func inKuduSandbox(t *testing.T, seed uint64, wait string, commands ...string) *Run {
	script := "wait 4s\n" + strings.Join(append(commands, ""), "\nwait "+wait+"\n")
	return run(t, withSceneText(t, fromTestdata(t, "three-tablets"), "wait 4s\n", script), Options{Seed: seed, Details: true})
}

func lastOperation(r *Run) trace.Operation {
	all := trace.Operations(r.Trace)
	return all[len(all)-1]
}

func tableHealth(r *Run) query.Health {
	return new(query.TabletReader).Read(r.Trace).Tables()[0].At(trace.EventID(len(r.Trace.Events))).Health()
}

func TestRowsNeedAMasterOnlyToBeFound(t *testing.T) {
	t.Parallel()
	const write, read, noMasters = "write-row orders within=5s", "read-rows orders within=5s", "crash M1\ncrash M2"
	for name, c := range map[string]struct {
		commands []string
		result   string
		step     vocab.ClientStep
	}{
		"locations are remembered": {[]string{write, noMasters, write, read}, "2 rows", vocab.UnknownStep},
		"another replica leads":    {[]string{write, noMasters, "crash ts-2", write, write, read}, "3 rows", vocab.UnknownStep},
		"each row is a new one":    {[]string{"write orders 4", write, read}, "5 rows", vocab.UnknownStep},
		"never located":            {[]string{noMasters, write}, "TimedOut", vocab.FindingMaster},
		"a fresh client forgets":   {[]string{write, noMasters, "write orders 1 within=5s"}, "TimedOut", vocab.FindingMaster},
		"no majority":              {[]string{write, "crash ts-1\ncrash ts-2", write}, "TimedOut", vocab.AskingTablet},
	} {
		r := inKuduSandbox(t, 1, "6s", c.commands...)
		step, _ := query.UnfinishedStep(r.Trace, lastOperation(r).End)
		assert.Equal(t, c.result, lastOperation(r).Result, name)
		assert.Equal(t, c.step, step, name)
	}
}

func TestAWipedServerGetsItsRowsBackOnlyFromAMajority(t *testing.T) {
	t.Parallel()
	wipe := func(server string) string { return "wipe-server " + server + "\nrestart " + server }
	inTurn := inKuduSandbox(t, 1, "10s", "write orders 9", wipe("ts-1"), wipe("ts-2"), wipe("ts-3"), "read-rows orders")
	assert.Equal(t, "9 rows", lastOperation(inTurn).Result)
	assert.Equal(t, query.Healthy, tableHealth(inTurn))

	// Two empty servers must not outvote the one that has the rows.
	atOnce := inKuduSandbox(t, 1, "10s", "write orders 9", wipe("ts-2")+"\n"+wipe("ts-3"), "write-row orders within=5s")
	assert.Equal(t, "TimedOut", lastOperation(atOnce).Result)
	assert.Equal(t, query.Unavailable, tableHealth(atOnce))
}

func TestWipesAtAnyMomentBreakNoRuleOfRaft(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	verbs := []string{"wipe-server %[1]s\nrestart %[1]s", "wipe-server %s", "restart %s", "restart %s", "crash %s", "pause %s",
		"resume %s", "add-server %s", "write-row orders\nheartbeat %s", "create-table of-%s"}
	for seed := range testsize.Seeds[uint64](30) {
		random := rand.New(rand.NewPCG(seed, 1))
		var commands []string
		for range 14 {
			commands = append(commands, fmt.Sprintf(verbs[random.IntN(len(verbs))], fmt.Sprint("ts-", 1+random.IntN(4))))
		}
		r := inKuduSandbox(t, seed+1, []string{"0s to 3ms", "0s to 600ms", "0s to 4s"}[seed%3], commands...)
		requireRan(t, r.Trace)
		for _, f := range r.Findings {
			assert.NotContains(t, []string{"election-safety", "double-vote", "log-matching", "leader-completeness"}, f.Kind,
				"seed %d: %s", seed, f.Text)
		}
	}
}
