package query

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
)

// Diagram names one of the diagrams that the picture can show in addition to the nodes.
type Diagram string

// The diagrams. The zero value draws the nodes alone.
const (
	NoDiagram      Diagram = ""
	MapDiagram     Diagram = "map"
	LogDiagram     Diagram = "log"
	MembersDiagram Diagram = "members"
	BeliefsDiagram Diagram = "beliefs"
	RingDiagram    Diagram = "ring"
	// CoordinatorDiagram is a request on a ring, between its client and the replicas.
	CoordinatorDiagram Diagram = "coordinator"
	// TabletsDiagram is a grid of tablet servers and tablets.
	TabletsDiagram Diagram = "tablets"
	// ValuesDiagram is the values that each node holds. The page's Learn mode then leaves out roles, terms and logs.
	ValuesDiagram Diagram = "values"
	// ElectionDiagram is each member's election timeout and its vote.
	ElectionDiagram Diagram = "election"
	// ClocksDiagram is each member's clock, with the lease or the election timeout that it measures.
	ClocksDiagram Diagram = "clocks"
	// ThreadsDiagram is CoordinatorDiagram with the steps of the coordinator's two threads.
	ThreadsDiagram Diagram = "threads"
	// ReplicasDiagram is the nodes that keep one row of a ring, side by side.
	ReplicasDiagram Diagram = "replicas"
	// TimelineDiagram is the results that the clients have received so far. It replaces the nodes.
	TimelineDiagram Diagram = "timeline"
)

// takesOf reports whether a diagram can be limited to one tablet or key, with the word "of".
func (d Diagram) takesOf() bool {
	return d == LogDiagram || d == MembersDiagram || d == RingDiagram || d == ReplicasDiagram
}

// GivesRoles reports whether the diagram assigns parts to the nodes in Focus.Nodes, for example by drawing one of them
// as the coordinator. In other diagrams, that list only says which nodes matter most.
func (d Diagram) GivesRoles() bool {
	return d == CoordinatorDiagram || d == ThreadsDiagram || d == ReplicasDiagram
}

// Focus says what the picture should draw the viewer's attention to.
type Focus struct {
	Diagram Diagram
	// Nodes lists the nodes to focus on, the most important first. A MapDiagram shows the details of as many of these
	// masters as fit.
	Nodes []trace.NodeID
	// Tablet is the name or id of the tablet whose log or members are shown, or "" for the main group. For a ring, it
	// is the key.
	Tablet string
	ValuesStyle
	View TabletsView // View applies only to a TabletsDiagram.
	// CloseUp draws the Kudu masters among Nodes large, and folds the others to a line each. Only a MapDiagram then
	// shows their memories. A TimelineDiagram compresses its quiet times instead, to leave room for the outages, and a
	// RingDiagram follows one request.
	CloseUp bool
	// The remaining fields cannot be written in the text form of a focus (see Show).
	Subjects []Subject
	// Played has further subjects, which are drawn during the step to the stop and need not remain in its picture.
	Played []Subject
	// Unmentioned lists the clients that the stop's words do not name. The picture leaves them out while they are idle.
	Unmentioned []trace.NodeID
	// Answers lists the Return events that the lesson has shown up to this stop, in order.
	Answers []trace.EventID
	// Waiting has the requests to draw beside the servers that hold them.
	Waiting []trace.WaitingRequest
	// Dim is true if a scene asks to dim everything but the Subjects. The picture does not dim anything; it outlines
	// the Subjects.
	Dim bool
	// Inbox makes the picture list, beside a node's beliefs, the messages that have reached it since it was paused.
	Inbox bool
	Omit  Omitted
	Names *Names
	Theme *Theme
	Loop  *Loop // Loop is nil unless the stop shows the line that a program has reached.
	// Moved is how many events later a lesson's stop is shown than the event that it is about. It is usually 0. A stop
	// is moved if it shares its event with another stop, or follows a stop whose event never happened.
	Moved trace.EventID
}

// ValuesStyle says what the page's Learn mode leaves out of a ValuesDiagram, or adds to it.
type ValuesStyle struct {
	Only       bool // Only hides a node if the focus names other nodes of its kind, but not the node itself.
	WithLeader bool // WithLeader marks the leader, without its term.
}

// FollowsRequest reports whether the focus asks for a ring as a sandbox draws it: with the coordinator and quorum of
// the stop's request, and with the hints that the nodes keep.
func (f Focus) FollowsRequest() bool { return f.CloseUp && f.Diagram == RingDiagram }

// ListsOnlyTheme reports whether the focus is a lesson's close-up of Kudu's masters, and the lesson points at some of their
// cells. The disk and the memory then list only the kinds of cell that the lesson points at.
func (f Focus) ListsOnlyTheme() bool {
	return f.CloseUp && f.Diagram == MapDiagram && f.Theme.Has(CellSubject)
}

