package words

import (
	"tabletop/replay/internal/claim"
	"tabletop/replay/text"
)

const (
	statesPause = "{node} says it was paused for {0}"
	silentOr    = "{nodes} {nodes:was|were} silent for {length}: either {nodes:it was|they were} paused, or "
	lateBeats   = "{node} was leader, was silent for {length} and then logged that its heartbeats were late"
	phases      = "[: {1}][{2}; more phases followed]{3}"
	noLeaderFor = "[{open} {from:from} on[, for {notable}] (the logs show no end)][{closed} for {length}[ and {1}]]"
)

// findingSentences are the patterns of findings, and of their parts.
var findingSentences = map[claim.Kind]string{
	claim.Checked: "{0}[; it may have been awake for the {1} before that too, as it may not have been paused]",
	claim.Because: "[{0}: ]{1}",

	claim.NoLeader:      "there was no {0:running |}leader{group}" + noLeaderFor,
	claim.KnewNoLeader:  "{nodes} knew of no leader{group}" + noLeaderFor,
	claim.EndUnlogged:   "when there was a leader again is not in the logs, which have warnings only",
	claim.NoMajority:    "{node} was leader{group} without a majority for {length}",
	claim.NotRunning:    were + " not running[{0} for part of that time]",
	claim.Resigned:      "{node} stepped down because it could not reach a majority",
	claim.Unanswered:    "{nodes} campaigned {0:times} and got no answer from a majority of {1}",
	claim.DidNotAnswer:  "{nodes} did not answer[ ({0})]",
	claim.NoLogOf:       "there is no log of {nodes}",
	claim.CouldNotReach: "it could not reach {nodes}",
	claim.Replaced:      "{node} lost its place as leader to {peer}[ {to}]",
	claim.HandedOver:    "{node} handed its place as leader to {peer}[ {to}]",
	claim.ElectedAgain:  "{node} lost its place as leader and was elected again[ {to}]",

	claim.CutOffFrom: were + " cut off from the others for {length}: {nodes:it|they} and {0} did not hear each other, although both sides ran",
	claim.CutOffCampaigning: were + " cut off from the others{group} for {length}: {nodes:it|they} campaigned {0:times}, and nobody answered{nodes:| from the other side}" +
		"[; {1} led meanwhile]",
	claim.Storm:             "{nodes} campaigned {0:times} within {1}[ for leader{group}] ({2}) and nobody won[; {3} believed it was leader all that time]",
	claim.Terms:             "[{0}pre-elections for ]{1:term|terms} {2}[ to {3}][, including {4:pre-election}]",
	claim.Deposed:           "the higher term {0} of {peer}, in which no leader is known, made {node} step down as leader of term {1}{group}",
	claim.DeposedByCampaign: "{peer} missed a leader that was running and campaigned[{2} without a pre-vote]; its higher term {0} made {node} step down as leader of term {1}{group}",
	claim.Churn: "a new leader{group} was elected {0:times} within {length}, every {1} (median), in terms {2} to {3}: " +
		"no pause, restart or handover in the logs explains these changes",
	claim.HandoverOrdered: "{node} handed its place as leader to {peer}, as it was told to",
	claim.HandoverFailed:  "{node} failed to hand its place as leader to another member",
	claim.LateDecision: "{node} did not learn until {0} after {peer} became leader of term {1}{group} that it had {2:won|lost} its {3:pre-election|election} for term {4}; " +
		"this ends the old election and starts no new one",
	claim.LateLine: "{node} logged {1:its answer to a|a} vote request for term {2}{group} late, {3} after {5} had started that election{4}. " +
		"The election was already decided, so [{6}this line][{7}these {0} lines] did not change it",
	claim.LateTerm:      "{node} stayed in term {0}{group} for {1} after {peer} had {2:begun|moved on to} term {3}{4}",
	claim.HadBeenPaused: ": it {0:may have|had} been paused for {length}",
	claim.TermWentBack:  "{node} went back from term {0} to term {1}{group}",
	claim.VotedTwice:    "{node} voted for {0} and {length} later for {1} in term {2}{group}",
	claim.Candidate:     "[{0}itself][{1}{node}]",

	claim.PausedOrSlowDisk: lateBeats + ": either it was paused, or its disk was slow; whether other nodes noticed " +
		"{2:would be in their logs, which are missing|is not in their logs, which have warnings only}",
	claim.PausedUnnoticed: lateBeats + ", but no other node had noticed: either the whole cluster was paused, as when its machine is suspended, " +
		"or the others wait longer than that for a leader",
	claim.PausedOrHeldBack: "{node} was silent and then read at once what others had sent it in the last {0}: either it was paused, or its network held that back; " +
		"only after {1} would it have logged that it missed the others",
	claim.PausedOrAllHeldBack: silentOr + "{nodes:its|their} network held back everything",
	claim.PausedOrIdle:        silentOr + "{nodes:it|they} ran and had nothing to log while the others were paused",
	claim.PausedOrLossy:       silentOr + "{nodes:its|their} network lost what was sent, as others were missed too",
	claim.PausedOrCutOff:      silentOr + "{nodes:its|their} network was cut off",
	claim.PausedOrStarting:    statesPause + ". A node says that after each start too, and no line shows that this one had run before",
	claim.PausedOrAlone: statesPause + ". It still logged lines early in that time, but was then silent for {1}: either it really was paused, " +
		"or it was alone, with nothing to log and no other node to watch",
	claim.PauseHidden: statesPause + ", but by its timestamps it was never silent for longer than {1} in that time: " +
		"its clock was set back at about that time, which hides when the pause was",
	claim.PausedOrClockSet: statesPause + ", but by its timestamps it was never silent for longer than {1} in that time: " +
		"its clock was set back by {3} while it was paused, or it ran and only its gossip stalled",
	claim.GossipHeldUp:         statesPause + ", but it was not: {3:it was removing a node by force, which holds up its gossip|an operator had stopped its gossip}",
	claim.PauseCountsFromStart: statesPause + ", but it was not: it counts from the start of its process, which logged its first line {2} earlier",
	claim.NeverSilent:          statesPause + ", but it was not: its log is never silent for longer than {1} in that time[{3}; the count began at its start, {2} earlier]",
	claim.FalseRestart:         "{node} says that {peer} has restarted, but it was {node} itself that had started {0} earlier, and this was the first it heard of {peer}",

	claim.SawDown: "{node} saw {peer}[{0}, which had announced its shutdown,] as down{1}[{2} for {length}]{3}{4}[, although it had heard {5} earlier that it had restarted]" +
		"[{6}, and then heard that it had restarted]{7}",
	claim.SawDownUnlogged:   "{node} saw {peer} as down[ for {0}]; {1:when that ended|until when} is not in its log, which has warnings only",
	claim.UntilOwnEnd:       " until {node}'s own process ended",
	claim.UntilLogEnds:      " until the end of the log",
	claim.UntilReplaced:     " until {node} took its place",
	claim.UntilRemoved:      " until it removed {node} from its ring",
	claim.AfterPause:        ", from {length} after {node} was paused",
	claim.AfterMuting:       ", from {length} after {0:its failure policy|an operator} had stopped the gossip of {node}",
	claim.AfterAnnouncement: ", from {length} after {node} announced its shutdown",
	claim.Since:             "[, from {0}]",
	claim.AfterFailedCall:   "{length} after {node} first failed to reach it[ and {0} after its last line]",
	claim.AfterLastLine:     "{0} after {node}'s last line",
	claim.PreviousProcess:   ". That was the previous process of {node}: {peer} noticed [{0}, and ]{length} after {node} had restarted",
	claim.AfterResume:       ", until {length} after {node} resumed",
	claim.AfterRestart:      ", until {length} after {node} restarted",
	claim.LateView:          "{node} saw {peer} as up {0} after {peer} had seen {node} as up[{1}, if their clocks agree]",
	claim.LogEndsUnreached:  "{node} could not reach {peer} for {0}, and {peer} has no line {1:after}",

	claim.JoinedIn:          "{node} joined the ring in {length}" + phases,
	claim.LeftIn:            "{node} left the ring in {length}" + phases,
	claim.MovedIn:           "{node} moved within the ring in {length}" + phases,
	claim.ReplacedIn:        "{node} replaced a node of the ring in {length}" + phases,
	claim.BeganToJoin:       "{node} began to join the ring and {0}" + phases,
	claim.BeganToLeave:      "{node} began to leave the ring and {0}" + phases,
	claim.BeganToMove:       "{node} began to move within the ring and {0}" + phases,
	claim.BeganToReplace:    "{node} began to replace a node of the ring and {0}" + phases,
	claim.Unfinished:        "had not finished {length} later[{0}, when its log ends]",
	claim.MoveFailed:        "failed {length} later[, as it could not stream its data to {node}]",
	claim.Phase:             "{0}[ ({1})]",
	claim.SeenUp:            ". {nodes} saw it as up {0}[ to {1}] after it began to join",
	claim.ElectorateDiffers: "{node} prepared a ballot without {0} and learned from {1}[{2}another node]'s promise that {0} has a vote too; it added {0} to its ring[{3} and prepared a new ballot]",
	claim.Added:             "{node} was added to the cluster",
	claim.AddedAsLearner:    "{node} was added to the cluster as a learner",
	claim.Promoted:          "{node} was a learner and has a vote now",
	claim.TakenOut:          "{node} was removed from the cluster",
	claim.LeftRing:          "{node} is not in the ring any more",
	claim.ForcedAlone:       "{node} was " + text.Forced,
	claim.NotJoined:         "{node} could not join its cluster[ for {0}], and served no client[{closed} {to:until}]",
	claim.BeganAnew:         "{nodes} began again in term 1 after term {0}, so terms count from the beginning: their data was restored from a snapshot or removed",
	claim.NewAddress:        "{node} came back at another address[ after {0}]: {1} before, now {2}",
	claim.NewIdentity:       "{node} at {3} came back with another identity[ after {0}]: it was {1} and is now {2}",
	claim.EmptyDisk:         "{node} at {3} came back with an empty disk[ after {0}]",

	claim.SlowRequests:     "{node} logged {0:slow request}[ within {2}][: {3} to {1}, median {4}]",
	claim.ReportedSlow:     "{node} reported {0:slow operation} in {2}, in {3:report}[: the slowest took {1}]",
	claim.ReportedTimeouts: "{node} reported that {0:operation} timed out in {2}, in {3:report}[: the slowest took {1}]",
	claim.ReportedDrops:    "{node} reported that {4} messages were dropped in {2}, in {3:report}[: on average they had waited up to {1}]",
	claim.OfType:           "{0} {1}",

	claim.LinesSetAside: "{0}, although all their other lines agree: {1} was wrong at that time, or the lines do not belong together; " +
		"they were left out when the clocks were compared",
	claim.ClocksContradict: "{0}: {1} was wrong in a way that an offset, a drift or a few steps do not explain; the times of {nodes} are shown as they were logged",
	claim.LineTooEarly:     "by its timestamp, a line of {peer} was written [{0} ]before the line of {node} that led to it",
	claim.LinesTooEarly:    "by their timestamps, {1} lines were written before the lines that led to them; at worst, one of {peer} [{0} ]before one of {node}",
	claim.EitherClock:      "the clock of {node} or {peer}",
	claim.SuspectClock:     "the clock of {node}, which is in each of those pairs,",
	claim.ClockSet:         "the clock of {node} was set {0:forward|back} by {1:±} at some point within {length}; what it logged after that time is corrected by as much",
	claim.ClockSlewed: "the clock of {node} went {0:forward|back} by {1} in all within {length}: little by little, as NTP does, or in {2:step}; " +
		"what it logged in that time is corrected, but may still be off by up to {3}",
	claim.ClockSetBack: "the clock of {node} was set back by {0:±}: its timestamps go back from one {1:line|process} to the next; its later lines are moved after the earlier ones",

	claim.UndatedAnswer: "a client was told that table {0} does not exist{1}. The line has no timestamp: its time is that of the lines around it" +
		"[. {3:|two or more of }{2} {3:both |}believed they were leader at the time]",
	claim.AskedToCreate:  ", although the cluster had been asked to create it[ {0} earlier]",
	claim.CreatorUnknown: "; the log does not show who created it",
}
