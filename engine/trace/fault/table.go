package fault

import "tabletop/engine/trace"

// The names of the verbs that other code refers to. Stored traces and scene files contain them, so they must never
// change.
const (
	Pause   = "pause"
	Resume  = "resume"
	Crash   = "crash"
	Restart = "restart"

	Isolate   = "isolate"
	Partition = "partition"
	Cut       = "cut"
	Split     = "split"
	HealLink  = "heal-link"
	Heal      = "heal"
	Delay     = "delay"
	Drop      = "drop"
	Duplicate = "duplicate"
	Clog      = "clog"
	Unclog    = "unclog"
	Filter    = "filter"

	DropMessage      = "drop-message"
	DelayMessage     = "delay-message"
	DuplicateMessage = "duplicate-message"

	SlowDisk  = "slow-disk"
	StallDisk = "stall-disk"
	PowerOff  = "power-off"
	ClockRate = "clock-rate"
	Suspend   = "suspend"
)

const (
	networkFaults = "Network faults"
	slowDisks     = "Slow disks"
	wrongClocks   = "Wrong clocks"

	healThatLink = HealLink + " {1} {2}"
)

var (
	oneNode           = Args{Usage: "NODE", Nodes: 1}
	someNodes         = Args{Usage: "NODE…", Nodes: 1, MoreNodes: true}
	twoNodes          = Args{Usage: "NODE NODE", Nodes: 2}
	linkAndDuration   = Args{Usage: "NODE NODE DURATION", Nodes: 2, Value: true}
	linkAndShare      = Args{Usage: "NODE NODE PERCENT", Nodes: 2, Value: true}
	memberAndDuration = Args{Usage: "MEMBER DURATION", Nodes: 1, Value: true}
	oneMessage        = Args{Usage: "SENDER RECEIVER [LABEL] [nth=N]", Nodes: 2, Options: true}
)

