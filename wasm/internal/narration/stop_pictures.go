package narration

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
)

// This file chooses the picture of each saved stop, and what it highlights.

const (
	timelineView = "timeline close-up"
	ringView     = "ring close-up"
	mostPoints   = 4
)

// viewOf returns the view of a scene that has the subject of a fact's sentence, or "" for the scene's usual one. In a ring it
// also returns the key that the sentence is about, if any.
func (n *Narrator) viewOf(f *fact) (view, key string) {
	switch {
	case len(f.costs) > 0 && f.kind != noMajority, f.kind == inTurn:
		return timelineView, ""
	case vocab.TraitsOf(n.trace).Ring && f.kind == request:
		return ringView, label.OperationOf(n.trace, f.request).Object
	case f.kind == countedDown, f.kind == countedUp:
		return ringView + " " + n.trace.Node(f.peer).ID, ""
	case f.kind == presumedDead:
		return "map " + n.trace.Node(f.peer).ID, ""
	case f.kind == rebuilt:
		return "map " + n.trace.Node(f.node).ID, ""
	case f.group.isKey():
		return ringView, f.group.key
	}
	return "", ""
}

// keepKeys gives each picture of a ring its key. The cards have one key's ballots, which would seem to jump back if the key
// changed unnoticed. So a stop keeps the key of the last one unless it is about another, and then it says so.
func (n *Narrator) keepKeys(all []moment) {
	chosen, shown := "", ""
	for i := range all {
		m := &all[i]
		if m.View == timelineView || !vocab.TraitsOf(n.trace).Ring {
			continue
		}
		if m.key != "" && shown != "" && m.key != shown {
			m.Caption += " The cards now show key " + m.key + "."
		}
		if chosen = cmp.Or(m.key, chosen); chosen != "" {
			m.View, shown = cmp.Or(m.View, ringView)+" of "+chosen, chosen
		} else if made, _ := slices.BinarySearch(n.trace.Invokes(), m.Event+1); made > 0 {
			shown = label.OperationOf(n.trace, n.trace.Invokes()[made-1]).Object
		}
	}
}

// points returns the subjects of a sentence as the lines "point" of a scene have them. An answer needs none, because the
// stop waits for it.
func (w wording) points(s story) (all []string) {
	id := func(node trace.NodeID) string { return w.trace.Node(node).ID }
	// A whole tablet is drawn with its leader in front, which is wrong for a sentence about another of its replicas.
	isOfReplicas := false
	for _, subject := range append(w.subjects(s), w.deliveries(s)...) {
		switch phrase := `"` + subject.Phrase + `" `; subject.Kind {
		case query.MessageSubject:
			name, _, _ := strings.Cut(w.trace.Text(w.trace.Events[subject.Event].Text), " ")
			point := phrase + "message " + id(subject.Node) + " " + id(subject.Peer) + " " + name
			all = append(all, strings.TrimSuffix(point+" : "+subject.Words, " : "))
		case query.DroppedSubject:
			all = append(all, phrase+"index "+strconv.FormatUint(s[0].droppedAt, 10))
		case query.ShelfSubject:
			all = append(all, phrase+subject.Shelf.String()+" "+id(subject.Node))
		case query.CellSubject:
			if isOfReplicas = s[0].kind != elected; isOfReplicas {
				all = append(all, "cell "+id(subject.Node)+" disk "+subject.Name)
			}
		}
	}
	for _, f := range s {
		if f.kind == countedDown || f.kind == countedUp {
			all = append(all, "cell "+id(f.peer)+" memory "+strings.ReplaceAll(vocab.Sees.Key(w.name(f.node)), " ", "*"))
		}
	}
	if !isOfReplicas && s[0].kind != fault {
		all = append(all, w.pointsAtTablets(s.groups())...)
	}
	// What has brought a majority back is all that the picture of a ring or of one group can show of it.
	for _, c := range s.causes() {
		if s[0].kind == majorityBack && !s[0].group.isTablet() && c.node != 0 {
			all = append(all, id(c.node))
		}
	}
	return all[:min(len(all), mostPoints)]
}

// deliveries returns the messages that have brought a replica its hints, if the facts are about those.
func (w wording) deliveries(s story) (all []query.Subject) {
	for _, f := range s {
		if f.kind == hintsDelivered && f.message != 0 {
			all = append(all, query.Subject{Kind: query.MessageSubject, Node: f.node, Peer: f.replica, Event: f.message, Phrase: "gets"})
		}
	}
	return all
}

// unexplained returns a sentence about what a stop's picture shows, and what would seem to contradict its caption, or "".
func (n *Narrator) unexplained(m moment) string {
	f, t := m.about, n.trace
	isAnswer := f.kind == request && f.event != f.request && f.event == m.Event
	isMasterBack := f.kind.isOfReturn() && !f.group.isTablet() && len(n.cluster.servers) > 0
	if !isAnswer && !isMasterBack {
		return ""
	}
	state := t.Cursor()
	state.Seek(m.Event)
	if isAnswer {
		return n.laterValue(state, f.event)
	}
	var missed []trace.NodeID
	for cell := range query.Cells(t, state.Node(f.node), trace.Memory, vocab.Server) {
		server, isOld := t.Lookup(cell.Name), t.TimeOf(m.Event)-t.TimeOf(cell.Source) >= n.cluster.presumedDead
		if isOld && cell.Text != vocab.KnownFromDisk && trace.Process(state.Node(server).Process.V) == trace.Running {
			missed = append(missed, server)
		}
	}
	if len(missed) == 0 || n.cluster.nodes[f.node].oddClock {
		return ""
	}
	return "It presumes " + wording{trace: t}.names(sorting.Sorted(slices.Values(missed))) + " dead until their next heartbeats arrive."
}

// laterValue says that the member which has answered a request already holds another value, or returns "". That is usual after
// an outage, when many requests are served at once.
func (n *Narrator) laterValue(state *trace.Cursor, answer trace.EventID) string {
	t := state.Trace()
	end := &t.Events[answer]
	asked, told := label.OperationOf(t, end.Cause), t.Text(end.Text)
	if asked.Verb == label.Put {
		told = asked.Value
	}
	now := service.Instant{Event: answer, At: end.At}
	hasFailed := slices.ContainsFunc(n.clients.log.Series, func(s *service.Series) bool {
		return slices.ContainsFunc(s.Requests, func(r service.Request) bool { return r.End == answer && r.OutcomeAt(now) == service.Failed })
	})
	if end.Peer == 0 || hasFailed || asked.Verb != label.Put && asked.Verb != label.Get {
		return ""
	}
	if held, found := query.Find(t, state.Node(end.Peer), trace.Memory, vocab.Value.Key(asked.Object)); found && held.Text != told {
		return fmt.Sprintf("Another write has since set %s to %s.", asked.Object, held.Text)
	}
	return ""
}

func (w wording) pointsAtTablets(groups []groupName) (all []string) {
	for _, g := range groups {
		if g.isTablet() && !w.namesTables { // The line knows only the tablets of the first table.
			all = append(all, "tablet "+strconv.Itoa(g.number))
		}
	}
	return all
}

// pointsOfTrouble returns the lines "point" for the tablets that a trouble stops, or else for the nodes that it blames.
func (w wording) pointsOfTrouble(t trouble) []string {
	all := w.pointsAtTablets(t.groups)
	if len(all) == 0 {
		for _, d := range t.defects {
			for _, node := range d.nodes {
				all = appendNew(all, w.trace.Node(node).ID)
			}
		}
	}
	return all[:min(len(all), mostPoints)]
}
