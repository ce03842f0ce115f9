package viewmodel

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/coordination"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Coordinated is the request that a ring shows, as its coordinator knows it.
type Coordinated struct {
	coordination.Progress
	Client trace.NodeID
	Ended  bool
	// UsersKey is the key of the user's last request, if that is another than Key. Its rows stay in view.
	UsersKey string
	// Past is true if the request no longer says how the ring works now. Only its key is then shown.
	Past bool
	// Wrong is true if the answer contradicts an earlier one. It takes the quorums of both to show why.
	Wrong bool
}

// ReadCoordinated returns the narrated request of a simulated ring, or else its latest one. It returns nil if there is
// none, or if the viewer has asked for another key. A stop that follows requests gets that key, without a request.
func (r *Request) ReadCoordinated() *Coordinated {
	t, here := r.Trace(), r.State.Event()
	made, _ := slices.BinarySearch(t.Invokes(), here+1)
	if made == 0 || !vocab.TraitsOf(t).Ring {
		return nil
	}
	invoke, isNarrated := t.Invokes()[made-1], r.Narrated.Client != 0
	if isNarrated {
		invoke = r.Narrated.Invoke
	}
	c := &Coordinated{Client: t.Events[invoke].Node}
	end := here
	for _, id := range r.History.Between(c.Client, Calls, invoke, here) {
		if t.Events[id].Kind == trace.Return && t.Events[id].Cause == invoke {
			end, c.Ended, c.Wrong = id, true, r.Illegal[id]
			break
		}
	}
	var found bool
	if c.Ended {
		c.Progress, found = coordination.AtEnd(t, end)
	} else {
		c.Progress, found = coordination.ProgressOf(t, invoke, here)
	}
	if key := r.Focus.Tablet; r.Focus.FollowsRequest() && key != "" && key != c.Key {
		return &Coordinated{Progress: coordination.Progress{Key: key}, Past: true}
	}
	if !found || cmp.Or(r.Focus.Tablet, c.Key) != c.Key {
		return nil
	}
	if vocab.FromWorkload(t, invoke) { // The quorum would change its colour with every value.
		c.Value = ""
	}
	if own := r.History.Last(c.Client, UserCalls, here); own != trace.NoEvent && !isNarrated {
		if key := NarratedAt(r.State, own).Object; key != c.Key {
			c.UsersKey = key
		}
	}
	client, _ := r.State.Process(c.Client)
	// A stop that is about no request would be read together with the quorum of whichever came last.
	isAboutQuorum := slices.ContainsFunc(r.Focus.Subjects, func(s query.Subject) bool { return s.Kind == query.QuorumsSubject })
	isOver := r.Focus.FollowsRequest() && !isAboutQuorum || client == trace.Crashed || c.Ended && r.isOutdated(end)
	c.Past = !isNarrated && isOver || r.isBrokenUp(c)
	return c
}

// isBrokenUp reports whether a request's coordinator has crashed, or a cut now runs between the nodes that have agreed.
// A loop around them would look like a quorum that still works.
func (r *Request) isBrokenUp(c *Coordinated) bool {
	if process, _ := r.State.Process(c.Coordinator); c.Coordinator != 0 && process == trace.Crashed && len(c.Agreed) > 0 {
		return true
	}
	return slices.ContainsFunc(query.LinkFaults(r.Trace(), r.State.Event()), func(link query.LinkFault) bool {
		return link.Severed && slices.Contains(c.Agreed, link.A) && slices.Contains(c.Agreed, link.B)
	})
}

// isOutdated reports whether an answer is old, or has been followed by a fault or a recovery.
func (r *Request) isOutdated(end trace.EventID) bool {
	const shownFor = 2_500_000
	changesCluster := func(e trace.Event) bool {
		return slices.Contains([]trace.Kind{trace.Command, trace.Crash, trace.Pause, trace.Start, trace.Resume}, e.Kind)
	}
	t := r.Trace()
	return r.Now()-t.TimeOf(end) > shownFor || slices.ContainsFunc(t.Events[end:r.State.Event()+1], changesCluster)
}

// IsShown reports whether there is a request whose coordinator and quorum are drawn.
func (c *Coordinated) IsShown() bool { return c != nil && !c.Past && !c.Wrong }

// Ring returns the ring that the picture shows: that of the node in focus, or else of the request's coordinator. The
// receiver may be nil.
func (c *Coordinated) Ring(state query.State, focus query.Focus, now trace.Time) query.Ring {
	viewer := append(slices.Clip(focus.Nodes), 0)[0]
	if c == nil {
		return focus.Names.InRing(state.Ring(viewer, focus.Tablet, now))
	}
	if viewer == 0 && c.Coordinator != 0 {
		if process, _ := state.Process(c.Coordinator); process != trace.Crashed {
			viewer = c.Coordinator
		}
	}
	ring := state.Ring(viewer, c.Key, now)
	// A stop may be about a node that knows no ring, as after a crash. Every node would then look like a replica.
	for _, other := range state.NodesOf(trace.Member) {
		if ring.Natural == nil && focus.FollowsRequest() {
			ring = state.Ring(other, c.Key, now)
		}
	}
	switch {
	case c.Past:
		ring.Quorums = nil
	case !c.Wrong:
		q := query.Quorum{Coordinator: c.Coordinator, Nodes: c.Agreed, Accepted: c.Agreed, Value: c.Value, Needed: c.Needed}
		ring.Quorums = []query.Quorum{q}
	}
	return focus.Names.InRing(ring)
}
