// Package stopsubject decides what the picture of a stop points at. A [Point] describes a subject, and comes either from a
// line "point" or from one of the stop's conditions. It becomes a concrete subject in two steps: [Resolve] looks up its
// nodes when the run reaches the stop, and a [Finder] looks up its message, answer or cell in the finished trace.
package stopsubject

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/scenes/internal/condition"
)

// Point describes something that a stop's picture should point at, such as a node or a message. It uses the names in
// the scene file, so it is independent of any run.
type Point struct {
	Line       int      // line number in the scene file; 0 if the point comes from a condition
	Variants   []string // the variants to which the line applies; empty for all
	Kind       query.SubjectKind
	Node, Peer string // ids or roles; an empty name matches any node
	Shelf      string // "disk", "memory", or "" for both
	Name       string // the beginning of a message's or an entry's name, or the key of a cell
	Index      uint64 // a position in the raft log, or the number of a tablet or a racer
	// Since optionally names a mark of the script. Earlier messages are ignored, and an outage is measured from there.
	Since    string
	Label    string // the author's text for the subject, with its placeholders
	Measured query.Measured
	// Phrase is the words of the stop's text that refer to the subject, with their placeholders. Passes is true if only
	// the sentence of the step has them, so that the subject is played but is not in the stop's picture.
	Phrase string
	Passes bool
	// Condition is the condition from which the point was derived. It is nil for a line "point".
	Condition *condition.Condition
}

// Kinds returns the point's kind, shelf and name as a subject. It returns two if the point may be on either shelf.
func (p Point) Kinds() (all []query.Subject) {
	for _, shelf := range []trace.Shelf{trace.Disk, trace.Memory} {
		if p.Shelf == "" || p.Shelf == shelf.String() {
			all = append(all, query.Subject{Kind: p.Kind, Shelf: shelf, Name: p.Name})
		}
	}
	return all
}

// Forms lists what may follow the keyword "point", for error messages.
const Forms = "NODE, message FROM TO NAME [since MARK], entry NODE NAME, cell NODE [disk|memory] KEY, " +
	"disk NODE, memory NODE, inbox NODE, full-reports NODE, answer CLIENT, link NODE NODE, race NODE, racer 1|2, " +
	raftForms + ", " + kuduForms + ", quorums or no-leader"

// Parse parses the words of one of the Forms, without its "since MARK". It returns false if they match no form.
func Parse(words []string) (Point, bool) {
	if len(words) == 0 {
		return Point{}, false
	}
	if at, ok := parseRaft(words); ok {
		return at, true
	}
	if ofKudu, ok := parseKudu(words); ok {
		return ofKudu, true
	}
	kind, n := words[0], len(words)-1
	words = append(words, "", "")
	switch {
	case n == 0 && kind == "quorums":
		return Point{Kind: query.QuorumsSubject}, true
	case n == 0 && kind == "no-leader":
		return Point{Kind: query.NoLeaderSubject}, true
	case n == 0:
		return Point{Kind: query.NodeSubject, Node: kind}, true
	case kind == "message":
		for i, word := range words[1:3] {
			if word == "any" {
				words[1+i] = ""
			}
		}
		name := strings.TrimSpace(strings.Join(words[3:], " "))
		return Point{Kind: query.MessageSubject, Node: words[1], Peer: words[2], Name: name}, n > 2
	case kind == "racer":
		number := map[string]uint64{"1": 1, "2": 2}[words[1]]
		return Point{Kind: query.RacerSubject, Index: number}, n == 1 && number > 0
	case kind == "link":
		return Point{Kind: query.LinkSubject, Node: words[1], Peer: words[2]}, n == 2
	case kind == "entry":
		return Point{Kind: query.EntrySubject, Node: words[1], Name: strings.TrimSpace(strings.Join(words[2:], " "))}, n > 1
	case kind == "cell" && (words[2] == "disk" || words[2] == "memory"):
		return Point{Kind: query.CellSubject, Node: words[1], Shelf: words[2], Name: words[3]}, n == 3
	case kind == "cell":
		return Point{Kind: query.CellSubject, Node: words[1], Name: words[2]}, n == 2
	case kind == "disk" || kind == "memory":
		return Point{Kind: query.ShelfSubject, Node: words[1], Shelf: kind}, n == 1
	}
	of := map[string]query.SubjectKind{"inbox": query.InboxSubject, "answer": query.AnswerSubject, "race": query.RaceSubject,
		"full-reports": query.FullReportsSubject}[kind]
	return Point{Kind: of, Node: words[1]}, n == 1 && of != query.NoSubject
}

// Of returns a Point that describes the message, value or other thing that a stop's condition is about. If the
// condition is negated, or is about no such thing, the Point describes the condition's node.
func Of(c *condition.Condition) Point {
	if c.Not || c.Subject == query.NoSubject {
		return Point{Kind: query.NodeSubject, Node: c.Node, Condition: c}
	}
	p := Point{Kind: c.Subject, Node: c.Node, Condition: c}
	switch {
	case c.Name == condition.Received:
		p.Node, p.Peer, p.Name = c.Peer, c.Node, c.Text
	case c.Subject == query.MessageSubject:
		p.Peer, p.Name = c.Peer, c.Text
	case c.Subject == query.CellSubject:
		p.Shelf, p.Name = c.Shelf, c.Key
	case c.Subject == query.AnswerSubject:
		p.Node = c.Peer
	}
	return p
}

// Resolved is a Point whose node names, such as "leader", were looked up when the run reached the stop.
type Resolved struct {
	Point
	From, To trace.NodeID // the nodes for Node and Peer; 0 matches any node
}

// Resolve looks up the nodes that each Point names. It leaves out a Point if it names a role, such as "leader", that no
// node has now.
func Resolve(points []Point, resolve func(name string) (trace.NodeID, error)) (all []Resolved) {
	for _, p := range points {
		from, _ := resolve(p.Node)
		to, _ := resolve(p.Peer)
		hasNode, hasPeer := from != 0 || p.Node == "", to != 0 || p.Peer == ""
		if hasNode && hasPeer {
			all = append(all, Resolved{Point: p, From: from, To: to})
		}
	}
	return all
}