// Opening returns the focus to show before a lesson's first stop, given that stop's focus. It has the same layout, but
// highlights nothing yet.
func (f Focus) Opening() Focus {
	isArrangedByNames := f.Diagram == MapDiagram || f.Diagram.GivesRoles() || f.CloseUp
	if !f.Only && !isArrangedByNames {
		f.Nodes = nil
	}
	f.Tablet, f.Subjects, f.Played, f.Dim, f.Moved = "", nil, nil, false, 0
	return f
}

// Show is a Focus as scenes and links write it: "map M1 M2", "log A", "members of orders #1", "nodes A B",
// "values only A", "values B with leader", "map close-up M1".
type Show struct {
	Diagram Diagram
	Nodes   []string
	Tablet  string
	ValuesStyle
	View    TabletsView
	CloseUp bool
}

// ParseShow reads a Show.
func ParseShow(text string) (Show, error) {
	words := append(strings.Fields(text), "")
	s, names := Show{Diagram: Diagram(words[0])}, words[min(1, len(words)-1):len(words)-1]
	switch s.Diagram {
	case "nodes":
		s.Diagram = NoDiagram
	case MapDiagram, LogDiagram, MembersDiagram, BeliefsDiagram, RingDiagram,
		CoordinatorDiagram, ValuesDiagram, TabletsDiagram:
	case ElectionDiagram, ClocksDiagram, ThreadsDiagram, ReplicasDiagram, TimelineDiagram:
	default:
		const diagrams = "map, log, members, beliefs, ring, replicas, coordinator, threads, " +
			"values, election, clocks, timeline, tablets or nodes"
		return s, fmt.Errorf("unknown diagram %q: want %s", words[0], diagrams)
	}
	if s.Diagram == TabletsDiagram {
		s.View, names = cutView(names)
	}
	hasMasters := s.Diagram == MapDiagram || s.Diagram == MembersDiagram || s.Diagram == NoDiagram
	if hasMasters && len(names) > 0 && names[0] == "close-up" {
		s.CloseUp, names = true, names[1:]
		if len(names) == 0 || slices.Contains(names, "of") {
			return s, fmt.Errorf("%q: want masters after close-up, as in: map close-up M1", text)
		}
	}
	isWholeTimeline := s.Diagram == TimelineDiagram && len(names) == 1
	if (isWholeTimeline || s.Diagram == RingDiagram) && len(names) > 0 && names[0] == "close-up" {
		s.CloseUp, names = true, names[1:]
	}
	if s.Diagram == ValuesDiagram {
		s.WithLeader = slices.Equal(names[max(0, len(names)-2):], []string{"with", "leader"})
		if s.WithLeader {
			names = names[:len(names)-2]
		}
		s.Only = len(names) > 0 && names[0] == "only"
		if s.Only {
			names = names[1:]
			if len(names) == 0 {
				return s, fmt.Errorf("%q: want a node after only, as in: values only A", text)
			}
		}
	}
	if i := slices.Index(names, "of"); i >= 0 {
		names, s.Tablet = names[:i], strings.Join(names[i+1:], " ")
		if s.Tablet == "" || !s.Diagram.takesOf() {
			return s, fmt.Errorf("%q: want a tablet after log or members, or a key after ring, as in: log of orders #1",
				text)
		}
	}
	if s.Diagram == BeliefsDiagram && len(names) > 1 {
		return s, fmt.Errorf("%q: want the beliefs of one node", text)
	}
	if len(names) > 0 {
		s.Nodes = names
	}
	return s, nil
}

func (s Show) String() string {
	words := append([]string{string(s.Diagram)}, s.Nodes...)
	if s.Diagram == NoDiagram {
		words[0] = "nodes"
	}
	if s.View != "" {
		words = slices.Insert(words, 1, string(s.View))
	}
	if s.CloseUp {
		words = slices.Insert(words, 1, "close-up")
	}
	if s.Only {
		words = slices.Insert(words, 1, "only")
	}
	if s.WithLeader {
		words = append(words, "with", "leader")
	}
	if s.Tablet != "" {
		words = append(words, "of", s.Tablet)
	}
	return strings.Join(words, " ")
}

// Resolve converts the Show to a Focus by looking up its nodes. It leaves out names that the lookup does not find, such
// as a role that no node has.
func (s Show) Resolve(lookup func(string) trace.NodeID) Focus {
	f := Focus{Diagram: s.Diagram, Tablet: s.Tablet, ValuesStyle: s.ValuesStyle, View: s.View, CloseUp: s.CloseUp}
	for _, name := range s.Nodes {
		if id := lookup(name); id != 0 && !slices.Contains(f.Nodes, id) {
			f.Nodes = append(f.Nodes, id)
		}
	}
	return f
}
