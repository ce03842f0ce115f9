package narration

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/prose"
	"tabletop/engine/trace"
	faults "tabletop/engine/trace/fault"
	"tabletop/engine/trace/vocab"
	"tabletop/wasm/internal/protocol"
)

// trouble says what is wrong, what that costs or risks, and whether it will pass.
func (w wording) trouble(t trouble) protocol.Trouble {
	out := protocol.Trouble{Text: w.effect(t), Grave: t.isGrave(), Passes: t.outlook == passes}
	var labels []string
	for _, d := range t.defects {
		if len(d.repair) > 0 {
			labels, out.Commands = append(labels, w.repairLabel(d)), append(out.Commands, d.repair...)
		}
	}
	if len(labels) > 0 {
		out.Repair = capitalized(strings.Join(labels, ", "))
	}
	const longestLabel = 28 // The button has room for two short lines.
	if len(out.Repair) > longestLabel {
		out.Repair = "Repair all that"
	}
	out.Outlook = w.outlook(t)
	return out
}

func (w wording) effect(t trouble) string {
	var clauses []string
	for _, d := range t.defects {
		clauses = append(clauses, w.defect(d))
	}
	state := prose.And(clauses)
	switch t.effect {
	case dataLost:
		return fmt.Sprintf("%s no majority, as too many disks are lost. %s", w.groupsThat(t.groups, "has", "have"), w.stoppage(t))
	case majorityLost:
		if state != "" {
			state = " while " + state
		}
		return fmt.Sprintf("%s no %s%s. %s", w.groupsThat(t.groups, "has", "have"), w.majority(), state, w.stoppage(t))
	case electionPrevented:
		return fmt.Sprintf("%s. The leader's heartbeats still arrive, so no election will come. %s", w.begun(state), w.stoppage(t))
	case requestsWait:
		return w.sentence(t.waits)
	case coordinatorsStranded:
		// The client may have stopped asking those nodes, so this does not say that requests fail.
		return fmt.Sprintf("%s. A request would fail at %s, which cannot reach a quorum. Other nodes can.",
			w.begun(state), w.names(t.stranded))
	case moveStuck:
		return fmt.Sprintf("%s cannot finish leaving without %s. Writes need one more answer for each pending replica.",
			w.name(t.mover), w.names(t.awaited))
	case votersMissing:
		return w.weakness(t, w.begun(state))
	case serversUnheard:
		return w.begun(state) + ". The leading master misses heartbeats, and gives no new replica to a server that it presumes dead."
	}
	return w.begun(state) + w.sideEffect(t.defects[0]) + "."
}

// begun capitalizes a clause, unless it begins with the name of a server.
func (w wording) begun(clause string) string {
	isNamed := func(n trace.Node) bool { return n.Kind != trace.Client && strings.HasPrefix(clause, n.Name) }
	if clause == "" || slices.ContainsFunc(w.trace.Nodes(), isNamed) {
		return clause
	}
	return capitalized(clause)
}

// stoppage says what it costs that some groups cannot commit.
func (w wording) stoppage(t trouble) string {
	switch {
	case len(t.costs) > 0:
		return w.cost(t.costs)
	case t.groups[0].isTablet(), t.groups[0].isKey():
		return "No write to " + w.groups(t.groups) + " can succeed."
	case w.speaksOfMasters():
		return "The catalog cannot change."
	}
	return "No write can succeed."
}

func (w wording) weakness(t trouble, state string) string {
	tablets := slices.DeleteFunc(slices.Clone(t.groups), func(g groupName) bool { return !g.isTablet() })
	lack := inflect(len(tablets) > 1, " lacks a replica", " lack a replica")
	so := ", so "
	if state != "" && len(t.defects[0].nodes) > 1 {
		so = ", and " // Some of the nodes may have no replica of these tablets.
	}
	switch {
	case t.groups[0].isKey():
		return state + ". " + w.weakKeys(t)
	case t.staleLeader != 0:
		return fmt.Sprintf("%s. A client that asks %s may get an old answer, and its changes wait in vain.", state, w.name(t.staleLeader))
	case state == "":
		return capitalized(w.groups(tablets)) + lack + "."
	case len(tablets) == len(t.groups):
		return state + so + w.groups(tablets) + lack + "."
	case len(tablets) > 0:
		return state + ", so the masters lack a voter, and " + w.groups(tablets) + lack + "."
	}
	voter, served := "member", "all writes"
	if w.speaksOfMasters() {
		voter, served = "master", "the catalog"
	}
	if t.spare > 0 {
		return fmt.Sprintf("%s. The others can still lose %s.", state, trace.Counted(t.spare, voter))
	}
	return fmt.Sprintf("%s. One more lost %s could stop %s.", state, voter, served)
}

