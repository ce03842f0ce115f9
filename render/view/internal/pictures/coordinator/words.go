package coordinator

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/prose"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/text/eventtext"
)

// statement is a short text in the picture. If alarm is true, it describes a problem and is drawn in the alarm colour.
type statement struct {
	words string
	alarm bool
}

// memory returns the statements for the coordinator's memory: which nodes it asks, and its noteworthy beliefs about
// other nodes.
func (c *painter) memory() (all []statement) {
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

// ownReplicas lists the row's replicas according to the coordinator's ring. The statement is empty if they are not
// known.
func (c *painter) ownReplicas() statement {
	if c.ring.Natural == nil {
		return statement{}
	}
	return statement{words: "replicas: " + strings.Join(c.names(c.ring.Natural), ", ")}
}

func (c *painter) belief(of query.RingNode) (statement, bool) {
	name, now := eventtext.Name(c.Frame.Trace(), of.Node), c.Frame.State.Event()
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

// count says how many promises the coordinator has read. The statement is empty while no ballot is in progress.
func (c *painter) count() statement {
	if !c.attempts || c.attempt.Abandoned {
		return statement{}
	}
	words := trace.Counted(c.attempt.Promises, "promise")
	if c.attempt.Needed > 0 {
		words += ", " + strconv.Itoa(c.attempt.Needed) + " needed"
	} else if c.Frame.Node(c.Plan.Members[0]).Contents == viewmodel.Unknown {
		// The count may be too low, because a coordinator does not log its promise to itself.
		words += " logged"
	}
	tooFew := c.attempt.Promises < c.attempt.Needed
	return statement{words: words, alarm: tooFew && c.races && c.race.TooLate(c.Frame.State.Event())}
}

// replicaStatus returns the text below a replica's box: that its process is not running, that it was not asked, or the
// value that it has accepted.
func (c *painter) replicaStatus(of query.RingNode) statement {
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

// isReplica reports whether a node is a replica of the row according to its own ring. It is false for imported logs,
// which do not record replicas.
func (c *painter) isReplica(id trace.NodeID) bool {
	return slices.Contains(c.Frame.State.Ring(id, c.ring.Key, c.Frame.Now()).Natural, id)
}

// names returns the names of some nodes. The coordinator comes last, as "itself".
func (c *painter) names(nodes []trace.NodeID) (names []string) {
	for _, id := range nodes {
		if id != c.ring.Viewer {
			names = append(names, eventtext.Name(c.Frame.Trace(), id))
		}
	}
	if slices.Contains(nodes, c.ring.Viewer) {
		names = append(names, "itself")
	}
	return names
}

// list joins the nodes' names as "A, B and C". It returns "nobody" for no nodes.
func (c *painter) list(nodes []trace.NodeID) string {
	if len(nodes) == 0 {
		return "nobody"
	}
	return prose.And(c.names(nodes))
}
