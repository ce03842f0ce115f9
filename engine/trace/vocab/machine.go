package vocab

import (
	"strconv"
	"strings"
	"time"

	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
)

// The texts of a Pause in which the node's clock stands still, and of a Crash that loses what was not synced.
const (
	Suspended  = "suspended"
	PoweredOff = "powered off"
)

// MachineVerb is a command that changes a node's disk or clock. What it changed stays through a crash.
type MachineVerb string

// The verbs.
const (
	SlowDisk  MachineVerb = fault.SlowDisk  // every sync takes the duration; 0 ends it
	StallDisk MachineVerb = fault.StallDisk // the next sync takes the duration
	ClockRate MachineVerb = fault.ClockRate
)

// MachineCommand is the text of a Command event that changes a disk or a clock: "slow-disk A 500ms", "clock-rate A 50%".
type MachineCommand struct {
	Verb     MachineVerb
	Node     string     // its id
	Duration trace.Time // of a sync
	Percent  int        // of a clock; 100 is normal
}

func (c MachineCommand) String() string {
	value := exactly(c.Duration)
	if c.Verb == ClockRate {
		value = strconv.Itoa(c.Percent) + "%"
	}
	return string(c.Verb) + " " + c.Node + " " + value
}

// The rates that a clock can have, in percent.
const (
	SlowestClock = 1
	FastestClock = 1000
)

// ParseMachineCommand reads a MachineCommand. It fails on any other command.
func ParseMachineCommand(text string) (MachineCommand, bool) {
	words := strings.Fields(text)
	if len(words) != 3 {
		return MachineCommand{}, false
	}
	c := MachineCommand{Verb: MachineVerb(words[0]), Node: words[1]}
	var err error
	switch c.Verb {
	case SlowDisk, StallDisk:
		c.Duration, err = trace.ParseDuration(words[2])
		return c, err == nil
	case ClockRate:
		c.Percent, err = strconv.Atoi(strings.TrimSuffix(words[2], "%"))
		return c, err == nil && c.Percent >= SlowestClock && c.Percent <= FastestClock
	}
	return c, false
}

// KeyPendingWrite is the memory cell of a raft member whose disk is syncing. It holds a PendingWrite, and its source is the Note
// that began the sync.
const KeyPendingWrite = "pending write"

// PendingWrite is what a member has written and not synced: "entries 5 to 6, takes 2.2s".
type PendingWrite struct {
	First, Last uint64 // log indexes; 0 if only the term and the vote were written
	Takes       trace.Time
}

const hardStateOnly = "term and vote"

// What returns what was written: "entry 5", "entries 5 to 6" or "term and vote".
func (w PendingWrite) What() string {
	switch {
	case w.First == 0:
		return hardStateOnly
	case w.First == w.Last:
		return "entry " + strconv.FormatUint(w.First, 10)
	}
	return "entries " + strconv.FormatUint(w.First, 10) + " to " + strconv.FormatUint(w.Last, 10)
}

func (w PendingWrite) String() string { return w.What() + ", takes " + exactly(w.Takes) }

// ParsePendingWrite reads a PendingWrite.
func ParsePendingWrite(text string) (PendingWrite, bool) {
	what, takes, _ := strings.Cut(text, ", takes ")
	d, err := time.ParseDuration(takes)
	w := PendingWrite{Takes: trace.Time(d.Microseconds())}
	if words := strings.Fields(what); what != hardStateOnly && len(words) > 1 {
		w.First, _ = strconv.ParseUint(words[1], 10, 64) // the comparison below finds what is not a number
		w.Last, _ = strconv.ParseUint(words[len(words)-1], 10, 64)
	}
	return w, err == nil && d >= 0 && w.First <= w.Last && w.What() == what
}

// SyncNote is how a Note about a disk begins. The rest is the What of a PendingWrite.
type SyncNote string

// The notes.
const (
	SyncBegins SyncNote = "begins to sync "
	SyncEnds   SyncNote = "has synced "
	SyncLost   SyncNote = "has lost the unsynced "
)

// Of returns the note about a write.
func (n SyncNote) Of(w PendingWrite) string { return string(n) + w.What() }

// Begins reports whether a note's text is such a note.
func (n SyncNote) Begins(text string) bool { return strings.HasPrefix(text, string(n)) }

// exactly writes a duration so that it parses back.
func exactly(d trace.Time) string { return (time.Duration(d) * time.Microsecond).String() }
