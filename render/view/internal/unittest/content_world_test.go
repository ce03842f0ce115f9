package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/kudurun"
	"tabletop/render/view/internal/frame/content"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/frame/viewmodel/frametest"
)

func worldOf(f *viewmodel.Frame) *content.World {
	var w content.World
	w.Read(f, content.Options{WithServers: true})
	return &w
}

func tableNames(tables []content.Table) (names []string) {
	for _, table := range tables {
		names = append(names, table.Name)
	}
	return names
}

func TestTablesOnDiskAndInMemory(t *testing.T) {
	orders := []string{"orders"}
	for name, c := range map[string]struct {
		script       []string
		master       int
		disk, memory []string
	}{
		"the leader":       {nil, 0, orders, orders},
		"a follower":       {nil, 1, orders, nil},
		"a crashed leader": {[]string{"crash M1"}, 0, orders, nil},
		"a new table goes last": {
			[]string{"create-table accounts", "wait 3s"}, 0, []string{"orders", "accounts"}, []string{"orders", "accounts"},
		},
	} {
		m := worldOf(contentFrameAfter(t, c.script...)).Masters[c.master]
		assert.Equal(t, c.disk, tableNames(m.Disk.Tables), name)
		assert.Equal(t, c.memory, tableNames(m.Memory.Tables), name)
	}
}

func TestAStaleLeaderLacksTheTablesCreatedWithoutIt(t *testing.T) {
	w := worldOf(contentFrameAfter(t, "pause M1", "wait 10s", "create-table accounts", "wait 30s"))
	assert.Equal(t, []string{"accounts"}, w.Masters[0].Memory.Lacks)
}

func TestOnlyTheMastersOfInterestAreOpen(t *testing.T) {
	quiet := contentFrameAfter(t)
	m2 := quiet.Trace().Lookup("M2")
	for name, c := range map[string]struct {
		change func(*viewmodel.Request)
		open   []string
	}{
		"nothing happens": {func(*viewmodel.Request) {}, nil},
		"one is selected": {func(r *viewmodel.Request) { r.Selected = m2 }, []string{"M2"}},
		"one is a subject": {
			func(r *viewmodel.Request) {
				r.About, r.Focus.Subjects = r.State.Event(), []query.Subject{{Kind: query.NodeSubject, Node: m2}}
			},
			[]string{"M2"},
		},
		"one is a subject of a live run": {
			func(r *viewmodel.Request) { r.Focus.Subjects = []query.Subject{{Kind: query.NodeSubject, Node: m2}} },
			nil,
		},
		"logs are shown": {func(r *viewmodel.Request) { r.Focus.Diagram = query.LogDiagram }, []string{"M1", "M2", "M3"}},
	} {
		request := quiet.Request
		c.change(&request)
		var open []string
		for _, m := range worldOf(frametest.Read(request)).Masters {
			if !m.Closed {
				open = append(open, m.Name)
			}
		}
		assert.Equal(t, c.open, open, name)
	}
}

func TestAMajorityOfMasters(t *testing.T) {
	for command, able := range map[string]int{"crash ts-1": 3, "crash M2": 2, "pause M2 M3": 1, "crash M1 M2 M3": 0} {
		e := worldOf(contentFrameAfter(t, command)).Election
		assert.Equal(t, able, e.Able, command)
		assert.Equal(t, able < 2, e.MajorityLost(), command)
	}
}

func TestBallotsOfACampaignWithoutAMajority(t *testing.T) {
	assert.Zero(t, worldOf(contentFrameAfter(t)).Election.Candidate, "an old election is not shown")

	f := contentFrameAfter(t, "crash M1 M2", "wait 10s")
	id, e := f.Trace().Lookup, worldOf(f).Election
	assert.Equal(t, id("M3"), e.Candidate)
	assert.Equal(t, map[trace.NodeID]content.Ballot{id("M1"): content.Silent, id("M2"): content.Silent, id("M3"): content.Granted}, e.Ballots)
	assert.Equal(t, 1, e.Votes)
	assert.False(t, e.Won)
}

func TestWhoIsLabelledCutOff(t *testing.T) {
	for name, c := range map[string]struct{ script, cutOff []string }{
		"an isolated node":          {[]string{"isolate M2"}, []string{"M2"}},
		"the named side of a split": {[]string{"split M1 M2 ts-1"}, []string{"M1", "M2", "ts-1"}},
		"one cut link":              {[]string{"partition M1 M2"}, nil},
		"cuts to all its peers":     {[]string{"partition M1 M2", "cut M3 M1"}, []string{"M1"}},
		"a partly healed partition": {[]string{"isolate M2", "heal-link M2 M3"}, nil},
	} {
		f := contentFrameAfter(t, c.script...)
		var cutOff []string
		for _, n := range f.Nodes {
			if content.Links(f.Links()).CutOff(f.State, n.ID) {
				cutOff = append(cutOff, n.Name)
			}
		}
		assert.Equal(t, c.cutOff, cutOff, name)
	}
}

func TestAOneWayCutBreaksContactInBothDirections(t *testing.T) {
	f := contentFrameAfter(t, "cut M1 M2")
	links, m1, m2 := content.Links(f.Links()), f.Trace().Lookup("M1"), f.Trace().Lookup("M2")
	assert.False(t, links.Reaches(m1, m2))
	assert.True(t, links.Reaches(m2, m1))
	assert.False(t, links.InTouch(m2, m1))
}

func TestALaterFaultHidesTheClientsOutcome(t *testing.T) {
	answered := worldOf(contentFrameAfter(t, "open-table orders", "wait 1s")).Clients[0]
	require.NotEqual(t, trace.NoEvent, answered.Return)
	assert.True(t, answered.HasOutcome)

	afterFault := worldOf(contentFrameAfter(t, "open-table orders", "wait 1s", "crash ts-4")).Clients[0]
	assert.False(t, afterFault.HasOutcome)
}

func TestTheShelfOfASubject(t *testing.T) {
	cell := func(shelf trace.Shelf, key string) query.Subject {
		return query.Subject{Kind: query.CellSubject, Shelf: shelf, Name: key}
	}
	for name, c := range map[string]struct {
		subject query.Subject
		shelf   trace.Shelf
		found   bool
	}{
		"a log entry":              {query.Subject{Kind: query.EntrySubject}, trace.Disk, true},
		"the full reports":         {query.Subject{Kind: query.FullReportsSubject}, trace.Memory, true},
		"a table in memory":        {cell(trace.Memory, vocab.Table.Key("orders")), trace.Memory, true},
		"a task":                   {subject: cell(trace.Memory, vocab.Tasks.Key("*"))},
		"a cell that is not drawn": {subject: cell(trace.Disk, "unknown")},
		"a node":                   {subject: query.Subject{Kind: query.NodeSubject}},
	} {
		shelf, found := content.ShelfOf(c.subject)
		assert.Equal(t, c.found, found, name)
		if c.found {
			assert.Equal(t, c.shelf, shelf, name)
		}
	}
}

func contentFrameAfter(t testing.TB, script ...string) *viewmodel.Frame {
	t.Helper()
	return frametest.End(kudurun.After(t, script...))
}

func TestAPausedMasterKeepsItsOpinionOfTheServers(t *testing.T) {
	var down []string
	for _, s := range worldOf(contentFrameAfter(t, "crash ts-1", "wait 70s", "pause M1", "wait 70s")).Masters[0].Memory.Servers {
		if s.PresumedDown {
			down = append(down, s.Name)
		}
	}
	assert.Equal(t, []string{"ts-1"}, down)
}
