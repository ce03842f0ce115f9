package words

import (
	"cmp"

	"tabletop/replay/internal/infer/claim"
)

const forOrFrom = "[{closed} for {length}][{open} {from:from} until the logs end]"

const restOfHealthy = "; {clients}[; {stopped} stopped at the end of the logs]" +
	"[, with {changesAtEnd:change} of leader]"

// summarySentences are the patterns of incidents and of the summary.
var summarySentences = map[claim.Kind]string{
	claim.Withheld: "a statement[ about {nodes}] is withheld, as it failed its check[: its lines say " +
		"{quotes: and }]",
	claim.WithheldBecause: "a statement[ about {nodes}]: {failure}",
	claim.LineSays:        `"{text}"`,
	claim.Dated:           "[{when} ]{what}",
	claim.LostQuorum:      "the cluster lost its quorum, and {leaderless}",
	claim.Fitted:          "{choices:fit}",
	claim.HarmBecause:     "[{when}, ]{harms:, and }[{unknown:;|, because} {faults: and }][; {course}]",
	claim.InDetail:        "{parts:sentences}",
	claim.Chain:           "[{before}; ]when {fault}, {result}[; later {later: and }]",
	claim.ChainOfErrors:   "{result}: {what}",
	claim.OtherFaults:     "there {count:was|were} {count:other fault}",
	claim.VotersLeft:      "{count} of {total:voter} {count:was|were} left",
	claim.MajoritiesLost:  "{count:tablet} lost {count:its|their} majority",
	claim.CannotVote:      "{node} came back with an empty disk and could not vote",
	claim.TwoLeaders: "{node} and {peer} both claimed to lead for {length}[{paused}, most of it while {node} was paused]. " +
		"[Their terms differed ({oldTerm} and {term}), so only {peer} could commit writes" +
		"[{misled}, but {node} could still answer reads]][{!oldTerm}Both claimed term {term}, which Raft must never allow]",
	claim.WritesRefused: "the cluster refused writes[{!endUnlogged}" + forOrFrom + "]" +
		"[{endUnlogged} {from:from} on" + endUnlogged + "]",
	claim.AnsweredNoRead:    "reads timed out at {nodes}" + forOrFrom,
	claim.ServedNobody:      "{nodes} served nobody for {length}",
	claim.TimedOutAt:        "{count:request} timed out at {nodes}",
	claim.Gist:              "{brief}",
	claim.MoreFaults:        "and {count:more fault}",
	claim.RemainedLeader:    "{node} remained leader",
	claim.ElectedAgainOften: "{node} lost its place as leader and was elected again {count:times}",
	claim.ChangedOften:      "the leader changed {count:times}",
	claim.LongestOfGaps:     "{gap}, the longest of {count} such times",
	claim.Lasted:            "[{open}until the logs end][{closed}{uneven:up to |}{length}[ and {atMost}]]",
	claim.WrongAnswers:      "clients got {count:wrong answer}[{notFound}: a table that had been created “does not exist”]",
	claim.WokeAsLeader:      "{pause}, and woke still believing that it led",
	claim.CallsFailed:       "{count:client operation}[ at {node}] {timedOut:timed out|failed}",
	claim.CallsFailedAt:     "{count:client operation} {timedOut:timed out|failed}[: {servers}]",
	claim.CallsAt:           "{count} at {node}",
	claim.NoneFailed:        "no client operation failed",

	claim.RollingRestart: "A rolling {upgrade:upgrade|restart}[ from {oldVersion} to {newVersion}]: {nodes} were " +
		"{prepared:prepared, stopped|shut down in order} and restarted, one after the other[ {from:from}]" +
		"[; up to {underReplicated:tablet} at a time {underReplicated:was|were} under-replicated, and none unavailable]" +
		"[, with {counts}][{noHistory}; without a history, what clients saw is unknown]",
	claim.NextStep: "Usual next step: {advice}",
	claim.AlsoPlanned: "Planned: {operations}[; and {more:more operation}][{harmless}; no client operation failed " +
		"then]",
	claim.LikelyCause:         "Likely cause[ {from}]: {what}. {masters:This is KUDU-3266|KUDU-3266 is like this}",
	claim.UnusualLines:        "Unusual around then: {quotes}",
	claim.Quoted:              "{node} logged \"{text}\"",
	claim.MoreIncidents:       "And {count:more incident}: {tallies}[; also {titles}][; with {counts}]",
	claim.Followed:            "with it came {counts}",
	claim.CountOfChanges:      "{count:change} of leader",
	claim.CountOfExits:        "{count:exit} after an error",
	claim.CountOfFailedStarts: "{count:failed start}",
	claim.CountOfDrops:        "{count:dropped message}",
	claim.Dropped: "{nodes} dropped [{writes:write}[ and {messages:other message}]]" +
		"[{!writes}{messages:message}]",
	claim.Elected: "{node} was elected[ {to}], and these logs do not show who led before",
	claim.Tally:   "[{once}{cause}][{spans} {cause:plural}][ of {nodes}]",
	claim.OneOf: "{title}[ {from}]: {what}[. {more} more like it][{likeTicket}. KUDU-3266 begins like this, " +
		"but these files show no wrong answer]",
	claim.Also:   "Also: {titles}[; {counts}]",
	claim.Titled: "{title} ({count})",
	claim.Changes: "[{!firstElection}The leader changed: ]{changes}[; and {more:more change} of " +
		"leader]",
	claim.Unexplained: "{node}[{!node}An unknown node] logged {count} {isError:error|warning}{count:|s of one kind} " +
		"that no finding explains" +
		"[ ({otherKinds:other kind} too)][{several}, {from:from} {to:to}][{!several}, {from}]: {text}",
	claim.FatalLine: "the logs have a fatal error: {text}",
	claim.KsckFound: "according to ksck, {count:tablet} of {tables} {count:is|are} {health}" +
		"[, with replicas not running on {hosts}]",
	claim.KsckUnanswered: "according to ksck, {hosts} {count:does|do} not answer",
	claim.MayBeListedTwice: "no line gives the {nodes:id|ids} of {nodes}, " +
		"so {nodes:it|they} may also be listed as {nodes:a node|nodes} without a log",
	claim.NoFinding: "No finding[. {read}]",
	claim.LinesRead: "{records} of {lines:line} {records:is a log record|are log records}, and {understood} of " +
		"those {understood:tells|tell} something new of elections, processes, peers or slowness",
	claim.MoreLines: "And {count:more line}: give the logs of one cluster to see them",

	claim.NoIncident: "No incident: the logs show no pause, crash, slow disk or cut" + restOfHealthy,
	claim.NoFaultSeen: "These logs show no fault[, and {leader} as leader][{peersUnknown}, but they are of one " +
		"member, and name no other]" + restOfHealthy,
	claim.ExcerptOnly: "These few lines show {node} as leader and no change of leader, and tell nothing else",
	claim.WouldSettle: "To settle it, add the full {nodes:log|logs} of {nodes}[ {since:from} on]",
	claim.LedThroughout: "No incident: {node} led throughout, and no member logged a fault that is recognised" +
		restOfHealthy,
	claim.Healthy:         "No incident: the cluster was healthy, and {node} led throughout" + restOfHealthy,
	claim.ClientsUnknown:  "without a history, what clients saw is unknown",
	claim.ClientsAnswered: "all {count:client operation} got an answer{verdict}",

	claim.NotLinearizable: "The client history is not linearizable: no order of its operations explains all answers",
	claim.Linearizable:    ", and the answers are linearizable",
	claim.VerdictUnknown:  "; whether the answers are linearizable is unknown",
	claim.FirstWrongAnswer: "[In all, clients got {count:wrong answer}. ]The {several:first |}wrong answer[ came " +
		"{to}]: {what}",
	claim.AllAnswered: "All [{!all}client operations that were checked ({count})]" +
		"[{all}{count:client operation}] got an answer{verdict}",
	claim.OthersAnswered: "{count} of {total:client operation} got an answer{verdict}",
	claim.FailedInAll: "[{inAll}In all, ][{inWindow}In the time asked for, ]{count} of " +
		"{total:client operation} failed[, the first {from}][: {how}]{verdict}",
	claim.TimedOut:       "[{count} timed out]",
	claim.EndedWithError: "[{count} ended with an error]",
	claim.GotNoAnswer:    "[{count} got no answer]",

	claim.TooManyFindings:  "more than {limit} findings of kind {kind}: {more} left out",
	claim.TooManyLines:     "more than {limit} lines support {count:finding}: the rest are left out",
	claim.TooManyIncidents: "more than {limit} incidents: the {more} that did least harm are left out",
}

// pattern returns the full sentence pattern for a kind of claim.
func pattern(k claim.Kind) string {
	return cmp.Or(findingSentences[k], causeSentences[k], summarySentences[k], tableSentences[k], stopSentences[k])
}
