package live

import (
	"slices"

	"tabletop/engine/catalog"
	"tabletop/engine/kudu"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Highlight is an event that deserves a caption. A step of the engine has one at most.
type Highlight struct {
	Event trace.EventID
	End   trace.EventID // the last event of its step, when the messages that it caused are on the wire
}

// observe looks at the events of the last step or command.
func (r *Run) observe(commanded bool) {
	events := r.Events()
	if r.seen == len(events) {
		return
	}
	best, top := r.seen, 0
	for i := r.seen; i < len(events) && !commanded; i++ {
		if rank := r.rank(events[i]); rank > top {
			best, top = i, rank
		}
	}
	if solved := r.solves(); top > 0 || commanded || solved {
		r.Highlights = append(r.Highlights, Highlight{Event: trace.EventID(best), End: trace.EventID(len(events) - 1)})
	}
	r.followAttempt(commanded)
	r.lastStep, r.seen = r.seen, len(events)
}

// solves reports whether the last step has solved the challenge.
func (r *Run) solves() bool {
	if r.goal == nil || r.Solved != nil {
		return false
	}
	text, ok := r.goal.Reached()
	if ok {
		r.Solved = &Solved{trace.EventID(r.events() - 1), text}
	}
	return ok
}

// rank says how much an event matters, 0 for not at all. The elections of tablets and a healthy workload would drown the rest.
func (r *Run) rank(e trace.Event) int {
	b := r.cluster.Record()
	switch {
	case e.Kind == trace.Return && e.Peer != 0 && b.Info(e.Node).ID == kudu.WorkloadClient && b.Text(e.Text) != catalog.NotFound.String():
		return 0
	case e.Kind == trace.Note && e.Node != 0 && noteworthy(b, e):
		return 1
	case e.Group != 0 && e.Group != r.cluster.Group():
		return 0
	}
	return 1 + slices.Index([]trace.Kind{trace.VoteDenied, trace.Vote, trace.PreCampaign, trace.Campaign, trace.ElectionLost, trace.Ready,
		trace.StepDown, trace.Elected, trace.Return, trace.Crash}, e.Kind)
}

// noteworthy is query.Noteworthy for a note of the last step, without the end of a sync. A snapshot of the trace for each would cost
// too much.
func noteworthy(b *trace.Builder, note trace.Event) bool {
	if !vocab.SyncBegins.Begins(b.Text(note.Text)) {
		return !vocab.TraitsIn(b.Header()).Raft && b.Info(note.Node).Kind != trace.Client
	}
	return slices.ContainsFunc(b.Node(note.Node).Cells, func(c trace.Cell) bool {
		w, ok := vocab.ParsePendingWrite(b.Text(c.Text))
		return ok && b.Text(c.Key) == vocab.KeyPendingWrite && w.Takes >= query.SlowSyncFrom
	})
}
