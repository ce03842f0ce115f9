package evidence

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// PeerView is an interval in which one node considered a peer to be down:
//
//	InetAddress <peer> is now DOWN
//	InetAddress <peer> is now UP
//
// Repeated lines belong to one view, since Cassandra may print "is now UP" twenty times within 20 ms after a pause. The
// view holds copies of its facts, because later stages reorder the timeline.
type PeerView struct {
	Down      timeline.Fact  // Down is the line that marked the peer down.
	Orderly   bool           // Orderly means that the peer had announced its shutdown.
	Restarted *timeline.Fact // Restarted is the line that reported the peer's restart, if there is one.
	End       ViewEnd
	To        corrected.Time // To is when the node stopped considering the peer down, or Forever if it never did.
	Last      *timeline.Fact // Last is the line that ended the interval, such as "is now UP", or nil.
}

// ViewEnd says how a PeerView ended.
type ViewEnd uint8

// These are the ways in which a node can stop considering a peer down.
const (
	Open         ViewEnd = iota // The peer was still considered down when the log ended.
	PeerUp                      // The peer was marked up.
	PeerRemoved                 // The peer left the ring, or was removed or replaced.
	DownAgain                   // The peer was marked down again, and the filtered log omits its return in between.
	ProcessEnded                // The process that considered the peer down ended.
)

// PeerViews returns the intervals in which a node considered one of its peers down, sorted by start time.
func (r *Record) PeerViews(n roster.NodeIndex) []*PeerView { return r.nodes[n].views }

// KnownUntil returns when a view ended. If the witness's log does not show that, it returns until when that log would.
func (r *Record) KnownUntil(v *PeerView) corrected.Time {
	witness := v.Down.Node
	switch {
	case v.End != Open:
		return v.To
	case r.Node(witness).End == nil && r.Covers(witness, r.End(witness)):
		return r.End(witness)
	}
	return r.Last(witness)
}

// Removed reports whether a fact says that a Cassandra node forgot a peer. That happens when the peer left the ring, was
// removed or replaced, or never joined.
func Removed(f *timeline.Fact) bool {
	forgets := []text.Reason{text.ReasonForgotten, text.ReasonTokensRemoved, text.ReasonReplaced}
	return slices.Contains(forgets, f.Statement.Reason)
}

// viewer tracks which peers one node considers down, according to the facts that have been read so far.
type viewer struct {
	process roster.Incarnation
	open    map[roster.NodeIndex]*PeerView
	left    map[roster.NodeIndex]bool // These peers have left the ring, so they are expected to go down.
}

// updateView records that a node marked a peer down or up, if the fact says so. It returns the current interval in which
// the node considers that peer down, or nil if there is none.
func (g *gatherer) updateView(f *timeline.Fact) *PeerView {
	w := g.viewerOf(f)
	if !isAboutPeer(f) {
		return nil
	}
	w.followRing(f)

	v := w.open[f.Peer]
	down, up := timeline.MarksPeer(f)
	orderly := f.Statement.Reason == text.ReasonShutdown
	switch {
	case v == nil:
		if down && !w.left[f.Peer] {
			g.openView(w, f).Orderly = orderly
		}
	case f.Kind == text.PeerRestart:
		v.Restarted = new(*f)
	case down && f.Kind == text.Unreachable && g.Filtered(f.Node):
		// The node lost the same peer again. etcd logs each loss only once, so the peer must have come back in between,
		// in a line that was filtered out.
		w.close(f, DownAgain)
		g.openView(w, f)
	case down, orderly:
		v.Orderly = v.Orderly || orderly
	case up, g.Node(f.Node).Profile.PeerStreams && f.Kind == text.HearsVote:
		// etcd's line that a peer is active again may be missing from an excerpt. An answer from the peer shows the same.
		w.close(f, PeerUp)
	case Removed(f):
		w.close(f, PeerRemoved)
	}
	return w.open[f.Peer]
}

// viewerOf returns the record of which peers the writer of a fact considers down. If the writer has restarted, its open
// PeerViews are ended first, because a new process does not remember which peers were down.
func (g *gatherer) viewerOf(f *timeline.Fact) *viewer {
	w := &g.viewers[f.Node]
	if w.open == nil {
		w.open = map[roster.NodeIndex]*PeerView{}
		w.left = map[roster.NodeIndex]bool{}
	}
	process, _ := g.Process(f.Node, f.Raw)
	if process.From == w.process.From {
		return w
	}
	for _, v := range w.open {
		v.End = ProcessEnded
		v.To = max(v.Down.At, min(f.At, g.Corrected(f.Node, w.process.To)))
	}
	clear(w.open)
	w.process = process
	return w
}

func (w *viewer) followRing(f *timeline.Fact) {
	switch reason := f.Statement.Reason; {
	case f.Kind != text.Phase:
	case reason == text.ReasonLeft, Removed(f):
		w.left[f.Peer] = true
	case reason == text.ReasonNormal, timeline.IsNewPeer(f):
		delete(w.left, f.Peer)
	}
}

func (g *gatherer) openView(w *viewer, f *timeline.Fact) *PeerView {
	v := &PeerView{Down: *f, To: timeline.Forever}
	w.open[f.Peer] = v
	g.nodes[f.Node].views = append(g.nodes[f.Node].views, v)
	return v
}

func (w *viewer) close(f *timeline.Fact, end ViewEnd) {
	v := w.open[f.Peer]
	v.End = end
	v.To = f.At
	v.Last = new(*f)
	delete(w.open, f.Peer)
}
