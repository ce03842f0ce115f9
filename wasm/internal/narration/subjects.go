package narration

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/wasm/internal/inspect"
)

// namedSubjects has the subjects of the bulletin that was asked for last, because every frame asks for them.
type namedSubjects struct {
	since    trace.EventID
	headline *fact
	subjects []query.Subject
}

// SubjectsAt returns the things that the narration's two lines refer to, each with its words. Wrong has the answers that
// were found to be wrong. The nodes are left out, since a live run always draws them.
func (n *Narrator) SubjectsAt(here trace.EventID, wrong map[trace.EventID]bool) []query.Subject {
	b := n.bulletinAt(here)
	headline := b.headline
	for _, f := range b.facts {
		if f.kind == request && wrong[f.event] {
			headline = f
		}
	}
	if headline == nil {
		return nil
	}
	if n.named.since != b.since || n.named.headline != headline {
		w := wording{trace: n.trace, namesTables: b.hasManyTables}
		lines := w.layOut(b, headline)
		// A client's card has only the request of the headline.
		isAnswer := func(s query.Subject) bool { return s.Kind == query.AnswerSubject }
		subjects := slices.Concat(lines.headline.subjects, slices.DeleteFunc(lines.aside.subjects, isAnswer))
		n.named = namedSubjects{since: b.since, headline: headline, subjects: slices.Clip(subjects)}
	}
	return n.named.subjects
}

// These words stand both in a sentence and in its subjects.
const (
	itsDisk     = "its disk"
	itsMemory   = "its memory"
	knowsServer = "knows a tablet server"
	fullReports = "full reports"
	refused     = "refused"
	presumes    = "presumes"
)

// subjects returns what the sentence about some facts refers to.
func (w wording) subjects(s story) []query.Subject {
	f := s[0]
	one := func(subject query.Subject, phrase string) []query.Subject {
		subject.Phrase = phrase
		return []query.Subject{subject}
	}
	memory := query.Subject{Kind: query.ShelfSubject, Node: f.node, Shelf: trace.Memory}
	switch f.kind {
	case fault:
		if w.keepsOnlyItsDisk(f) && w.trace.Node(f.node).Kind == trace.Master {
			return one(query.Subject{Kind: query.ShelfSubject, Node: f.node, Shelf: trace.Disk}, itsDisk)
		}
	case request:
		if f.event != f.request {
			return one(inspect.AnswerSubject(w.trace, f.event))
		}
	case rebuilding:
		return one(memory, knowsServer)
	case rebuilt:
		if !f.emptyDisk {
			return one(memory, itsMemory)
		}
	case reported:
		return one(memory, fullReports)
	case presumedDead:
		return one(query.Subject{Kind: query.ShelfSubject, Node: f.peer, Shelf: trace.Memory}, presumes)
	case voteRefused:
		if refusal, found := w.replyTo(f.event); found {
			return one(refusal, refused)
		}
	case elected, copying, copied, givenUp, staleLeader, deposed, cannotWin:
		return w.replicas(s)
	}
	return nil
}

// replyTo returns the message that a node sends back at once with an event.
func (w wording) replyTo(id trace.EventID) (query.Subject, bool) {
	decided := &w.trace.Events[id]
	for id++; int(id) < len(w.trace.Events); id++ {
		e := &w.trace.Events[id]
		isReply := e.Kind == trace.Answer || e.Kind == trace.Refusal
		if isReply && e.Node == decided.Node && e.Peer == decided.Peer && e.Group == decided.Group {
			return query.Subject{Kind: query.MessageSubject, Node: e.Node, Peer: e.Peer, Event: id}, true
		}
		if e.At > decided.At+longestLull {
			break
		}
	}
	return query.Subject{}, false
}

// replicas returns the replicas that some facts are about. Their words are those that name the tablets.
func (w wording) replicas(s story) (all []query.Subject) {
	for _, f := range s {
		if f.group.isTablet() {
			key := vocab.Replica.Key(f.group.tablet)
			all = append(all, query.Subject{Kind: query.CellSubject, Node: f.node, Shelf: trace.Disk, Name: key})
		}
	}
	for i := range all {
		all[i].Phrase = w.groups(s.groups())
		if s[0].kind == copied { // The tablets begin this sentence.
			all[i].Phrase = capitalized(all[i].Phrase)
		}
	}
	return all
}
