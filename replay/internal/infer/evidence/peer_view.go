package evidence

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// PeerView is a time in which one node held another to be down. Repeated lines are one view: after a pause, Cassandra
// may print "is now UP" twenty times within 20 ms.
//
// Its facts are copies, as later stages reorder the timeline.
type PeerView struct {
	Down      timeline.Fact  // the line that says so
	Orderly   bool           // the peer had said that it stops
	Restarted *timeline.Fact // the line in which the peer was heard of as another process
	End       ViewEnd
	To        corrected.Time // Forever if the view is Open
	Last      *timeline.Fact // the line that ended it, if one did
}

// ViewEnd says how a PeerView ended.
type ViewEnd uint8

// The ends of a PeerView.
const (
	Open         ViewEnd = iota // the log ends first
	PeerUp                      // the peer was marked up
	PeerRemoved                 // it left the ring, or was removed or replaced
	DownAgain                   // it was lost again, by a node whose log omits that it was back
	ProcessEnded                // the process that held the view ended
)

// PeerViews returns the views that a node held, in the order of their beginnings.
func (r *Record) PeerViews(n roster.NodeIndex) []*PeerView { return r.nodes[n].views }

// Removed reports whether a node forgets a peer: it left the ring, was removed or replaced, or was never in it.
func Removed(f *timeline.Fact) bool {
	forgets := []text.Reason{text.ReasonForgotten, text.ReasonTokensRemoved, text.ReasonReplaced}
	return slices.Contains(forgets, f.Statement.Reason)
}

// viewer is what one node thinks of its peers, as far as its facts have been read.
type viewer struct {
	process roster.Incarnation
	open    map[roster.NodeIndex]*PeerView
	left    map[roster.NodeIndex]bool // they are no longer in the ring, so that they are expected to go down
}

// view takes in a fact, and returns the view of its peer that its node then holds, if any.
func (g *gatherer) view(f *timeline.Fact) *PeerView {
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
	case down && f.Kind == text.Unreachable && g.Filtered(f.Node): // etcd says so only of a peer that was back
		w.close(f, DownAgain)
		g.openView(w, f)
	case down, orderly:
		v.Orderly = v.Orderly || orderly
	case up:
		w.close(f, PeerUp)
	case Removed(f):
		w.close(f, PeerRemoved)
	}
	return w.open[f.Peer]
}

// viewerOf returns the viewer of a fact's node. A new process remembers no view of the one before.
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
