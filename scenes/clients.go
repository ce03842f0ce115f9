package scenes

import (
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// noteClients records in each stop what its picture needs to know about the clients.
func (r *Run) noteClients() {
	r.noteUnmentioned()
	r.noteAnswers()
}

// noteUnmentioned records in each stop which clients its words do not name. A learner who has a move may need any of them.
func (r *Run) noteUnmentioned() {
	for i := range r.Stops {
		s := &r.Stops[i]
		words := strings.ToLower(strings.Join([]string{s.Caption, s.Watch, s.Instead}, " "))
		if s.Question != nil {
			words += " " + strings.ToLower(s.Question.Text)
		}
		var clients []trace.NodeID
		for k, n := range r.Trace.Nodes() {
			isNamed := strings.Contains(words, strings.ToLower(n.Name)) || strings.Contains(words, trace.Client.String())
			if n.Kind == trace.Client && !isNamed && s.Turn == nil {
				clients = append(clients, trace.NodeID(k+1))
			}
		}
		if clients != nil {
			s.shown.unmentioned = &clients
		}
	}
}

// noteAnswers records in each stop the answers that a learner has seen on the way there. A stop shows a client's latest
// answer if that is new, or if the stop points at it.
func (r *Run) noteAnswers() {
	var seen []trace.EventID
	latest, from := map[trace.NodeID]trace.EventID{}, trace.EventID(0)
	for i, to := range r.StopEvents() {
		since := from
		for ; from <= to && int(from) < len(r.Trace.Events); from++ {
			if e := &r.Trace.Events[from]; e.Kind == trace.Return {
				latest[e.Node] = from
			}
		}
		s, shown := &r.Stops[i], slices.Clone(seen)
		for client, answer := range latest {
			isPointedAt := slices.ContainsFunc(s.Focus().Subjects, func(p query.Subject) bool {
				return p.Kind == query.AnswerSubject && p.Node == client
			})
			if answer >= since || isPointedAt {
				shown = append(shown, answer)
			}
		}
		sorting.Sort(shown)
		if shown = slices.Compact(shown); len(shown) > 0 {
			s.shown.answers = &shown
		}
		if !s.Skipped {
			seen = shown
		}
	}
}