// sideEffect returns a clause about what a defect costs although no group misses a voter because of it.
func (w wording) sideEffect(d defect) string {
	isOfClient := func(l faults.FaultyLink) bool {
		return w.trace.Node(l.From).Kind == trace.Client || w.trace.Node(l.To).Kind == trace.Client
	}
	switch {
	case d.kind == learnerWaits:
		return ", so it has no vote"
	case d.kind == diskSlow:
		return ", and every write that needs that disk waits for it"
	case d.kind == clockWrong:
		return ", so its timeouts come at the wrong time"
	case d.kind == masterUnknown:
		return ", so as the leader it gives them no new tables. A majority is now " + d.value + " masters"
	case d.kind == linksWeak, slices.ContainsFunc(d.links, isOfClient):
		return ", so requests that take that way may suffer"
	case d.kind == linksBlocked && vocab.TraitsOf(w.trace).Raft:
		return ". That may matter after the next election"
	case d.kind == linksBlocked:
		return ""
	case w.trace.Node(d.nodes[0]).Kind == trace.Member && vocab.TraitsOf(w.trace).Ring:
		return ", but no key in use has a replica there"
	case w.trace.Node(d.nodes[0]).Kind == trace.Member && vocab.TraitsOf(w.trace).Raft:
		return ", but a learner does not count towards the majority"
	case w.trace.Node(d.nodes[0]).Kind == trace.TabletServer:
		return ", but no working tablet has a voter there"
	}
	return ""
}

func (w wording) defect(d defect) string {
	names, several := w.names(d.nodes), len(d.nodes) > 1
	switch d.kind {
	case nodesDown:
		if d.value == withoutDisk {
			return names + inflect(several, " is down with a wiped disk", " are down with wiped disks")
		}
		return names + inflect(several, " is down", " are down")
	case nodesPaused:
		return names + inflect(several, " is paused", " are paused")
	case nodesUnstarted:
		return names + inflect(several, " has not started", " have not started")
	case learnerWaits:
		return names + " is a learner"
	case disksLost:
		return names + inflect(several, " has lost its disk", " have lost their disks")
	case diskSlow:
		return fmt.Sprintf("each sync of %s takes %s", names, d.value)
	case clockWrong:
		return fmt.Sprintf("the clock of %s runs at %s", names, d.value)
	case masterUnknown:
		return "tablet servers do not know " + names + " until they restart"
	}
	return w.links(d.links)
}

var linkWords = map[faults.Effect]string{
	faults.Cuts:       "is cut",
	faults.Clogs:      "holds its messages back",
	faults.Delays:     "is slow",
	faults.Loses:      "loses messages",
	faults.Duplicates: "repeats messages",
	faults.Filters:    "loses some kinds of message",
}

func (w wording) links(links []faults.FaultyLink) string {
	var cutOffNodes []trace.NodeID
	var clauses []string
	for _, l := range links {
		switch {
		case l.Verb.AroundNodes() && w.isUnhealed(l.Since, links):
			cutOffNodes = appendNew(cutOffNodes, l.From)
		case l.BothWays || l.Verb.Effect != faults.Cuts:
			ends := w.names([]trace.NodeID{l.From, l.To})
			clauses = appendNew(clauses, fmt.Sprintf("the link between %s %s", ends, linkWords[l.Verb.Effect]))
		default:
			senders := w.namesWith("or", unheardBy(l.To, links))
			clauses = appendNew(clauses, fmt.Sprintf("%s cannot receive from %s", w.name(l.To), senders))
		}
	}
	const mostClauses = 2
	if len(clauses) > mostClauses {
		clauses = []string{"several links are faulty"}
	}
	if len(cutOffNodes) > 0 {
		clauses = slices.Insert(clauses, 0, w.names(cutOffNodes)+inflect(len(cutOffNodes) > 1, " is cut off", " are cut off"))
	}
	return prose.And(clauses)
}

