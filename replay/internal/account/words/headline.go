package words

import (
	"strings"

	"tabletop/replay/internal/infer/claim"
)

// headlineWords returns the maximum number of words in a headline, not counting a quoted error.
func (w *Writer) headlineWords() int {
	const most = 30
	if w.severalClusters { // The summary puts two words such as "Cluster 1:" in front.
		return most - 2
	}
	return most
}

// fit writes the first of some alternatives that is short enough for a headline. If none is, it truncates the last.
func (w *Writer) fit(choices claim.Claims) string {
	for _, c := range choices {
		if w.Fits(c) {
			return w.Text(c)
		}
	}
	all := strings.Fields(w.Text(choices[len(choices)-1]))
	if len(all) > w.headlineWords() {
		return strings.Join(all[:w.headlineWords()], " ") + "…"
	}
	return strings.Join(all, " ")
}

// QuotesError reports whether the sentence for a claim quotes a log line.
func (w Writer) QuotesError(c claim.Claim) bool {
	with, without := w, w
	without.skipsErrors = true
	return with.Text(c) != without.Text(c)
}

// Fits reports whether a claim is short enough for a headline, not counting a quoted error.
func (w Writer) Fits(c claim.Claim) bool {
	w.skipsErrors = true // The receiver is a copy, so this trial does not affect the caller's writer.
	return len(strings.Fields(w.Text(c))) <= w.headlineWords()
}

const (
	cameBackEmpty = "[{wiped} and came back empty]"
	shortLength   = "[{closed} for {length}[ and {atMost}]][{open} {from:from} on]"
)

