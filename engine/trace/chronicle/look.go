package chronicle

// Look is what a bar of a chart stands for: a Condition, an OutageKind, or one of the constants below.
type Look string

// These looks are neither conditions nor outages.
const (
	Leads        Look = "leads"
	LeadsAtTimes Look = "leads-at-times"
	NoLines      Look = "no-lines"
	Copied       Look = "copied"
	BadLink      Look = "bad-link"
	LostContact  Look = "lost-contact"
)

// Tone groups the looks by severity. Coloured charts use one colour for each tone.
type Tone string

// These are the tones.
const (
	Calm    Tone = "calm"
	Leading Tone = "leads"
	Trouble Tone = "trouble" // The node or the tablet has a problem, but still serves clients.
	Out     Tone = "out"     // The node does not take part in the cluster.
	Harm    Tone = "harm"    // Clients are not served.
)

// Style says how a look is drawn.
type Style struct {
	Look    Look
	Symbol  string // Symbol draws the bar in text, so that a chart is readable without colour.
	Tone    Tone
	Meaning string
}

func styleOf(k Condition, symbol string, tone Tone) Style {
	return Style{Look(k), symbol, tone, k.Wording().Tag}
}

// Styles lists the looks from the least to the most severe. Where bars overlap, the most severe is seen.
var Styles = []Style{
	{Leads, "█", Leading, "leads"},
	{LeadsAtTimes, "▒", Leading, "leads at times"},
	{NoLines, "-", Calm, "no line until a start"},
	{Copied, "+", Trouble, "replicas copied"},
	{Look(UnderReplicated), "▂", Trouble, "under-replicated"},
	styleOf(LogsError, "e", Trouble),
	styleOf(SlowDisk, "~", Trouble),
	{LostContact, ":", Trouble, "lost contact"},
	{BadLink, "\\", Trouble, "bad link"},
	styleOf(UnknownFault, "?", Trouble),
	{Look(KnowsNoLeader), "n", Harm, "knows no leader"},
	{Look(AnswersNoReads), "x", Harm, "requests wait"},
	styleOf(CutOff, "/", Out),
	styleOf(NoVote, "o", Out),
	styleOf(Sealed, "s", Out),
	styleOf(NotStarted, "_", Out),
	styleOf(Starting, "^", Out),
	styleOf(Stopping, "v", Out),
	styleOf(Silent, "…", Out),
	styleOf(Paused, "░", Out),
	styleOf(Down, "·", Out),
	styleOf(Removed, "r", Calm),
	{Look(WritesRefused), "▅", Harm, "writes refused"},
	{Look(NoMajority), "▄", Harm, "no majority"},
	{Look(NoLeader), "▇", Harm, "no leader"},
	{Look(Unavailable), "▆", Harm, "unavailable"},
	{Look(FailedRequests), "!", Harm, "failed requests"},
	{Look(WrongAnswers), "✗", Harm, "wrong answers"},
}

var severities = func() map[Look]int {
	all := map[Look]int{}
	for i, style := range Styles {
		all[style.Look] = i + 1
	}
	return all
}()

// Severity returns the look's position in Styles, counted from 1. It is 0 for a look that this release does not know.
func (l Look) Severity() int { return severities[l] }

// Style returns how the look is drawn.
func (l Look) Style() Style {
	if l.Severity() == 0 {
		return Style{Symbol: " ", Tone: Calm}
	}
	return Styles[l.Severity()-1]
}

// Look returns the look of a condition. A chart does not tell apart the ways in which a process ends.
func (k Condition) Look() Look {
	if k.HasEnded() {
		return Look(Down)
	}
	return Look(k)
}
