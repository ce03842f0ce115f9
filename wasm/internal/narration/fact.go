package narration

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
)

// kind is what a fact is about. Where several facts compete for the viewer's attention, the earlier kind wins.
type kind uint8

const (
	// The user's moves.
	fault        kind = iota // event: a fault, its end, or another command
	request                  // event: the Invoke or Return of a user's request
	workloadBack             // of a client that had crashed
	maintenanceBegins
	maintenanceEnds

	// What may become the headline.
	noMajority
	elected
	majorityBack
	served // an outage is over
	deposed
	copied     // node has a copy in place of peer's
	copying    // node gets a copy from peer
	copyFailed // at node
	givenUp    // the leader counts node's replica as failed
	healthy
	presumedDead // node, by the master peer
	rebuilt
	truncated
	countedDown // node, by its peer in a ring
	countedUp
	joinedRing
	slowSync
	taskWithoutLeader

	// What is told in the second line.
	outage
	staleLeader
	voteRefused // event: the refusal; peer: the leader, if there is one
	leaderless
	cannotWin
	rebuilding
	reported
	degraded
)

func (k kind) isMove() bool { return k <= maintenanceEnds }

func (k kind) isFeltByClients() bool { return noMajority <= k && k <= served }

// isAftermath reports whether a kind only tidies up after an election or an outage, which remains the better headline.
func (k kind) isAftermath() bool {
	return k == deposed || k == healthy || k == rebuilt || k == truncated
}

func (k kind) makesHeadline() bool { return k < outage }

// topic identifies a fact while its details change.
type topic struct {
	kind    kind
	group   groupName
	node    trace.NodeID
	series  *service.Series
	request trace.EventID // its Invoke
}

// fact is something that is true of the cluster, and worth a sentence. Bulletins share facts, so none is ever changed.
type fact struct {
	topic
	event     trace.EventID // the one that "Why?" explains
	peer      trace.NodeID
	causes    []cause
	costs     []cost
	count, of int        // of working voters, or of servers that a master has heard from
	silence   trace.Time // after which a server was given up or presumed dead
	obstacle  obstacle
	remedy    remedy
	referrer  trace.NodeID // the master that sends a client back to a former leader
	lostWork  bool         // whether the node is a client whose workload has ended with its crash
	emptyDisk bool         // whether the node has lost its disk since it last ran
	again     bool         // whether the elected node was the last leader too, or the started one has run before
	unnoticed bool         // whether a workload has run undisturbed meanwhile
	wasStale  bool         // whether the node still believed that it led when a fault hit it
	led, held []groupName  // what the node was doing when a fault hit it
}

// groupName is how the picture names a raft group. That of the masters, or of a store's members, has only its id.
type groupName struct {
	id     trace.GroupID
	table  string
	number int
}

func (g groupName) isTablet() bool { return g.number != 0 }

// cause is something that has happened to a node. The zero value stands for an unknown cause.
type cause struct {
	what mishap
	node trace.NodeID
}

type mishap uint8

const (
	noMishap mishap = iota
	crashed
	paused
	wiped
	cutOff
	severed // a cut that leaves no majority, so that neither side is the one that was cut off
	notStarted
	opening
	lacksReplica
	waitedForDisk
	steppedDown
	lostMajority
	handedOver
	toldToCampaign
	restarted
	resumed
	reconnected
	regainedMajority
)

// cost is an outage of one kind of request. Its length and failures are counted only when it is over.
type cost struct {
	series  *service.Series
	over    bool
	failing bool
	lasting bool // whether it has gone on for lastingTime, and is not over
	length  trace.Time
	failed  int
}

// obstacle is what keeps a replica from being replaced, or a request from being answered.
type obstacle uint8

const (
	noObstacle obstacle = iota
	noLeadingMaster
	masterUnreached
	inMaintenance
	noSpareServer

	clientPaused
	tableMissing
	serverPaused
	serverCrashed
	serverUnreached
	messageLost
	serverInMinority
	serverSyncs
	sentBeforeElection
	staleLocations
)