// shortSentences are the patterns for headlines. They omit details, but must not sound more certain than the full
// patterns.
var shortSentences = map[claim.Kind]string{
	claim.Unrecognised:         "{logsMissing:these logs do not show the cause|no cause was recognised}",
	claim.Crashed:              "{nodes} crashed or {nodes:was|were} killed" + cameBackEmpty,
	claim.ShutDown:             were + " shut down" + cameBackEmpty,
	claim.ShutDownSlowly:       "{nodes} was told to stop",
	claim.HandedOverAndStopped: "{nodes} was probably stopped on purpose",
	claim.Stopped:              "{nodes} stopped running" + cameBackEmpty,
	claim.EndedAfterError:      "{nodes} stopped running after an error: {error}",
	claim.Exited:               "{nodes} exited with an error: {error}",
	claim.FailedToStart:        "{nodes} failed to start: {error}",
	claim.LostContact:          "others lost their connections to {nodes}" + unknownCause,
	claim.NeverAnswered:        "{nodes} did not answer",
	claim.Paused:               were + " paused",
	claim.Silent:               were + " silent" + unknownCause,
	claim.CollectedOften:       "{node} {paused:was paused by|logged} {count:garbage collection} of up to {longest}",
	claim.SlowSync:             "the disk of {nodes} was slow[{mayBePause}, or it was paused]",
	claim.SlowDisk:             "the {nodes:disk|disks} of {nodes} {nodes:was|were} slow[{mayBePause}, or it was paused]",
	claim.SlowMachine:          "the disk or the machine of {nodes} was slow[{mayBePause}, or it was paused]",
	claim.LateHeartbeats:       "{node} was late with its heartbeats",
	claim.CutOff:               were + " cut off",
	claim.Split:                "the network was split, {nodes} against {otherSide}",
	claim.LinkFailed:           "{links} failed",
	claim.MessagesLost:         "messages to or from {nodes} were lost" + unknownCause,
	claim.MessagesLostBetween:  "messages between {nodes} were lost" + unknownCause,
	claim.NemesisKilled:        "the nemesis killed {nodes}",
	claim.NemesisPaused:        "the nemesis paused {nodes}",
	claim.NemesisSplit:         "the nemesis split {nodes} from {otherSide}",
	claim.NoSpace:              quotaReached,
	claim.NoSpaceEndUnlogged:   quotaReached,
	claim.Corrupt:              corruptionAlarm,
	claim.CorruptEndUnlogged:   corruptionAlarm,
	claim.CameBackElsewhere:    "{nodes} came back at another address",
	claim.AddedBeforeItRan:     "{node} was added as a voter before it ran",
	claim.Sealed:               were + " sealed",
	claim.SealedAfterStart:     "{nodes} started sealed",
	claim.Defragmented:         "{node} {open:began to defragment|defragmented} its database",
	claim.StoppedAsPrepared:    "{nodes} ended while {quiesced:quiescing|in maintenance mode}",
	claim.Terminated:           were + " stopped by SIGTERM" + cameBackEmpty,
	claim.DiedOfSignal:         "{nodes} died of {signal}" + cameBackEmpty,
	claim.StoppedAnswering:     "{nodes} stopped answering" + cameBackEmpty + unknownCause,
	claim.AllStopped:           "{whole:the whole cluster was|}[{!whole}{nodes} were all] stopped or killed",

	claim.WrongAnswers:  "clients got {count:wrong answer}",
	claim.LostQuorum:    "{leaderless}",
	claim.LongestOfGaps: "{gap}",
	claim.NoLeader:      "there was no {paused:running |}leader{group}" + shortLength,
	claim.NoLeaderSeen:  "these logs show no running leader{group}" + shortLength,
	claim.KnewNoLeader:  "{nodes} knew of no leader{group}" + shortLength,
	claim.EndUnlogged:   "the leader {node} could not reach a majority and stepped down",
	claim.WritesRefused: "the cluster refused writes[{!endUnlogged}" + forOrFrom + "][{endUnlogged} {from:from} on]",
	claim.TabletsSuffered: "[{count} of {total:tablet}][{!total}{count:tablet}] {count:was|were} " +
		"{unavailable:unavailable|under-replicated}[{open}{!lasting} until the logs end]" +
		"[{closed} for {uneven:up to |}{length}[ and {atMost}]]",
	claim.LedWithoutServers:     "{node} led with no tablet server registered",
	claim.ConfigForced:          "a forced configuration of {count:tablet} may have lost writes",
	claim.Replaced:              "{peer} took over from {node}",
	claim.ReplacedInUnknownTerm: "{peer} took over from {node}",
	claim.HandedOver:            "{node} handed over to {peer}",
	claim.ElectedAgain:          "{node} was elected again",
	claim.SteppedDownForTerm:    "{node} stepped down as leader{group} on the newer term of {peer}",
	claim.Storm:                 "{nodes} campaigned {count:times} within {within} {nobodyWon:and nobody won|without winning}",
	claim.Churn:                 "a new leader{group} was elected {count:times} within {length}",
	claim.Deposed:               "a higher term of {peer} made {node} step down as leader{group}",
	claim.DeposedByCampaign:     "a campaign of {peer} made {node} step down as leader{group}",
	claim.ReportedDrops:         "{node} dropped {count:message}",
	claim.SlowRequests:          "{node} had {count:slow request}[ of up to {longest}]",

	claim.TabletsLeftOut: "{what}; {count:tablet} {count:was|were} left out",
	claim.OneOf:          "{title}[ {from}]",
	claim.Changes:        "the leader changed",
	claim.RollingRestart: "A rolling {upgrade:upgrade|restart}[ from {oldVersion} to {newVersion}]: {nodes} were restarted, " +
		"one after the other[ {from:from}]",
	claim.NoIncident:    "No incident: the logs show no pause, crash, slow disk or cut",
	claim.NoFaultSeen:   "These logs show no fault",
	claim.LedThroughout: "No incident: {node} led throughout",
	claim.Healthy:       "No incident: the cluster was healthy, and {node} led throughout",
	claim.NoFinding:     "No finding",
}

const corruptionAlarm = "[{difference}, which raised][{!difference}{nodes} logged] a corruption alarm"

const quotaReached = "the database of {nodes} reached its quota[ of {quota}], which raised the NOSPACE alarm" +
	"[{freedNothing}; defragmenting freed nothing]"
