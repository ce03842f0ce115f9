package narration

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/wasm/internal/inspect"
)

// sentence puts a group of similar facts into words, with their cause and their effect on clients' requests.
func (w wording) sentence(s story) string {
	f, node := s[0], w.name(s[0].node)
	switch f.kind {
	case fault:
		return w.fault(f)
	case request:
		return w.ownRequest(f)
	case allWell:
		return w.recovery(f)
	case detour:
		return w.detours(f.event)
	case hintsDelivered:
		return w.deliveredHints(s)
	case truncated:
		return w.droppedEntries(f)
	case tombstoned:
		return w.tombstones(s)
	case rejoined:
		return w.rejoining(s)
	case inTurn:
		return w.turns(f)
	case tookEffect:
		return w.lateEffect(f)
	case noMajority, majorityBack, leaderless, elected:
		return strings.TrimSpace(w.leadership(s) + " " + w.cost(s.costs()))
	case staleLeader, deposed, cannotWin, voteRefused:
		return w.loser(s)
	case givenUp, copying, copyFailed, copied, healthy:
		return w.repair(s)
	case outage:
		return w.outage(s)
	case served:
		return w.endOfOutage(s)
	case leftCluster, snapshotSent, snapshotLost, snapshotTaken:
		return w.ofMember(f)
	case catalogCopied:
		return fmt.Sprintf("%s gets a copy of the catalog from %s.", node, w.name(f.peer))
	case masterJoined:
		return fmt.Sprintf("%s has got the catalog from the leader, and now votes as one of %d masters.", node, f.of)
	case workloadBack:
		return capitalized(node) + " starts its workload again."
	case maintenanceBegins:
		return node + " is in maintenance. It gets no new replicas, and its own are not replaced while it is away."
	case maintenanceEnds:
		return node + " has left maintenance. It can get new replicas again, and its own can be replaced."
	case presumedDead:
		return fmt.Sprintf("%s %s %s dead after %s without a heartbeat, and puts no new replicas there.",
			w.name(f.peer), presumes, w.names(s.nodes()), trace.Duration(f.silence))
	case placedOnDownServer:
		return fmt.Sprintf("%s puts a replica of %s on %s, because it presumes a server dead only after %s of silence.",
			w.name(f.peer), w.groups(s.groups()), node, trace.Duration(f.silence))
	case rebuilding:
		return fmt.Sprintf("%s %s only once that has registered again: %d of %d so far.", node, knowsServer, f.count, f.of)
	case rebuilt:
		if f.emptyDisk {
			return node + " knows the tablet servers again, but it has no vote among the masters."
		}
		return fmt.Sprintf("%s has rebuilt %s: %s registered with it again.", node, itsMemory,
			trace.Counted(f.count, "tablet server")) + w.forgotten(f)
	case reported:
		return fmt.Sprintf("%s learns the state of the tablets anew, and has %s from %s.",
			node, fullReports, trace.Counted(f.count, "server"))
	case taskWithoutLeader:
		return node + " has work for a tablet, but cannot send it, because it does not know who leads the tablet."
	case countedDown:
		return fmt.Sprintf("%s has stopped hearing from %s, and counts %s as down.",
			w.name(f.peer), w.names(s.sortedNodes()), inflect(len(s) > 1, "it", "them"))
	case countedUp:
		return fmt.Sprintf("%s hears from %s again, and counts %s as up.",
			w.name(f.peer), w.names(s.sortedNodes()), inflect(len(s) > 1, "it", "them"))
	case leftRing:
		return node + " has handed its rows over, and has left the ring."
	case joinedRing:
		return node + " is now a full member of the ring."
	}
	return inspect.Happened(w.trace, f.event)
}

func (w wording) ownRequest(f *fact) string {
	if f.peer != 0 {
		return inspect.RetrySentence(w.trace, f.event, f.peer)
	}
	text, _ := inspect.RequestSentence(w.trace, f.event, w.alarms)
	more := cmp.Or(w.finish(f.finished), w.newMajority(f), w.outbidding(f.outbids), w.whyItWaits(f))
	if f.finished != nil {
		text = strings.Replace(text, inspect.MayHaveHappened, "", 1)
	}
	if more == "" && !w.isAside {
		more = w.detours(f.event)
	}
	return strings.TrimSpace(w.request(text) + " " + more)
}

