package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/kudurun"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/frame/viewmodel/frametest"
)

func TestStateOfTheFirstLeader(t *testing.T) {
	type state struct{ runs, leads, stale, hasBacklog bool }
	for name, c := range map[string]struct {
		script []string
		want   state
	}{
		"healthy":             {nil, state{runs: true, leads: true}},
		"crashed":             {[]string{"crash M1"}, state{}},
		"just paused":         {[]string{"pause M1"}, state{leads: true}},
		"paused and replaced": {[]string{"pause M1", "wait 10s"}, state{leads: true, stale: true, hasBacklog: true}},
		"resumed":             {[]string{"pause M1", "wait 10s", "resume M1", "wait 1s"}, state{runs: true}},
	} {
		n := frametest.Node(viewmodelFrameAfter(t, c.script...), "M1")
		assert.Equal(t, c.want, state{n.Runs(), n.Leads(), n.Stale(), n.HasBacklog()}, name)
	}
}

func TestACrashedNodeKeepsItsLastRole(t *testing.T) {
	f := viewmodelFrameAfter(t, "crash M1 M2")
	assert.Equal(t, trace.Leader, frametest.Node(f, "M1").Role)
	assert.Equal(t, trace.Follower, frametest.Node(f, "M2").Role)
}

func TestAFollowerMissesALeaderThatCannotReachIt(t *testing.T) {
	for command, want := range map[string]bool{
		"crash M3":        false,
		"partition M1 M3": false,
		"partition M1 M2": true,
		"crash M1":        true,
		"pause M1":        true,
	} {
		assert.Equal(t, want, frametest.Node(viewmodelFrameAfter(t, command), "M2").MissesLeader(), command)
	}
}

func TestKindsOfFaults(t *testing.T) {
	type kind struct{ blocks, oneWay, severed bool }
	for command, want := range map[string]kind{
		"partition M1 M2":   {blocks: true, severed: true},
		"cut M1 M2":         {blocks: true, oneWay: true},
		"delay M1 M2 100ms": {},
	} {
		f := viewmodelFrameAfter(t, command)
		require.NotEmpty(t, f.Faults, command)
		link := f.Faults[0]
		assert.Equal(t, want, kind{link.Blocks(), link.OneWay(), f.Severed(link.B, link.A)}, command)
	}
}

func TestTheLensHidesWhatTheSelectedNodeCannotKnow(t *testing.T) {
	whole := viewmodelFrameAfter(t, "partition M2 ts-4", "pause M1", "wait 10s")
	require.NotEmpty(t, whole.Faults)

	request := whole.Request
	request.Lens, request.Selected = true, whole.Trace().Lookup("M1")
	f := frametest.Read(request)
	self := frametest.Node(f, "M1")
	assert.True(t, self.Runs(), "a process cannot know that it is paused")
	assert.False(t, self.Stale())
	assert.Empty(t, self.Unread)
	assert.Empty(t, f.Faults)
	assert.False(t, self.Stranger())
	assert.True(t, frametest.Node(f, "M2").Stranger())
}

func TestWritersFollowTheirTabletsLeader(t *testing.T) {
	for name, c := range map[string]struct {
		script []string
		state  viewmodel.WriterState
	}{
		"healthy":              {nil, viewmodel.Writing},
		"leader paused":        {[]string{"pause ts-1", "wait 2s"}, viewmodel.Waiting},
		"majority has crashed": {[]string{"crash ts-1 ts-2", "wait 2s"}, viewmodel.Searching},
	} {
		f := viewmodelFrameAfter(t, append([]string{"workload orders every=500ms", "wait 2s"}, c.script...)...)
		writers := f.Writers(f.Clients[0].ID)
		require.Len(t, writers, 1, name)
		assert.Equal(t, c.state, writers[0].State, name)
		assert.Equal(t, f.Trace().Lookup("ts-1"), writers[0].Server, name)
	}
	stopped := viewmodelFrameAfter(t, "workload orders every=500ms", "wait 2s", "stop-workload", "wait 1s")
	assert.Empty(t, stopped.Writers(stopped.Clients[0].ID))
}

func TestHistoryRangesExcludeTheirStartAndIncludeTheirEnd(t *testing.T) {
	f := viewmodelFrameAfter(t, "crash M2", "wait 1s", "restart M2", "wait 1s")
	node, now := f.Trace().Lookup("M2"), f.State.Event()
	all := f.History.UpTo(node, viewmodel.Lifecycle, now)
	require.GreaterOrEqual(t, len(all), 2)
	crash, restart := all[len(all)-2], all[len(all)-1]

	assert.Equal(t, trace.Crash, f.Trace().Events[crash].Kind)
	assert.Equal(t, []trace.EventID{restart}, f.History.Between(node, viewmodel.Lifecycle, crash, restart))
	assert.Equal(t, crash, f.History.Last(node, viewmodel.Lifecycle, restart-1))
	assert.Equal(t, trace.NoEvent, f.History.Last(node, viewmodel.Wipes, now))
}

func viewmodelFrameAfter(t testing.TB, script ...string) *viewmodel.Frame {
	t.Helper()
	return frametest.End(kudurun.After(t, script...))
}