// table defines all faults and recoveries, in the order of the menus. A random search chooses a fault by its position
// among the rows whose field Draw is set. So adding or moving such a row changes what each seed finds.
var table = []*Verb{
	{
		Name: Pause, Target: Process, Args: someNodes, Label: "Pause",
		Help:  "stop the process where it stands (SIGSTOP)",
		Needs: []trace.Process{trace.Running}, Otherwise: "is not running",
		Says:          "{1} is paused. It keeps its memory, and notices nothing.",
		SaysOfSeveral: "{1} are paused. They keep their memory, and notice nothing.",
		Draw:          "{process}", Recovery: Resume + " {1}", Family: "Pauses",
	},
	{
		Name: Resume, Target: Process, Label: "Resume",
		Args: Args{Usage: "NODE… [first=SENDER] [late=DURATION]", Nodes: 1, MoreNodes: true, Options: true},
		Help: "let a paused process go on (SIGCONT); either first= says whose messages it reads before all others, " +
			"or late= how long a busy machine keeps it waiting for a processor",
		Needs: []trace.Process{trace.Paused}, Otherwise: "is not paused",
		Says:          "{1} is resumed, and goes on where it was.",
		SaysOfSeveral: "{1} are resumed, and go on where they were.",
	},
	{
		Name: Crash, Target: Process, Args: someNodes, Label: "Crash",
		Help:  "end the process; its disk stays (SIGKILL)",
		Needs: []trace.Process{trace.Running, trace.Paused}, Otherwise: "has crashed already",
		Says:          "{1} crashes. It loses its memory, and keeps its disk.",
		SaysOfSeveral: "{1} crash. They lose their memory, and keep their disks.",
		Draw:          "{process}", Recovery: Restart + " {1}", Family: "Crashes",
	},
	{
		Name: Restart, Target: Process, Args: someNodes, Label: "Restart",
		Help:  "start a crashed process on its disk",
		Needs: []trace.Process{trace.Crashed}, Otherwise: "has not crashed",
		Says:          "{1} is restarted from its disk.",
		SaysOfSeveral: "{1} are restarted from their disks.",
	},

	{
		Name: Isolate, Target: Network, Args: oneNode, Label: "Cut off from everyone",
		Help:  "cut a node off from all others",
		Links: withEveryoneElse, Effect: Cuts,
		Says: "{1} is cut off from everyone, clients too.",
		Draw: "{process}", Recovery: Heal, Family: networkFaults,
	},
	{
		Name: Partition, Target: Network, Args: twoNodes, Label: "Cut both ways",
		Help:  "cut the link between two nodes",
		Links: bothWays, Effect: Cuts, OtherForms: []string{Split, Isolate},
		Says: "The link between {1} and {2} is cut.",
		Draw: "{node} {process}", Recovery: healThatLink, Family: networkFaults,
	},
	{
		Name: Cut, Target: Network, Args: twoNodes, Label: "Cut one way",
		Help:  "cut the link from the first node to the second; the way back stays",
		Links: firstToSecond, Effect: Cuts, OtherForms: []string{Partition, Split, Isolate},
		Says: "Nothing gets from {1} to {2} any more. The way back still works.",
		Draw: "{node} {process}", Recovery: healThatLink, Family: networkFaults,
	},
	{
		Name: Split, Target: Network, Args: someNodes, Label: "Cut off from the other nodes",
		Help:  "cut off from the other servers; clients reach both sides",
		Links: withOtherServers, Effect: Cuts, Wall: true,
		Says:          "{1} is cut off from the other nodes. Clients reach both sides.",
		SaysOfSeveral: "{1} are cut off from the other nodes. Clients reach both sides.",
		Draw:          "{node}", Recovery: Heal, Family: networkFaults,
	},
	{
		Name: HealLink, Target: Network, Args: twoNodes, Label: "Heal",
		Help:  "make the link between two nodes healthy again",
		Links: bothWays, Effect: AnyEffect, Ends: true, OtherForms: []string{Heal},
		Says: "The link between {1} and {2} works again.",
	},
	{
		Name: Heal, Target: Network, Label: "Heal all links",
		Help:   "make every link healthy again",
		Effect: AnyEffect, Ends: true, OtherForms: []string{HealLink},
		Says: "Every link works again.",
	},
	{
		Name: Delay, Target: Network, Args: linkAndDuration, Label: "Delay",
		Help:  "add to the latency between two nodes",
		Links: bothWays, Effect: Delays,
		Says: "The link between {1} and {2} now adds a delay of {3}.",
		Draw: "{node} {process} {duration}", Recovery: healThatLink, Family: networkFaults,
	},
	{
		Name: Drop, Target: Network, Args: linkAndShare, Label: "Lose a share",
		Help:  "lose messages between two nodes",
		Links: bothWays, Effect: Loses,
		Says: "The link between {1} and {2} now loses {3}% of its messages.",
		Draw: "{node} {process} {10|30|50|70}%", Recovery: healThatLink, Family: networkFaults,
	},
	{
		Name: Duplicate, Target: Network, Args: linkAndShare,
		Help:  "send messages between two nodes twice",
		Links: bothWays, Effect: Duplicates,
		Says: "The link between {1} and {2} now delivers {3}% of its messages twice.",
		// A search never duplicates a client's messages. A request that arrives twice takes effect twice, and a history
		// cannot represent that.
		Draw: "{node} {node} {20|50|100}%", Recovery: healThatLink, Family: networkFaults,
	},
	{
		Name: Clog, Target: Network, Args: twoNodes,
		Help:  "keep messages between two nodes waiting; none is lost",
		Links: bothWays, Effect: Clogs,
		Says: "The link between {1} and {2} holds its messages back.",
		Draw: "{node} {process}", Recovery: Unclog + " {1} {2}", Family: networkFaults,
	},
	{
		Name: Unclog, Target: Network, Args: twoNodes,
		Help:  "deliver what a clogged link has kept, in order",
		Links: bothWays, Effect: Clogs, Ends: true,
		Says: "The link between {1} and {2} delivers what it held back.",
	},
	{
		Name: Filter, Target: Network, Args: Args{Nodes: 2, Value: true}, OfOneSystem: true,
		Links: firstToSecond, Effect: Filters,
	},

	// In the next three rows, the sentence in Says gets one argument more than the command has. That argument describes
	// the message, as "A message" or as "The message “vote”".
	{
		Name: DropMessage, Target: Message, Args: oneMessage, Label: "Drop",
		Help: "lose one message, on the wire or in a socket",
		Says: "{3} from {1} to {2} is lost.",
	},
	{
		Name: DelayMessage, Target: Message, Label: "Delay",
		Args: Args{Usage: "SENDER RECEIVER DURATION [LABEL] [nth=N]", Nodes: 2, Value: true, Options: true},
		Help: "hold one message on the wire; later ones overtake it",
		Says: "{4} from {1} to {2} is held for {3}.",
	},
	{
		Name: DuplicateMessage, Target: Message, Args: oneMessage, Label: "Duplicate",
		Help: "send one message a second time",
		Says: "{3} from {1} to {2} is sent a second time.",
	},

	{
		Name: SlowDisk, Target: Disk, Args: memberAndDuration,
		Label: "Slow disk", Suggested: []string{"500ms", "3s", "0s"},
		Help:  "every sync of the node's disk takes this long; 0s ends that",
		Says:  "Every sync of the disk of {1} now takes {2}.",
		Ended: "The disk of {1} is fast again.",
		Draw:  "{node} {duration}", Recovery: SlowDisk + " {1} 0s", Family: slowDisks,
	},
	{
		Name: StallDisk, Target: Disk, Args: memberAndDuration,
		Label: "Stall the next write", Suggested: []string{"3s", "800ms", "1.3s"},
		Help:  "the next sync of the node's disk takes this long",
		Says:  "The next sync of the disk of {1} will take {2}.",
		Ended: "The disk of {1} will not stall.",
		Draw:  "{node} {duration}", Family: slowDisks,
	},
	{
		Name: PowerOff, Target: Disk, Args: Args{Usage: "MEMBER", Nodes: 1}, Label: "Cut the power",
		Help:  "a crash that also loses what the disk has not synced",
		Needs: []trace.Process{trace.Running, trace.Paused}, Otherwise: "has crashed already",
		Says: "{1} loses power, and all that its disk has not synced.",
		Draw: "{node}", Recovery: Restart + " {1}", Family: "Power cuts",
	},

	{
		Name: ClockRate, Target: Clock, Args: Args{Usage: "NODE PERCENT", Nodes: 1, Value: true},
		Label: "Clock rate", Suggested: []string{"50%", "200%", "100%"},
		Help:  "the node's clock runs at this share of true time; 100 is normal",
		Says:  "The clock of {1} now runs at {2}% of the normal rate.",
		Ended: "The clock of {1} runs at the normal rate.",
		Draw:  "{node} {10|25|50|200|400}", Recovery: ClockRate + " {1} 100", Family: wrongClocks,
	},
	{
		Name: Suspend, Target: Clock, Args: oneNode, Label: "Suspend: the clock stops too",
		Help:  "a pause in which the node's clock stands still, as of a frozen virtual machine; resume ends it",
		Needs: []trace.Process{trace.Running}, Otherwise: "is not running",
		Says: "{1} is suspended, and its clock stands still.",
		Draw: "{node}", Recovery: Resume + " {1}", Family: wrongClocks,
	},
}
