package inspect

import (
	"cmp"
	"fmt"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/wasm/internal/inbox"
)

// ItemText describes an inbox item, beginning with the sender's name.
func ItemText(state query.State, item inbox.Item) string {
	return nameOf(state.Trace(), item.Sender) + ": " + ItemWords(state, item)
}

// ItemWords returns an inbox item as the words that its sender would say.
func ItemWords(state query.State, item inbox.Item) string {
	t := state.Trace()
	switch e := &t.Events[item.Send]; {
	case item.Kind == inbox.Handshake:
		return "may I connect?"
	case item.Kind == inbox.Leads:
		return fmt.Sprintf("I lead term %d", item.Term)
	case item.Kind == inbox.HigherTerm:
		return fmt.Sprintf("the term is %d", item.Term)
	case item.Kind == inbox.Request && item.Discovers:
		return vocab.DiscoveryLabel
	case item.Kind == inbox.Request:
		return requestAt(t, item.Invoke).spoken()
	case e.Kind == trace.Heartbeat: // Use the same word as the picture.
		return "heartbeat"
	case e.Kind == trace.Request && vocab.KindOf(t, e) == vocab.PreVote:
		return "would you vote for me?"
	}
	return state.WithTabletNames(vocab.WithoutVerb(t.Text(t.Events[item.Send].Text)))
}

// spoken returns a request in the client's own words.
func (r request) spoken() string {
	w := r.wording()
	switch r.Verb {
	case "open":
		return "does " + w.object + " exist?"
	case "get", "read":
		return "what is " + w.object + "?"
	}
	return cmp.Or(w.order, r.Op)
}

// Waking builds the race diagram of a node that has resumed. The race has no racers unless two items waited. The map
// illegal holds the wrong answers.
func Waking(state query.State, w inbox.Waking, illegal map[trace.EventID]bool) query.Race {
	t, racers := state.Trace(), w.Racers()
	node := nameOf(t, w.Node)
	race := query.Race{Trace: t, Origin: node + " wakes", Began: t.TimeOf(w.Resume), GoesOn: true}
	if len(racers) < 2 {
		return race
	}
	for _, r := range racers {
		race.Racers = append(race.Racers, racerOf(state, w.Node, r))
	}
	showsOlder := checkedEarlierRequest(t, w, racers[0])
	if showsOlder {
		// The node did turn to the client first. Without this request, the news would seem to have won by chance.
		first := &race.Racers[0]
		first.Evidence = []trace.EventID{w.Checked}
		first.Event, first.At, first.Text = w.Checked, t.TimeOf(w.Checked), node+" reads an older request"
	}
	if racers[1].Term != 0 && w.Leads {
		race.Danger = "still believes that it leads"
	}
	request, _ := w.Request()
	answered := w.Answer != trace.NoEvent && t.Events[w.Answer].Kind == trace.Return
	// An answer from another node is not an outcome of this race.
	if answered && (!request.Discovers || t.Events[w.Answer].Peer == w.Node) {
		ended := requestAt(t, w.Answer)
		outcome := query.RaceOutcome{Text: ended.outcome(), Bad: illegal[w.Answer], Fails: ended.claim() == "", Event: w.Answer}
		if showsOlder {
			outcome.Text = "“" + ended.Op + "” comes later. " + outcome.Text
		}
		race.Outcomes = []query.RaceOutcome{outcome}
	}
	return race
}

// checkedEarlierRequest reports whether a leader began to check that it leads because of another request of the same
// client, before it came to the one that raced.
func checkedEarlierRequest(t *trace.Trace, w inbox.Waking, raced inbox.Reading) bool {
	if w.Checked == trace.NoEvent || raced.Kind != inbox.Request {
		return false
	}
	read := &t.Events[w.Checked]
	return read.Peer == raced.Sender && read.Cause < raced.Invoke
}

// racerOf describes the moment at which a node reads an item of its inbox.
func racerOf(state query.State, reader trace.NodeID, r inbox.Reading) query.Racer {
	t := state.Trace()
	racer := query.Racer{Node: reader, Event: r.Event, At: t.TimeOf(r.Event), Evidence: []trace.EventID{r.Event, r.Send}}
	switch node := nameOf(t, reader); {
	case r.Kind == inbox.Request && racer.Happens() && vocab.RoutineOf(t, t.Events[r.Event].Cause) == vocab.Discovery:
		racer.Text = node + " is asked who leads" // A client sends nothing more to a node that does not lead.
		return racer
	case r.Kind == inbox.Request:
		racer.Text = node + " reads the request"
		return racer
	case r.Term != 0:
		racer.Text = fmt.Sprintf("%s hears of term %d", node, r.Term)
	default:
		racer.Text = node + " reads " + nameOf(t, r.Sender) + "'s message"
	}
	racer.Says = ItemWords(state, r.Item)
	return racer
}

// outcome says in a few words how a request has ended.
func (r request) outcome() string {
	switch claim := r.claim(); {
	case claim != "":
		return "The client is told that " + claim
	case r.Result == vocab.ResultConfigurationError:
		return "The client is refused"
	}
	return "The request fails"
}

// RaceSentence says whether a node read a request or another message first, and by how much. It is empty until the
// request is read, and if no other message waited.
func RaceSentence(t *trace.Trace, w inbox.Waking) string {
	question, asked := w.Question()
	if !asked {
		return ""
	}
	node, request := nameOf(t, w.Node), "the request"
	if question.Discovers {
		request = "the client's “Who leads?”"
	}
	rival, contested := w.Rival()
	if !contested {
		for _, item := range w.Unread() {
			if item.Term != 0 {
				return fmt.Sprintf("%s read %s before the news of term %d.", node, request, item.Term)
			}
		}
		if len(w.Racers()) < 2 {
			return ""
		}
		return node + " read " + request + " first."
	}
	other := "the message of " + nameOf(t, rival.Sender)
	if rival.Deposes {
		other = fmt.Sprintf("the news of term %d", rival.Term)
	}
	lead := t.TimeOf(question.Event) - t.TimeOf(rival.Event)
	if question.Event < rival.Event {
		return fmt.Sprintf("%s read %s %s before %s.", node, request, trace.Duration(-lead), other)
	}
	sentence := fmt.Sprintf("%s read %s first, %s before %s.", node, other, trace.Duration(lead), request)
	if rival.Deposes {
		sentence += " So it had stepped down."
	}
	return sentence
}

// InboxQuestion asks what a paused node is to read first, or says why there is no choice.
func InboxQuestion(t *trace.Trace, in inbox.Inbox) string {
	node := nameOf(t, in.Node)
	switch len(in.Racers()) {
	case 0:
		return "Nothing waits for " + node + " so far."
	case 1:
		return node + " reads nothing until it wakes."
	}
	return "What does " + node + " read first when it wakes?"
}
