package query

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// clientCaches records the changes that Kudu's clients have made to their cached leaders without asking a master.
type clientCaches struct {
	leaders map[cachedTablet]history[string]
	changes history[struct{}]
}

type cachedTablet struct {
	client trace.NodeID
	tablet string
}

func (c *clientCaches) note(event trace.EventID, client trace.NodeID, change vocab.CachedLeader) {
	if c.leaders == nil {
		c.leaders = map[cachedTablet]history[string]{}
	}
	key := cachedTablet{client: client, tablet: change.Tablet}
	leaders := c.leaders[key]
	setVersion(&leaders, event, change.Leader)
	c.leaders[key] = leaders
	setVersion(&c.changes, event, struct{}{})
}

// CachedLeader returns the leader that a client last guessed for a tablet, or "" if the client has since discarded its
// guess. It also returns the event of that change, or NoEvent if the client has made none.
func (s State) CachedLeader(client trace.NodeID, tablet string) (leader string, since trace.EventID) {
	return versionAt(s.index.clientCaches.leaders[cachedTablet{client: client, tablet: tablet}], s.Event())
}

// LastCacheChange returns the latest event at which any client changed its cached leader of a tablet without asking a
// master, or NoEvent.
func (s State) LastCacheChange() trace.EventID {
	_, since := versionAt(s.index.clientCaches.changes, s.Event())
	return since
}
