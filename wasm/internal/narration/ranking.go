package narration

import (
	"slices"

	"tabletop/engine/trace"
)

// This file says what outranks what: which fact is the headline, and what the caption's two lines go to.

// These are times of the cluster's clock.
const (
	answerTime = 6 * second  // how long the answer to a user's own request comes before everything else
	recentTime = 20 * second // how long an occurrence may be told, unless its rank says otherwise
	returnTime = 8 * second  // the same for a member's return, whose sentences are in the present tense and point at messages
	causeTime  = 5 * second  // how long a fact waits at most for its cause to be told
	// presentTime is how long after a member has caught up a new sentence may say so in the present tense.
	presentTime = 4 * second
)

// entrance says how a kind of fact becomes the headline.
type entrance uint8

const (
	asMove entrance = iota // The user has done it, so it is the headline at once, and ends all earlier news.
	// Clients feel it, so it is the headline at once, unless the headline is a user's request or tells of a longer outage.
	atOnce
	inItsTurn  // It waits until the headline has been read, and stands in the second line meanwhile.
	lastOfAll  // It waits until no other news is left, and comes back after later news.
	secondLine // It never does. If it means that requests cannot succeed, it may get the first line as a trouble.
)

// rank is one row of the ranking.
type rank struct {
	kind  kind
	comes entrance
	// after lists the causes of the fact. It is in neither line while one of them, about the same node, is true or untold.
	after      []kind
	interrupts []kind     // the headlines that it replaces without waiting for its turn
	under      []kind     // the headlines that it never replaces, because it is only their consequence
	lasts      trace.Time // how long it may be told; 0 stands for recentTime
}

var (
	ofUser    = []kind{fault}
	ofOutages = []kind{elected, majorityBack, served}
)

// ranking has every kind of fact. Of several that wait for a line, the one in the higher row gets it.
var ranking = []rank{
	{kind: fault, comes: asMove},
	{kind: request, comes: asMove},
	{kind: workloadBack, comes: asMove},
	{kind: catalogCopied, comes: asMove},
	{kind: maintenanceTimesOut, comes: asMove},
	{kind: maintenanceBegins, comes: asMove},
	{kind: maintenanceEnds, comes: asMove},

	{kind: noMajority, comes: secondLine},
	{kind: elected, comes: atOnce},
	{kind: majorityBack, comes: atOnce},
	{kind: served, comes: atOnce},

	{kind: deposed, comes: inItsTurn, interrupts: ofUser, under: append([]kind{healthy}, ofOutages...), lasts: 5 * second},
	{kind: tookEffect, comes: inItsTurn, lasts: 12 * second},
	{kind: truncated, comes: inItsTurn, interrupts: ofUser, under: ofOutages, lasts: returnTime, after: []kind{staleLeader, deposed}},
	{kind: rejoined, comes: inItsTurn, interrupts: ofUser, under: ofOutages, lasts: returnTime,
		after: []kind{staleLeader, deposed, truncated, rebuilding, rebuilt}},
	{kind: snapshotSent, comes: inItsTurn, interrupts: ofUser},
	{kind: snapshotLost, comes: inItsTurn, interrupts: ofUser, after: []kind{snapshotSent}},
	{kind: snapshotTaken, comes: inItsTurn, after: []kind{snapshotSent}},
	{kind: leftCluster, comes: inItsTurn},
	{kind: inTurn, comes: inItsTurn},
	{kind: copied, comes: inItsTurn},
	{kind: copying, comes: inItsTurn},
	{kind: copyFailed, comes: inItsTurn},
	{kind: givenUp, comes: inItsTurn},
	{kind: healthy, comes: inItsTurn, under: ofOutages},
	{kind: masterJoined, comes: inItsTurn},
	{kind: presumedDead, comes: inItsTurn},
	{kind: placedOnDownServer, comes: inItsTurn},
	{kind: rebuilt, comes: inItsTurn, under: append([]kind{masterJoined}, ofOutages...)},
	{kind: tombstoned, comes: inItsTurn, under: append([]kind{copied}, ofOutages...)},
	{kind: countedDown, comes: inItsTurn},
	{kind: countedUp, comes: inItsTurn},
	{kind: joinedRing, comes: inItsTurn},
	{kind: leftRing, comes: inItsTurn},
	{kind: hintsDelivered, comes: inItsTurn},
	{kind: slowSync, comes: inItsTurn},
	{kind: taskWithoutLeader, comes: inItsTurn},

	{kind: outage, comes: secondLine},
	{kind: detour, comes: secondLine},
	{kind: staleLeader, comes: secondLine},
	{kind: voteRefused, comes: secondLine},
	{kind: leaderless, comes: secondLine},
	{kind: cannotWin, comes: secondLine},
	{kind: rebuilding, comes: secondLine},
	{kind: reported, comes: secondLine},

	{kind: allWell, comes: lastOfAll},
}

// claims lists what may stand in the caption. The first two that have something to say get its two lines.
var claims = []func(wording, *layout, *bulletin){
	wording.addOwnRequest,
	wording.addRegainedMajority,
	wording.addGravestTrouble,
	wording.addAwaitedHeadline,
	wording.addYoungOutages,
	wording.addElectionBehindRequest,
	wording.addReturn,
	wording.addSecondTrouble,
	wording.addLesserNews,
}

// rows has the row of each kind in the ranking.
var rows = func() (all [kinds]int) {
	for i, r := range ranking {
		all[r.kind] = i
	}
	return all
}()

func (k kind) rank() *rank { return &ranking[rows[k]] }

func (k kind) isMove() bool { return k.rank().comes == asMove }

func (k kind) isFeltByClients() bool { return k.rank().comes == atOnce }

func (k kind) makesHeadline() bool { return k.rank().comes != secondLine }

// follows reports whether a fact is told only after another, because that may be its cause.
func (f *fact) follows(other *fact) bool {
	if f.kind.rank().comes == lastOfAll {
		return other.kind != f.kind && other.kind.makesHeadline()
	}
	return f.node == other.node && slices.Contains(f.kind.rank().after, other.kind)
}