// request takes Kudu's terms out of a sentence about a request, if the scene shows its masters as a plain Raft group.
func (w wording) request(sentence string) string {
	if w.plainRaft {
		return inspect.AsPlainRaft(sentence)
	}
	return sentence
}

func (w wording) fault(f *fact) string {
	e, node, text := &w.trace.Events[f.event], w.name(f.node), inspect.Caption(w.trace, f.event)
	hitsSeveral := e.Kind != trace.Command && w.trace.Reason(f.event).Rule != ""
	startsAgain := e.Kind == trace.Start && f.again
	switch {
	case f.joining != notJoining:
		return node + joiningWords[f.joining]
	case e.Kind == trace.StepDown:
		return fmt.Sprintf("%s steps down as the leader of %s.", node, w.groups([]groupName{f.group}))
	case e.Kind == trace.Crash && f.peer != 0:
		return w.exitOfJoiner(e, f.peer)
	case e.Kind == trace.Start && !f.again && vocab.TraitsOf(w.trace).Ring:
		return node + " starts to join the ring. It is a pending replica until it has fetched its rows."
	case hitsSeveral, e.Kind == trace.Resume:
		return text
	case e.Kind == trace.Crash && f.lostWork:
		return text + " Its workload ends, and a restart will not bring that back."
	case e.Kind == trace.Start && f.lostWork:
		return capitalized(node) + " restarts, and is idle until you start its workload again."
	case startsAgain && f.emptyDisk && w.trace.Node(f.node).Kind == trace.TabletServer:
		return node + " restarts with an empty disk, so it counts as a new server."
	case startsAgain && f.wasReplaced:
		return node + " restarts, but its replicas have been replaced, so Kudu deletes them. " +
			"It gets new ones only for a new table or a repair."
	case startsAgain && f.emptyDisk:
		return node + " restarts with an empty disk and a new uuid, which the other masters do not know."
	case w.keepsOnlyItsDisk(f):
		return node + " restarts. Only what was on " + itsDisk + " has survived."
	case e.Kind == trace.Start && w.trace.Node(f.node).Kind == trace.TabletServer:
		return node + " starts without replicas. It gets some only for a new table or a repair."
	}
	var roles []string
	if len(f.led) > 0 {
		roles = append(roles, "led "+w.groups(f.led))
	}
	switch {
	case len(f.held) == 0 && len(f.led) == 0 && f.wasStale:
		roles = append(roles, "had already been replaced as the leader")
	case len(f.held) == 0:
	case f.held[0].isTablet():
		roles = append(roles, "was a follower of "+w.groups(f.held))
	default:
		roles = append(roles, "was not the leader")
	}
	if len(roles) == 0 {
		return text
	}
	// The caption of a command ends by naming the clients, so repeat the node's name: "It" would be ambiguous.
	if e.Kind == trace.Command {
		return fmt.Sprintf("%s %s %s.", text, node, roles[0])
	}
	return text + " It " + strings.Join(roles, ", and ") + "."
}

// keepsOnlyItsDisk reports whether a fault's sentence tells of one server that restarts with its disk.
func (w wording) keepsOnlyItsDisk(f *fact) bool {
	startsAlone := w.trace.Events[f.event].Kind == trace.Start && w.trace.Reason(f.event).Rule == ""
	hasItsData := f.again && !f.emptyDisk && !f.wasReplaced
	return startsAlone && hasItsData && w.trace.Node(f.node).Kind != trace.Client
}

func (w wording) leadership(s story) string {
	groups, because := s.groups(), w.because(s.causes())
	have := w.groupsThat(groups, "has", "have")
	switch s[0].kind {
	case noMajority:
		return have + " no " + w.majority() + because + "."
	case majorityBack:
		return have + " a " + w.majority() + " again" + because + "."
	case leaderless:
		return w.groupsThat(groups, "needs", "need") + " a new leader" + because + "."
	}
	return w.winners(s) + because + "."
}

