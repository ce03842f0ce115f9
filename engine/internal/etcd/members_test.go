package etcd_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/scenes"
)

// withSpares returns a scene with the spare processes X and Y.
func withSpares(members, settings, script string) string {
	return strings.Replace(sceneText(members, settings, script), "\nclients ", "\njoining X Y\nclients ", 1)
}

// plan runs a script in which " ; " stands for a second's wait. A has led for longer than the strict check looks back.
func plan(t *testing.T, members, settings, script string, seed uint64) *trace.Trace {
	t.Helper()
	script = "lead A\nwait 6s\n" + strings.ReplaceAll(script, " ; ", "\nwait 1s\n") + "\nwait 6s"
	s, err := scenes.Parse("test.scene", []byte(withSpares(members, settings, script)))
	require.NoError(t, err)
	r, err := s.Run(scenes.Options{Seed: seed, Details: true})
	require.NoError(t, err)
	require.Empty(t, r.Refused)
	return r.Trace
}

// answers returns the results of all operations but a workload's.
func answers(run *trace.Trace) (results []string) {
	for _, o := range trace.Operations(run) {
		if !vocab.FromWorkload(run, o.Invoke) {
			results = append(results, o.Result)
		}
	}
	return results
}

func eventsOf(run *trace.Trace, kind trace.Kind, textPrefix string) []trace.Event {
	return slices.DeleteFunc(slices.Clone(run.Events), func(e trace.Event) bool {
		return e.Kind != kind || !strings.HasPrefix(run.Text(e.Text), textPrefix)
	})
}

func atEnd(run *trace.Trace) query.State {
	cursor := run.Cursor()
	cursor.Seek(trace.EventID(len(run.Events) - 1))
	return new(query.Index).At(cursor)
}

const (
	ok, timedOut = vocab.ResultOK, vocab.ResultTimedOut
	lax          = "strict-reconfig-check=false"
)

func TestCommandsForMembersGetEtcdsAnswers(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, members, settings, script string
		want                            []string
	}{
		{"one of three is dead", "A B C", "", "crash C ; member-add X ; member-add X learner ; put x 1",
			[]string{vocab.ResultUnhealthy, vocab.ResultUnhealthy, ok}},
		{"the same without the check", "A B C", lax,
			"crash C ; member-add X ; put x 1\nwait 8s\nmember-remove X ; member-remove C\nwait 6s\nrestart C\nwait 3s\nput x 2",
			[]string{ok, timedOut, timedOut, timedOut, ok}},
		{"the newcomer brings the majority back", "A B C", lax, "crash C ; member-add X ; put x 1\nwait 3s\nrestart X",
			[]string{ok, ok}},
		{"one plus one", "A", "", "put x 1 ; member-add X ; get x ; member-remove X ; get x serializable\nwait 8s\nrestart X ; put x 2",
			[]string{ok, ok, timedOut, timedOut, "1", ok}},
		{"three and an unstarted fourth", "A B C", "", "member-add X ; member-add Y", []string{ok, ok}},
		{"one of five is dead", "A B C D E", "", "crash E ; member-add X", []string{ok}},
		{"a learner", "A B C", "",
			"put x 1 ; member-add X learner ; member-promote X ; member-add Y learner ; restart X ; " +
				"put x 2 at=X ; get x at=X ; get x serializable at=X ; member-promote X at=B ; put x 3 at=X ; member-promote X",
			[]string{ok, ok, vocab.ResultLearnerBehind, vocab.ResultTooManyLearners,
				vocab.ResultNotForLearner, vocab.ResultNotForLearner, "1", ok, ok, vocab.ResultNotLearner}},
		{"a live member is needed", "A B C", "", "crash C ; member-remove B ; member-remove C at=B ; member-remove C",
			[]string{vocab.ResultUnhealthy, ok, vocab.ResultNoSuchMember}},
		{"a pause shows only after five seconds", "A B C", "", "pause C\nwait 6s\nmember-add X ; resume C ; member-add X\nwait 5s\nmember-add X",
			[]string{vocab.ResultUnhealthy, vocab.ResultUnhealthy, ok}},
		{"the leader removes itself", "A B C", "", "member-remove A\nwait 3s\nput x 1", []string{ok, ok}},
		{"the last voter stays", "A", lax, "member-remove A ; put x 1", []string{vocab.ResultNotEnoughStarted, ok}},
		{"an address is taken", "A B C", "", "member-add B ; member-promote X", []string{vocab.ResultAddressInUse, vocab.ResultNoSuchMember}},
		{"raft drops a second change while one is pending", "A B C", "", "member-add X\nmember-add Y", []string{ok, timedOut}},
		{"a removed node comes back as another member", "A B C", "",
			"put x 1 ; member-remove C ; member-add C learner ; restart C ; member-promote C ; crash B ; get x at=C",
			[]string{ok, ok, ok, ok, "1"}},
		{"a dead member is replaced", "A B C", "", "crash C ; member-replace C\nwait 10s\ncrash B ; put x 1 at=C", []string{ok, ok, ok, ok}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			assert.Equal(t, c.want, answers(plan(t, c.members, c.settings, c.script, 1)))
		})
	}
}

