package coordinator

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/narrate"
)

// statement is a few words in the picture. An alarm tells of something that is wrong.
type statement struct {
	words string
	alarm bool
}

// memory returns whom the coordinator asks, and what it believes of the others where that matters.
func (c *Picture) memory() (all []statement) {
	switch {
	case !c.attempts:
	case c.attempt.Abandoned:
		all = append(all, statement{words: "has to choose again whom to ask"})
	default:
		all = append(all, statement{words: "asks " + c.list(c.attempt.Asked)})
	}
	for _, n := range c.ring.Nodes {
		if belief, matters := c.belief(n); matters {
			all = append(all, belief)
		}
	}
	return all
}

// ownReplicas says which nodes keep the row by the coordinator's ring. It has no words where that is not known.
func (c *Picture) ownReplicas() statement {
	if c.ring.Natural == nil {
		return statement{}
	}
	return statement{words: "replicas: " + strings.Join(c.names(c.ring.Natural), ", ")}
}

func (c *Picture) belief(of query.RingNode) (statement, bool) {
	name, now := narrate.Name(c.Frame.Trace(), of.Node), c.Frame.State.Event()
	raced := c.races && c.race.Peer == of.Node
	switch {
	case of.Node == c.ring.Viewer:
	case of.Opinion == query.PresumedDown:
		return statement{words: "believes " + name + " is down", alarm: true}, true
	case raced && c.race.TooLate(now):
		return statement{words: "learned too late that " + name + " is up", alarm: true}, true
	case raced && c.race.InTime(now):
		return statement{words: "knows that " + name + " is up"}, true
	case of.Opinion == query.Unaware || c.ring.Natural != nil && of.Seen == "":
		return statement{words: "has not heard of " + name, alarm: true}, true
	}
	return statement{}, false
}

// count says how many promises the coordinator has read. It has no words while there is no ballot to count for.
func (c *Picture) count() statement {
	if !c.attempts || c.attempt.Abandoned {
		return statement{}
	}
	words := trace.Counted(c.attempt.Promises, "promise")
	if c.attempt.Needed > 0 {
		words += ", " + strconv.Itoa(c.attempt.Needed) + " needed"
	} else if c.Frame.Logged { // a promise to itself leaves no line
		words += " logged"
	}
	return statement{words: words, alarm: c.attempt.Promises < c.attempt.Needed && c.races && c.race.TooLate(c.Frame.State.Event())}
}

// standing says what there is to say of another member, beside its row.
func (c *Picture) standing(of query.RingNode) statement {
	switch n := c.Frame.Node(of.Node); {
	case n.Started && n.Process != trace.Running:
		return statement{words: n.Process.String()}
	case c.attempts && !c.attempt.Abandoned && !slices.Contains(c.attempt.Asked, of.Node):
		return statement{words: "not asked", alarm: true}
	case of.Accepted.Source > of.Committed.Source && of.Accepted.Value != vocab.NoChange:
		return statement{words: "accepted " + of.Accepted.Value}
	}
	return statement{}
}

// isReplica reports whether a node keeps the row by its own ring. Logs do not tell.
func (c *Picture) isReplica(id trace.NodeID) bool {
	return slices.Contains(c.Frame.State.Ring(id, c.ring.Key, c.Frame.Now()).Natural, id)
}

// names names some nodes, and the coordinator last.
func (c *Picture) names(nodes []trace.NodeID) (names []string) {
	for _, id := range nodes {
		if id != c.ring.Viewer {
			names = append(names, narrate.Name(c.Frame.Trace(), id))
		}
	}
	if slices.Contains(nodes, c.ring.Viewer) {
		names = append(names, "itself")
	}
	return names
}

// list joins the names as a sentence does.
func (c *Picture) list(nodes []trace.NodeID) string {
	names := c.names(nodes)
	if len(names) < 2 {
		return strings.Join(append(names, "nobody")[:1], "")
	}
	return strings.Join(names[:len(names)-1], ", ") + " and " + names[len(names)-1]
}
