package narration

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
)

// kind is what a fact is about. Each kind has a row in the ranking.
type kind uint8

const (
	// These kinds are the user's own actions.
	fault         kind = iota // the event is a fault, a recovery, or another command
	request                   // the event is the Invoke or Return of a user's request
	workloadBack              // a client that had crashed starts its workload again
	catalogCopied             // node has got the catalog of peer
	maintenanceTimesOut
	maintenanceBegins
	maintenanceEnds

	noMajority
	elected
	majorityBack
	served // an outage is over
	deposed
	tookEffect // the event is the timeout of a write that was committed
	truncated  // the event drops entries from node's log
	rejoined   // node follows the leader peer again, and has got count entries that it lacked
	inTurn     // a client that takes the members in turn keeps coming to some that cannot serve it
	copied     // node now has a replica that replaces peer's
	copying    // node is copying a replica from peer
	copyFailed // node could not finish a copy
	givenUp    // the leader counts node's replica as failed
	healthy
	masterJoined
	leftCluster        // node has learned of its removal, and has exited
	snapshotSent       // the leader peer sends node a snapshot
	snapshotLost       // that snapshot has not reached node
	snapshotTaken      // node has restored a snapshot of the entries up to count
	presumedDead       // the master peer presumes node dead
	placedOnDownServer // the master peer has given node a replica of a new tablet
	rebuilt
	tombstoned  // node has deleted the data of a replica that was replaced
	countedDown // in a ring, peer counts node as down
	countedUp
	joinedRing
	leftRing
	hintsDelivered
	slowSync
	taskWithoutLeader

	outage
	detour // the event is the end of a workload's request that met another request
	staleLeader
	voteRefused // the event is the refusal, and peer is the leader if there is one
	leaderless
	cannotWin
	rebuilding
	reported
	allWell // the last trouble is over, and the costs are those of the whole run, in which count of the user's requests failed

	kinds // how many kinds there are
)

// isBelief reports whether a kind says what a node lastingly believes, tries, or still has to learn.
func (k kind) isBelief() bool { return k == staleLeader || k == rebuilding || k == cannotWin }

// isOfReturn reports whether a kind tells what becomes of a member within an instant of its return.
func (k kind) isOfReturn() bool { return k == deposed || k == truncated || k == rejoined }

// topic is the key of a fact in the news. Two facts with the same topic are versions of the same news, whose details
// may differ.
type topic struct {
	kind    kind
	group   groupName
	node    trace.NodeID
	replica trace.NodeID // the receiver of hints
	series  *service.Series
	request trace.EventID // the Invoke event of a user's request
}

// fact is something that is true of the cluster, and worth a sentence. Bulletins share facts, so a fact is never
// modified.
type fact struct {
	topic
	event     trace.EventID // the event that "Why?" explains
	peer      trace.NodeID
	message   trace.EventID // the message that has brought the fact about, or 0
	waitsAt   trace.NodeID  // the server that keeps a user's request waiting, because of the obstacle
	causes    []cause
	costs     []cost
	count, of int        // how many voters work, or how many servers have reported, and out of how many
	silence   trace.Time // how long a server was silent before it was given up or presumed dead
	obstacle  obstacle
	referrer  trace.NodeID // the master that sends a client back to a former leader
	outbids   outbidding
	finished  *unsureWrite // set if the request has failed, and another has made it take effect
	lostWork  bool         // whether the node is a client whose workload has ended with its crash
	joining   joining      // what a start of one of etcd's processes has to do with its membership
	emptyDisk bool         // whether the node has lost its disk since it last ran
	// again says that the elected node was also the last leader, that the started node has run before, or that the
	// replica has recently got other hints.
	again bool
	// unnoticed says that a workload ran during a tablet copy and had no outage, or that a deposed leader was never stale.
	unnoticed   bool
	isPast      bool           // whether a member's return is told long after it
	wasReplaced bool           // whether a starting server has only replicas that their tablets have evicted
	wasStale    bool           // whether the node still believed that it led when a fault hit it
	forgotten   []trace.NodeID // the servers that a master knew before its restart, and has not heard from since
	dropped     []string       // the names of the entries that a node has dropped
	droppedAt   uint64         // the index of the first of them
	led, held   []groupName    // the groups that the node led, and those it followed, when a fault hit it
}

// groupName is how the picture names a raft group. The group of the masters, or of a store's members, has only an id.
type groupName struct {
	id     trace.GroupID
	tablet string // the tablet's id
	table  string
	number int
	key    string // set only for the replicas of a key in a ring
}

func (g groupName) isKey() bool { return g.key != "" }

func (g groupName) isTablet() bool { return g.number != 0 }

// cause is something that has happened to a node. The zero value stands for an unknown cause.
type cause struct {
	what causeKind
	node trace.NodeID
}

type causeKind uint8

const (
	noCause causeKind = iota
	crashed
	exited // the node ended its own process, as a joiner does that cannot join
	paused
	wiped
	cutOff
	deaf           // like cutOff, but the node's own messages arrive
	awaitedAnswers // a deaf leader of Kudu sends no heartbeat while its last one is unanswered
	raisedTerm
	reachedNoQuorum // the coordinator of a request did; it has no node, because an outage may have met several
	severed         // a network cut that leaves no side with a majority, so that no node counts as cut off
	notStarted
	opening
	lacksReplica
	waitedForDisk
	slowLink // it has no node, so that one sentence tells of all requests that are slow
	steppedDown
	removed
	lostMajority
	handedOver
	toldToCampaign
	restarted
	resumed
	reconnected
	regainedMajority
)

// cost describes an outage of one series of requests. It has its figures only when it is over.
type cost struct {
	service.Cost
	series  *service.Series
	over    bool
	failing bool
	lasting bool // whether the outage has gone on for lastingTime, and is not over
	// isUncounted says that the outage is over, but that requests are left over from it, or go on hanging. Only the time for
	// which all requests stopped is then final.
	isUncounted bool
	occasions   int // how many outages with one cause the figures add up, if that is more than one
}

func (c cost) isOfTablet() bool { return c.series.Tablet != 0 }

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
	serverExited
	serverUnreached
	messageLost
	serverInMinority
	serverSyncs
	followerSyncs
	sentBeforeElection
	staleLocations
	slowLinkToClient
	slowLinksToMajority
	leaderStillHeard
)

// defeatsTry reports whether the try that has met an obstacle cannot succeed, so that only a later one can.
func (o obstacle) defeatsTry() bool { return serverPaused <= o && o <= serverInMinority }
