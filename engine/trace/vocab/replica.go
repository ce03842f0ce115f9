package vocab

import (
	"strconv"
	"strings"
)

// KeyTable is the key of a cell in a tablet's group that says which table it is of: a TableOf. A simulation gives that
// as a TabletName.
const KeyTable = "table"

// KeyUnreached is the key of a cell that a tablet server has while, by their logs, the others cannot reach it.
const KeyUnreached = "not reached"

// PerhapsBack is the text of that cell once no log would show that the server is reached again.
const PerhapsBack = "no log tells whether it is back"

// KeyDropped is the key of a cell in a tablet's group which says that it was dropped, though replicas may be left.
const KeyDropped = "dropped"

// ReportedAll is the text of a Server cell, from logs, once that server has sent the leading master a full report.
const ReportedAll = "reported all"

// FetchLabel begins the label of the request with which a server fetches a copy of a tablet. The tablet's id follows.
const FetchLabel = "fetch "

// CopyFailedNote is the note with which a simulated server gives up a copy of the tablet that is the event's group.
const CopyFailedNote = "the copy has failed"

// How the notes end with which a tablet's leader changes its mind about a replica. They begin with that server's name.
const (
	ConsideredFailedNote  = " is considered failed"
	ConsideredHealthyNote = " is considered healthy"
)

// KnownFromDisk is the text of a Server cell while the master has had no heartbeat from that server.
const KnownFromDisk = "known from disk"

// TableOf is the table of a tablet: "1 of 12 tablets of orders", or "a tablet of orders" if their number is not known.
type TableOf struct {
	Name    string
	Tablets int // 0 if it is not known
	// Incomplete says that the logs might not show it if one of those tablets suffered.
	Incomplete bool
}

const incomplete = " partly logged"

func (t TableOf) String() string {
	if t.Tablets == 0 {
		return "a tablet of " + t.Name
	}
	count := strconv.Itoa(t.Tablets)
	if t.Incomplete {
		count += incomplete
	}
	return "1 of " + count + " tablets of " + t.Name
}

// ParseTableOf reads a TableOf.
func ParseTableOf(text string) (TableOf, bool) {
	if name, ok := strings.CutPrefix(text, "a tablet of "); ok {
		return TableOf{Name: name}, true
	}
	rest, begins := strings.CutPrefix(text, "1 of ")
	count, name, found := strings.Cut(rest, " tablets of ")
	count, partly := strings.CutSuffix(count, incomplete)
	tablets, err := strconv.ParseUint(count, 10, 31)
	return TableOf{Name: name, Tablets: int(tablets), Incomplete: partly}, begins && found && err == nil
}

// ReplicaPhase is what a replica's server has made of it.
type ReplicaPhase string

// The phases. Logs do not tell a stored replica's version and rows, which a simulation writes as ReplicaData.
const (
	ReplicaStored    ReplicaPhase = "stored"
	ReplicaStarting  ReplicaPhase = "starting" // its server has started, and has not opened it yet
	ReplicaCopying   ReplicaPhase = "copying"
	ReplicaFailed    ReplicaPhase = "failed"
	ReplicaAbsent    ReplicaPhase = "never created" // its server was down when the tablet was made
	ReplicaTombstone ReplicaPhase = tombstone
	ReplicaDeleted   ReplicaPhase = "deleted" // with its table or partition
)

// ReplicaState is the text of a Replica cell: "failed", "copying from t4".
type ReplicaState struct {
	Phase  ReplicaPhase
	Source string // the name of the server from which it is being copied, if that is known
	// Witness is whose log tells of a stored replica, if its own server has none.
	Witness string
}

const reportedTo = "as reported to "

const copyingFrom = string(ReplicaCopying) + " from "

func (s ReplicaState) String() string {
	if s.Source != "" {
		return copyingFrom + s.Source
	}
	if s.Witness != "" {
		return reportedTo + s.Witness
	}
	return string(s.Phase)
}

// ParseReplicaState reads a ReplicaState. Any other text, such as ReplicaData, is that of a stored replica.
func ParseReplicaState(text string) ReplicaState {
	if source, ok := strings.CutPrefix(text, copyingFrom); ok {
		return ReplicaState{Phase: ReplicaCopying, Source: source}
	}
	if witness, ok := strings.CutPrefix(text, reportedTo); ok {
		return ReplicaState{Phase: ReplicaStored, Witness: witness}
	}
	switch phase := ReplicaPhase(text); phase {
	case ReplicaStarting, ReplicaCopying, ReplicaFailed, ReplicaAbsent, ReplicaTombstone, ReplicaDeleted:
		return ReplicaState{Phase: phase}
	}
	return ReplicaState{Phase: ReplicaStored}
}

// Removed reports whether the server no longer has the replica's data.
func (s ReplicaState) Removed() bool { return s.Phase == ReplicaTombstone || s.Phase == ReplicaDeleted }
