package claim

// Denial describes a kind of claim which says that something did not happen, or did not end. An excerpt of a log cannot
// show that. Such a claim needs the log of every node that it is about, from the start of the node's process and without
// a gap. Stages make these claims freely, and support.Judge.Limit weakens them just before they are put into
// words.
type Denial struct {
	About Scope
	// WhileOpen means that the claim denies something only if its span is open, as in "until the logs end". Without
	// whole logs it keeps its kind, and is marked as NoEndSeen.
	WhileOpen bool
	// Otherwise is the kind that takes the claim's place without whole logs. If it is None, nothing is said.
	Otherwise Kind
}

// Scope says whose logs a denial needs.
type Scope uint8

const (
	ItsNodes   Scope = iota // The denial is about the nodes of the claim.
	ItsPeers                // It is about all servers of the same kind as its first node, such as all tablet servers.
	ItsCluster              // It is about all servers in the cluster of its first node.
)

var denials = map[Kind]Denial{
	NoIncident:     {About: ItsCluster, Otherwise: Inconclusive},
	LedThroughout:  {About: ItsCluster, Otherwise: Inconclusive},
	Healthy:        {About: ItsCluster, Otherwise: Inconclusive},
	EndNoneDown:    {About: ItsCluster},
	EndNoFaultSeen: {About: ItsNodes},
	UntilLogEnds:   {About: ItsNodes, Otherwise: UntilUnknown},
	RemainedLeader: {About: ItsNodes},
	LedAllThatTime: {About: ItsNodes},
	NothingCopied:  {About: ItsNodes},

	NoMajority:        {About: ItsNodes, WhileOpen: true},
	WritesRefused:     {About: ItsNodes, WhileOpen: true},
	AnsweredNoRead:    {About: ItsNodes, WhileOpen: true},
	LedWithoutServers: {About: ItsNodes, WhileOpen: true},
	TabletsSuffered:   {About: ItsPeers, WhileOpen: true},
	NowLasts:          {About: ItsPeers, WhileOpen: true},
	Lasted:            {About: ItsPeers, WhileOpen: true},
}

// Denial returns what a kind of claim denies, or false if it only says what happened.
func (k Kind) Denial() (Denial, bool) {
	d, denies := denials[k]
	return d, denies
}
