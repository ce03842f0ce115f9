package unittest

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// cluster writes a trace of four tablet servers with one tablet on the first three.
type cluster struct {
	*trace.Builder
	group trace.GroupID
}

func newCluster() cluster {
	b := trace.NewBuilder(trace.Header{System: "kudu"})
	c := cluster{b, b.Group("0123abcd")}
	for _, name := range []string{"t1", "t2", "t3", "t4"} {
		b.AddNode(trace.Node{ID: name, Name: name, Kind: trace.TabletServer})
	}
	for server := range trace.NodeID(3) {
		c.replica(server+1, "stored")
	}
	c.SetCell(1, c.group, trace.Disk, vocab.KeyTable, vocab.TableOf{Name: "orders", Tablets: 1}.String())
	c.voters("0", "t1, t2, t3")
	return c
}

func (c cluster) note(server trace.NodeID) {
	c.Emit(trace.Event{At: trace.Time(c.Len()), Kind: trace.Note, Node: server, Cause: trace.NoEvent})
}

func (c cluster) replica(server trace.NodeID, text string) {
	c.note(server)
	c.SetCell(server, c.group, trace.Disk, vocab.Replica.Key("0123"), text)
}

func (c cluster) voters(index, names string) {
	c.note(1)
	c.SetCell(1, c.group, trace.Disk, vocab.KeyVoters, names)
	c.SetCell(1, c.group, trace.Disk, vocab.KeyConfigIndex, index)
}

func (c cluster) process(server trace.NodeID, p trace.Process) {
	c.note(server)
	c.SetProcess(server, p)
}

func TestHealthIsThatOfKsck(t *testing.T) {
	for name, row := range map[string]struct {
		happens func(cluster)
		want    query.Health
	}{
		"nothing":          {func(cluster) {}, query.Healthy},
		"a crash":          {func(c cluster) { c.process(3, trace.Crashed) }, query.UnderReplicated},
		"another's crash":  {func(c cluster) { c.process(4, trace.Crashed) }, query.Healthy},
		"a failed replica": {func(c cluster) { c.replica(2, "failed") }, query.UnderReplicated},
		"an eviction":      {func(c cluster) { c.voters("5", "t1, t2") }, query.UnderReplicated},
		"a move":           {func(c cluster) { c.replica(4, "copying from t1") }, query.Healthy},
		"a pause and a start": {func(c cluster) {
			c.process(3, trace.Paused)
			c.replica(2, "starting")
		}, query.Unavailable},
		"a copy without a vote": {func(c cluster) {
			c.process(3, trace.Crashed)
			c.replica(4, "copying from t1")
			c.replica(4, "stored")
		}, query.UnderReplicated},
		"a replacement": {func(c cluster) {
			c.process(3, trace.Crashed)
			c.replica(4, "stored")
			c.voters("7", "t1, t2, t4")
		}, query.Healthy},
		"an older configuration": {func(c cluster) {
			c.voters("7", "t1, t2, t4")
			c.process(3, trace.Crashed)
			c.voters("2", "t1, t2, t3")
		}, query.Healthy},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster()
			var reader query.TabletReader
			reader.Read(c.Trace())
			row.happens(c)

			var file bytes.Buffer
			require.NoError(t, trace.Write(&file, c.Trace()))
			saved, err := trace.Read(&file)
			require.NoError(t, err)
			for _, tablets := range []*query.Tablets{reader.Read(c.Trace()), new(query.TabletReader).Read(saved)} {
				require.Len(t, tablets.Tables(), 1)
				table := tablets.Tables()[0]
				assert.Equal(t, "orders", table.Name)
				assert.Equal(t, row.want, table.At(trace.EventID(c.Len())).Health())
			}
		})
	}
}

func TestACopyCompletesOnlyWhenItsReplicaIsStored(t *testing.T) {
	c := newCluster()
	c.replica(4, "copying from t2")
	c.replica(4, "tombstone")
	c.replica(4, "copying from t1")
	c.replica(4, "stored")
	copies := new(query.TabletReader).Read(c.Trace()).Copies
	require.Len(t, copies, 2)
	assert.Equal(t, trace.NoEvent, copies[0].Completed)
	assert.Equal(t, trace.NodeID(1), copies[1].Source)
	assert.Equal(t, trace.EventID(c.Len()-1), copies[1].Completed)
}

func TestADeletedTabletDoesNotSuffer(t *testing.T) {
	c := newCluster()
	c.replica(1, "deleted")
	c.process(2, trace.Crashed)
	counts := new(query.TabletReader).Read(c.Trace()).Tables()[0].At(trace.EventID(c.Len()))
	assert.Equal(t, query.TableCounts{Since: counts.Since}, counts)
}
