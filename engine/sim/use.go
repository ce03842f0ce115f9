package sim

import "tabletop/engine/trace"

// Use says how a search for failures gives a verb. With the zero value it never does, unless the verb is a declared operation and no
// request of the system has a Use.
type Use struct {
	Kind UseKind
	// Args is the pattern from which the arguments are drawn. Its placeholders are:
	//
	//	{node}      a server, not one that the command names already
	//	{process}   the same, or a client where the search may hurt those
	//	{key}       a small number: that of the latest write, more often than not
	//	{value}     a number that no write has had
	//	{old}       the {value} before it
	//	{held}      the {value} that was last drawn for this {key}, NotFound if none was
	//	{duration}  one of the order of the system's timeout
	//	{a|b|c}     one of these
	Args string
	// Recovery is the command that ends a fault, empty for none. In it and in Says, {1} is what the first placeholder became.
	Recovery string
	// Says is a sentence about the command, for a caption.
	Says string
	// Ended is the sentence about the recovery, where that has the fault's own verb.
	Ended string
	// Most, if set, is how many of this fault a run may have. They all name the same node first.
	Most int
	// Family names the faults that a viewer allows together: "Pauses".
	Family string
}

// UseKind tells faults from what clients ask.
type UseKind uint8

// The kinds. An OptionalFault is drawn only when it is asked for by name.
const (
	Unused UseKind = iota
	Fault
	OptionalFault
	WriteRequest
	ReadRequest
)

// Hints are what a search needs to know of a running system beside its verbs. A system gives them by a method Hints() Hints.
type Hints struct {
	// Timeout is how long a node bears another's silence before it acts on it.
	Timeout trace.Time
	// Idle is after how long without use something expires, 0 for never, and IdleSays what that is, in a sentence or two.
	Idle     trace.Time
	IdleSays string
	// AnswerCures are the settings worth a try after a wrong answer, and LeaderCures after a long time without a leader.
	AnswerCures, LeaderCures []Cure
	// Undrawn says which wrong answers are known to be possible although a search never draws what leads to them, in a sentence or two.
	Undrawn string
	// AnswersHold and LeaderHolds are set if the settings are expected to withstand all faults that a search draws unasked: to give no
	// wrong answer, and never to stay without a leader. Nil claims nothing.
	AnswersHold, LeaderHolds *Guarantee
}

// Guarantee says why a search is expected to find nothing, and what to change so that it does.
type Guarantee struct {
	Because string // a sentence
	Weaker  []Weakening
}

// Weakening is some settings that give up a guarantee.
type Weakening struct {
	Settings []trace.Setting
	Text     string   // what they change, in a sentence
	Faults   []string // the verbs with which a search soon finds a failure then
}

// Cure is a setting that may prevent a failure. Whether it does is for many runs to show.
type Cure struct {
	trace.Setting
	Text string // what it changes, in a sentence
}