// isUnhealed reports whether all the links that a command has cut are still among the faulty ones.
func (w wording) isUnhealed(command trace.EventID, links []faults.FaultyLink) bool {
	given, _ := faults.ParseLinkCommand(w.trace.Text(w.trace.Events[command].Text))
	state := faults.State{Faulty: links}
	return !slices.ContainsFunc(given.Change(w.trace.Nodes()).Links, func(l faults.Link) bool { return !state.Blocked(l.From, l.To) })
}

// unheardBy returns the nodes whose messages to a receiver are lost in one-way cuts.
func unheardBy(receiver trace.NodeID, links []faults.FaultyLink) (senders []trace.NodeID) {
	for _, l := range links {
		if !l.BothWays && l.To == receiver {
			senders = appendNew(senders, l.From)
		}
	}
	return senders
}

func (w wording) repairLabel(d defect) string {
	switch d.kind {
	case nodesDown:
		return "restart " + w.names(d.nodes)
	case nodesPaused:
		return "resume " + w.names(d.nodes)
	case nodesUnstarted:
		return "start " + w.names(d.nodes)
	case learnerWaits:
		return "promote " + w.names(d.nodes)
	case disksLost:
		return "replace " + w.names(d.nodes)
	case mostMastersLost:
		return "make " + w.names(d.nodes) + " the only master"
	case diskSlow:
		return "repair the disk"
	case clockWrong:
		return "repair the clock"
	case masterUnknown:
		return "restart the tablet servers"
	}
	return "heal the network"
}

var obstacleSentences = map[obstacle]string{
	noLeadingMaster: "A new copy needs a majority of the masters.",
	masterUnreached: "A new copy needs the leading master, which is out of reach.",
	inMaintenance:   "Maintenance holds new copies back.",
	noSpareServer:   "Kudu lacks a spare server for a new copy.",
}

func (w wording) outlook(t trouble) string {
	isMain := func(g groupName) bool { return !g.isTablet() }
	switch {
	case t.outlook == beingReplaced:
		return "The replacement goes on."
	case t.effect == moveStuck:
		return "Unlike real Cassandra, this model keeps trying."
	case t.effect == dataLost && len(t.defects) == 0:
		return "That takes a backup or a forced repair, and this model has neither."
	case t.effect == dataLost:
		return "A forced repair loses every change that " + w.names(t.defects[0].nodes) + " has not stored."
	case t.effect == requestsWait && t.outlook == passes && t.waits[0].obstacle.defeatsTry():
		return "A later try will get through."
	case t.effect == requestsWait && t.outlook == passes:
		return "This will pass by itself."
	case t.effect == requestsWait && t.waits[0].kind == leaderless:
		return "That lasts at least until a candidate wins."
	case t.effect == requestsWait:
		return "This may last until you repair the cause."
	case t.outlook == passes:
		return "Kudu will restore " + inflect(len(t.groups) > 1, "it", "them") + " by itself."
	case t.outlook == undecided:
		return "This may not pass by itself."
	case t.obstacle != noObstacle:
		return obstacleSentences[t.obstacle]
	case len(t.defects) == 1 && len(t.defects[0].repair) == 0:
		return "This lasts until you replace it, which is not sure to work now."
	case slices.ContainsFunc(t.groups, groupName.isTablet) && slices.ContainsFunc(t.groups, isMain):
		return "The masters lack that voter until you act." // The tablets may well get new replicas.
	}
	return "This lasts until you act." + w.sparedWrites(t)
}

// sparedWrites returns a sentence about the writes that go on without a majority of the masters, or "". Their end is
// predicted only if no master can renew the client's cache.
func (w wording) sparedWrites(t trouble) string {
	if len(t.spared) == 0 {
		return ""
	}
	text := " Writes to " + w.groups(t.spared) + " go on"
	switch {
	case t.staleLeader == 0:
		return text + " while the client remembers who leads, which is at most " + trace.Duration(vocab.LocationsLast) + "."
	case len(t.costs) > 0: // The client's questions to the masters get no answer, so that master may be of no use.
		return text + " for now."
	}
	return text + ", and " + w.name(t.staleLeader) + " still answers the client from its memory."
}