func (w wording) winners(s story) string {
	f, nodes := s[0], s.nodes()
	hasTablets := slices.ContainsFunc(w.trace.Nodes(), func(n trace.Node) bool { return n.Kind == trace.TabletServer })
	switch {
	case !hasTablets:
		return fmt.Sprintf("%s is elected in term %d", w.name(f.node), w.trace.Events[f.event].Term)
	case !f.group.isTablet():
		return w.name(f.node) + " is elected to lead the masters"
	case len(nodes) > 1:
		return fmt.Sprintf("%s now lead %s", w.names(nodes), w.groups(s.groups()))
	case len(s) == 1 && f.again:
		return fmt.Sprintf("%s leads %s again", w.name(f.node), w.groups(s.groups()))
	}
	return fmt.Sprintf("%s now leads %s", w.name(f.node), w.groups(s.groups()))
}

// refusalWords has the reasons that a voter gives, as a clause about the voter.
var refusalWords = map[string]string{
	vocab.DeniedLeaderAlive:   ": it had just heard from a leader",
	vocab.DeniedJustRestarted: ", because it had only just restarted",
	vocab.DeniedStaleTerm:     ", because it knew a later term",
	vocab.DeniedAlreadyVoted:  ", because it had already voted in that term",
	vocab.DeniedFollowsLeader: ", because it followed a leader",
	vocab.DeniedStaleLog:      ", because its own log was newer",
}

// loser describes a node that fails to become the leader, stops leading, or wrongly believes that it leads.
func (w wording) loser(s story) string {
	f, node, groups := s[0], w.name(s[0].node), w.groups(s.groups())
	switch f.kind {
	case voteRefused:
		e := &w.trace.Events[f.event]
		reason := refusalWords[w.trace.Text(e.Text)]
		if f.peer == e.Node {
			reason = ", because it was the leader itself"
		}
		send := query.MessageOf(w.trace, f.event)
		if send >= 0 && vocab.KindOf(w.trace, &w.trace.Events[send]) == vocab.PreVote {
			// No vote is cast in a pre-vote, and beginners do not know that word.
			return fmt.Sprintf("%s %s to support %s%s.", w.name(e.Node), refused, w.name(e.Peer), reason)
		}
		return fmt.Sprintf("%s %s %s its vote%s.", w.name(e.Node), refused, w.name(e.Peer), reason)
	case cannotWin:
		if f.obstacle == leaderStillHeard {
			return fmt.Sprintf("%s campaigns to lead %s, but the others still hear from %s, and refuse.", node, groups, w.name(f.peer))
		}
		return fmt.Sprintf("%s campaigns to lead %s, but cannot reach a majority.", node, groups)
	case deposed:
		if len(f.causes) > 0 {
			return fmt.Sprintf("%s stops leading %s, because it no longer hears from a majority.", node, groups)
		}
		return w.newsOfTerm(s)
	}
	state := "has not heard of the election"
	if len(f.causes) > 0 {
		state = map[causeKind]string{paused: "is paused", cutOff: "is cut off", deaf: "cannot receive"}[f.causes[0].what]
	}
	return fmt.Sprintf("%s %s, and still believes that it leads %s.", node, state, groups)
}

var repairObstacleWords = map[obstacle]string{
	noObstacle:      ", and looks for another server",
	noLeadingMaster: ", but a repair needs a majority of the masters",
	masterUnreached: ", but the leading master is out of reach",
	inMaintenance:   ", but maintenance holds the repair back",
	noSpareServer:   ", but no other server can take a copy",
}

