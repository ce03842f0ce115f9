package tracegen

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/replay/internal/format"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// withPeer inserts the peer's name into the text of a note, since the statement stores the two separately.
func withPeer(st *text.Statement, peer string) string {
	note := st.Text
	switch {
	case st.Reason == text.ReasonTabletRuns:
		return peer + " " + note + " " + format.TabletID(st.Group)
	case st.Reason == text.ReasonUnknownServer:
		return "gets a heartbeat of " + peer + ", which it does not know"
	case st.Reason == text.ReasonFindsMaster, st.Reason == text.ReasonRegistersWith:
		return note + " " + peer
	}
	if before, after, ok := timeline.SplitAtPeer(st); ok {
		return before + peer + after
	}
	return note
}

// noteText returns the full text of a fact's Note event, before it is shortened and its node ids are replaced.
func (n *emitter) noteText(f *timeline.Fact) string {
	peer, st := n.name(f.Peer), f.Statement
	if f.Peer == roster.None && st.PeerAddress != "" {
		peer = st.PeerAddress
	}
	length := format.Duration(st.Length)
	switch f.Kind {
	case text.Stop:
		return "stops"
	case text.Unreachable:
		if st.Reason == text.ReasonRefusesCalls {
			return peer + " refuses its call: " + st.Text
		}
		if words, ok := n.unanswered(f); ok {
			return words
		}
		return "cannot reach " + peer + ": " + st.Text
	case text.PeerSilent:
		return fmt.Sprintf("has not heard from %s for %s", peer, length)
	case text.Late:
		return "late by " + length + ": " + st.Text
	case text.Stuck:
		return "took " + length + ": " + st.Text
	case text.Paused:
		return fmt.Sprintf("says it was paused for %s", length)
	case text.SlowDisk:
		return "the disk took " + length + ": " + st.Text
	case text.PeerUp:
		return peer + " is up"
	case text.PeerDown:
		return peer + " is down"
	case text.PeerRestart:
		return "says that " + peer + " has restarted"
	case text.Phase:
		if f.Peer != roster.None {
			return "sees " + peer + ": " + st.Text
		}
	case text.HearsTerm:
		if st.Term == 0 {
			return "hears of a newer term"
		}
		return "hears of term " + format.Number(st.Term)
	case text.Slow:
		if st.Length > 0 {
			return "took " + length + ": " + st.Text
		}
	case text.Catalog:
		if _, _, named := timeline.TableOperation(st); !named {
			return st.Text + " a table" // The line with the table's name is missing.
		}
	case text.Note:
		if st.Reason == text.ReasonTabletPlaced {
			servers := n.namesOf(slices.Concat(st.Yes, st.No))
			return "tablet " + format.TabletID(st.Group) + " is on " + strings.Join(servers, ", ")
		}
		if f.Peer != roster.None || st.PeerAddress != "" {
			return withPeer(st, peer)
		}
	}
	return st.Text
}