// Real etcd 3.7.1 stepped down after 1.4 to 1.8 s with three members, and after 1.7 and 1.9 s with one.
func TestALeaderStepsDownAfterAddingAVoterThatItNeeds(t *testing.T) {
	t.Parallel()
	for members, real := range map[string]float64{"A B C": 1.6, "A": 1.8} {
		const runs = 20
		var sum trace.Time
		for i := range runs {
			script := fmt.Sprintf("wait %dms\nmember-add X", 50*i)
			if members != "A" {
				script = "crash C ; " + script
			}
			run := plan(t, members, lax, script, uint64(i+1))
			stepDowns := eventsOf(run, trace.StepDown, "")
			sum += stepDowns[len(stepDowns)-1].At - trace.Operations(run)[0].Return
			assert.Len(t, eventsOf(run, trace.TermAdvanced, ""), len(strings.Fields(members)), "pre-vote keeps the term")
		}
		t.Logf("%s: %s", members, trace.Duration(sum/runs))
		assert.InEpsilon(t, real, float64(sum/runs)/1e6, 0.25)
	}
}

func TestAProcessExitsUnlessItIsAMember(t *testing.T) {
	t.Parallel()
	run := plan(t, "A B C", "", "restart X ; split C\nwait 6s\nmember-remove C ; mark cut\nexpect process C running : C\nheal ; restart C", 1)
	assert.Len(t, eventsOf(run, trace.Note, vocab.ExitUnlisted), 1)
	exits := eventsOf(run, trace.Note, vocab.ExitRemoved)
	require.Len(t, exits, 2)
	assert.Greater(t, exits[0].At, eventsOf(run, trace.Command, "heal")[0].At, "C learns of it only from a peer")
}

const tenWritesASecond = "workload k steady every=100ms at=A\n"

func TestOnlyAFollowerThatNeedsDroppedEntriesGetsASnapshot(t *testing.T) {
	t.Parallel()
	const scaledDown = "snapshot-count=100 snapshot-catchup-entries=50"
	for _, c := range []struct {
		name, settings, script string
		snapshots, failures    int
	}{
		{"a short absence", scaledDown, "wait 15s\ncrash X\nwait 3s\nrestart X", 0, 0},
		{"a long absence", scaledDown, "crash X\nwait 29s\nrestart X", 1, 0},
		{"the same with etcd's defaults", "", "crash X\nwait 29s\nrestart X", 0, 0},
		{"a cut loses the snapshot", scaledDown + " snapshot-transfer=2s", "crash X\nwait 29s\nrestart X ; split X\nwait 2s\nheal\nwait 9s", 2, 1},
		{"the receiver crashes", scaledDown + " snapshot-transfer=2s", "crash X\nwait 29s\nrestart X ; crash X\nrestart X", 2, 1},
		{"the log is kept while a snapshot travels", scaledDown + " snapshot-transfer=40s", "crash X\nwait 29s\nrestart X\nwait 40s", 1, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			script := "member-add X\nwait 100ms\nrestart X ; put old 1 ; " + tenWritesASecond + c.script +
				"\nwait 5s\nstop-workload ; delete old ; put new 2 ; crash X\nrestart X ; get k ; get k serializable at=X ; get old serializable at=X"
			run := plan(t, "A B", c.settings, script, 1)
			assert.Len(t, eventsOf(run, trace.Request, "snapshot"), c.snapshots)
			assert.Len(t, eventsOf(run, trace.Note, vocab.SnapshotFailed), c.failures)
			assert.Len(t, eventsOf(run, trace.Elected, ""), 1)
			reads := answers(run)
			reads = reads[len(reads)-3:]
			assert.Equal(t, []string{reads[0], reads[0], vocab.ResultNotFound}, reads)
		})
	}
}

// A real learner got a snapshot from a log of about 120 entries, and none from one of 91.
func TestANewcomerGetsASnapshotOnceTheFirstEntryIsDropped(t *testing.T) {
	t.Parallel()
	for entries, snapshots := range map[int]int{91: 0, 120: 1} {
		script := fmt.Sprintf("%swait %dms\nstop-workload\nmember-add X learner ; restart X ; member-promote X", tenWritesASecond, 100*(entries-2))
		run := plan(t, "A B C", "", script, 1)
		assert.Len(t, eventsOf(run, trace.Request, "snapshot"), snapshots)
		assert.Equal(t, []string{ok, ok}, answers(run))
		config, _ := atEnd(run).Config(run.Lookup("X"), 1)
		assert.Len(t, config.Voters, 4)
	}
}