func (w wording) repair(s story) string {
	f, groups, nodes := s[0], s.groups(), s.nodes()
	have := w.groupsThat(groups, "has", "have")
	switch f.kind {
	case givenUp:
		text := "Kudu gives up on " + w.replicasOf(f.node, groups)
		if f.silence != 0 {
			text += " after " + trace.Duration(f.silence) + " of silence"
		}
		return text + repairObstacleWords[f.obstacle] + "."
	case copying:
		text := fmt.Sprintf("%s %s %s", w.names(nodes), inflect(len(nodes) > 1, "copies", "copy"), w.groups(groups))
		if len(s) == 1 {
			text += " from " + w.name(f.peer)
		}
		if len(f.causes) > 0 && slices.Equal(nodes, []trace.NodeID{f.causes[0].node}) {
			return text + ", to replace what it has lost."
		}
		if len(f.causes) > 0 {
			text += ", to replace the failed " + inflect(len(s) > 1, "replica", "replicas") + " on " + w.name(f.causes[0].node)
		}
		return text + "."
	case copyFailed:
		return fmt.Sprintf("%s could not finish copying %s.", w.name(f.node), w.groups(groups))
	case healthy:
		return fmt.Sprintf("%s %s again.", have, trace.Counted(f.count, "working replica"))
	}
	text := have + " " + trace.Counted(f.count, "working replica")
	if f.count == f.of {
		text = w.groupsThat(groups, "is", "are") + " healthy again"
	}
	text += ", with " + inflect(len(s) > 1, "a new copy", "new copies") + " on " + w.names(nodes)
	if f.peer != 0 && !slices.Contains(nodes, f.peer) {
		text += " in place of " + w.name(f.peer)
	}
	if slices.ContainsFunc(s, func(f *fact) bool { return !f.unnoticed }) {
		return text + "."
	}
	return text + ". Writes went on during the copying."
}

func (w wording) endOfOutage(s story) string {
	requests, price := w.requests(s.costs()), pastCost(s.costs(), w.because(s[0].causes))
	if slices.ContainsFunc(s.costs(), func(c cost) bool { return c.Failed == 0 }) || vocab.TraitsOf(w.trace).Ring {
		return requests + " " + price + "."
	}
	return requests + " succeed again. They " + price + "."
}

func (w wording) outage(s story) string {
	f := s[0]
	if f.referrer == 0 {
		return w.obstacle(s)
	}
	state := map[obstacle]string{serverPaused: "is paused", serverUnreached: "is out of reach", serverInMinority: "is cut off"}
	return fmt.Sprintf("%s are stuck at %s, which %s. The client keeps asking %s, and is sent back to %[2]s "+
		"for as long as %[4]s is out of touch.",
		w.requests(s.costs()), w.name(f.peer), state[f.obstacle], w.name(f.referrer))
}

func (w wording) obstacle(s story) string {
	requests, server := w.requests(s.costs()), w.name(s[0].peer)
	suffer := requests + " " + presentCost(s.costs())
	if text := w.waitInTurn(s[0]); text != "" {
		return text
	}
	switch s[0].obstacle {
	case serverPaused:
		return fmt.Sprintf("%s are stuck at %s: a paused server keeps its connections open, so the client waits for a timeout.",
			requests, server)
	case serverInMinority:
		if vocab.TraitsOf(w.trace).Ring {
			return fmt.Sprintf("%s, because the client asked %s, which cannot reach a quorum.", suffer, server)
		}
		return fmt.Sprintf("%s are stuck at %s, which takes them but cannot reach a majority, so the client waits for a timeout.",
			requests, server)
	case serverSyncs:
		return fmt.Sprintf("%s are stuck at %s, which waits for its disk.", requests, server)
	case followerSyncs:
		return fmt.Sprintf("%s, because the leader needs %s for a majority, and that node waits for its disk.", suffer, server)
	case staleLocations:
		return fmt.Sprintf("%s, because the client asks %s, which is out of touch with the leader.", suffer, server)
	case serverUnreached:
		return fmt.Sprintf("%s, because the client's link to %s is cut.", suffer, server)
	case messageLost:
		return suffer + ": a message was lost, and the client finds that out only by a timeout."
	case serverCrashed:
		return fmt.Sprintf("%s, because the client asks %s, which has crashed.", suffer, server)
	case serverExited:
		return fmt.Sprintf("%s, because the client asks %s, which has exited.", suffer, server)
	case tableMissing:
		return suffer + ": the client is told that there is no such table."
	case clientPaused:
		return suffer + ", because the client itself is paused."
	case noLeadingMaster:
		return suffer + ", because the client needs a master to find the leader."
	case sentBeforeElection:
		return suffer + ": a request from before the election has had no answer."
	case slowLinkToClient:
		return fmt.Sprintf("%s, because the client's link to %s is slow.", suffer, server)
	case slowLinksToMajority:
		return fmt.Sprintf("%s, because %s reaches a %s only over a slow link.", suffer, server, w.majority())
	}
	return suffer + "."
}
