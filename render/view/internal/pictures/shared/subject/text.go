package subject

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/parts/paint"
)

func name(t *trace.Trace, n trace.NodeID) string {
	if n == 0 {
		return "a node"
	} else if paint.IsUnnamedClient(t.Node(n).Name) {
		return "the client"
	}
	return t.Node(n).Name
}

// place returns a phrase for a subject's location, such as "A's log".
func place(t *trace.Trace, s query.Subject) string {
	names := strings.NewReplacer("{node}", name(t, s.Node), "{peer}", name(t, s.Peer), "{shelf}", s.Shelf.String())
	return names.Replace(cmp.Or(kinds[s.Kind].place, "{node}"))
}

// Text returns a phrase for something that a stop points at, such as "entry 3 in A's log". If the scene's author wrote
// words about it, they follow after a colon.
func Text(t *trace.Trace, s query.Subject) string {
	text := place(t, s)
	switch s.Kind {
	case query.MessageSubject:
		label := paint.Quoted(vocab.WithoutVerb(t.Text(t.Events[s.Event].Text)))
		text = label + " from " + name(t, s.Node) + " to " + name(t, s.Peer)
	case query.EntrySubject:
		text = "entry " + cmp.Or(s.Name, strconv.FormatUint(s.Index, 10)) + " in " + text
	case query.IndexSubject:
		text = "position " + strconv.FormatUint(s.Index, 10) + " in all logs"
	case query.DroppedSubject:
		text = "the entry dropped from " + text
	case query.CellSubject:
		text = s.Name + " in " + text
	}
	if s.Words != "" {
		text += ": " + s.Words
	}
	return text
}

// Tell describes the current state of a subject that the picture does not draw.
func Tell(state query.State, s query.Subject) string {
	switch s.Kind {
	case query.CellSubject:
		// A crowded picture may put the label beside another node.
		return name(state.Trace(), s.Node) + " has " + paint.Clip(cellText(state, s), 44)
	case query.RaceSubject:
		return raceText(state, s.Node)
	}
	return Text(state.Trace(), s)
}

// raceText says how a race inside a Cassandra coordinator stands. One thread waits for the echo reply that marks a new
// node as alive, while another chooses the replicas to ask for the next Paxos ballot.
func raceText(state query.State, coordinator trace.NodeID) string {
	switch race, races := state.EchoRace(coordinator); {
	case !races:
		return "waits for no echo"
	case race.InTime(state.Event()):
		return "read the echo reply in time"
	case race.TooLate(state.Event()):
		return "chose before the echo reply"
	}
	return "has yet to choose whom to ask"
}

func cellText(state query.State, s query.Subject) string {
	t := state.Trace()
	for _, c := range state.Node(s.Node).Cells {
		if key := t.Text(c.Key); s.Includes(query.Subject{Kind: s.Kind, Node: s.Node, Shelf: c.Shelf, Name: key}) {
			return key + ": " + t.Text(c.Text)
		}
	}
	return "no " + s.Name
}

// Inbox describes the messages that a node has read since its pause, and those that are still waiting.
func Inbox(state query.State, n trace.NodeID) string {
	t := state.Trace()
	list := func(sends []trace.EventID) string {
		var all []string
		for _, send := range sends[max(0, len(sends)-5):] {
			all = append(all, paint.Quoted(vocab.WithoutVerb(t.Text(t.Events[send].Text)))+" from "+name(t, t.Events[send].Node))
		}
		return cmp.Or(strings.Join(all, ", then "), "no message")
	}
	in, _ := state.Inbox(n)
	return name(t, n) + " has read " + list(in.Read) + ". Unread: " + list(in.Waiting) + "."
}

// Describe returns a sentence with the exact contents of a cell or a log entry, and "" for other subjects. Group is the
// raft group whose log has the entry.
func Describe(state query.State, group trace.GroupID, s query.Subject) string {
	t := state.Trace()
	switch s.Kind {
	case query.CellSubject:
		return "From " + place(t, s) + ": " + cellText(state, s) + "."
	case query.EntrySubject:
		for _, e := range state.Log(s.Node, group).Entries(s.Index) {
			if e.Index == s.Index {
				return fmt.Sprintf("Entry %d of term %d in %s: %s.", e.Index, e.Term, place(t, s), cmp.Or(e.Name, "unnamed"))
			}
		}
		return "This entry is not in " + place(t, s) + "."
	}
	return ""
}
