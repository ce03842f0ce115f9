package words

import (
	"cmp"

	"tabletop/replay/internal/claim"
)

const restOfHealthy = "; {0}[; {1} stopped at the end of the logs]"

// summarySentences are the patterns of incidents and of the summary.
var summarySentences = map[claim.Kind]string{
	claim.Dated:             "[{0} ]{1}",
	claim.LostQuorum:        "[{0} ]the cluster lost its quorum, and {1}: {2}",
	claim.Gist:              "{0}",
	claim.MoreFaults:        "and {0:more fault}",
	claim.RemainedLeader:    "{node} remained leader",
	claim.ElectedAgainOften: "{node} lost its place as leader and was elected again {0:times}",
	claim.ChangedOften:      "the leader changed {0:times}",
	claim.LongestOfGaps:     "{0}, the longest of {1} such times",
	claim.WrongAnswers:      "clients got {0:wrong answer}",
	claim.CallsFailed:       "{0:client operation}[ at {node}] {1:timed out|failed}",
	claim.CallsFailedAt:     "{0:client operation} {1:timed out|failed}[: {2}]",
	claim.CallsAt:           "{0} at {node}",
	claim.NoneFailed:        "no client operation failed",

	claim.RollingRestart: "A rolling {1:upgrade|restart}[ from {2} to {3}]: {nodes} were shut down in order and restarted, one after the other[ {from:from}]" +
		"[{0}; without a history, what clients saw is unknown]",
	claim.NextStep:      "Usual next step: {0}",
	claim.AlsoPlanned:   "Planned: {0}[; and {1:more operation}][{2}; no client operation failed then]",
	claim.LikelyCause:   "Likely cause[ {from}]: {0}. {1:This is KUDU-3266|KUDU-3266 is like this}",
	claim.UnusualLines:  "Unusual around then: {0}",
	claim.Quoted:        "{node} logged \"{0}\"",
	claim.MoreIncidents: "And {0:more incident}: {1}",
	claim.Tally:         "[{once}{0}][{spans} {0:plural}][ of {nodes}]",
	claim.OneOf:         "{0}[ {from}]: {1}[. {2} more like it][{3}. KUDU-3266 begins like this, but these files show no wrong answer]",
	claim.Also:          "Also: {0}",
	claim.Titled:        "{0} ({1})",
	claim.Changes:       "[{2}No incident, but the leader changed: ]{0}[; and {1:more change} of leader]",
	claim.Unexplained:   "{node}[{4}An unknown node] logged {0} {1:error|warning}{0:|s of one kind} that no finding explains[ ({3:other kind} too)]: {2}",
	claim.NoFinding:     "No finding[. {0}]",
	claim.LinesRead:     "{0} of {1:line} {0:is a log record|are log records}, and {2} of those {2:tells|tell} something new of elections, processes, peers or slowness",
	claim.MoreLines:     "And {0:more line}: give the logs of one cluster to see them",

	claim.NoIncident:       "No incident: the logs show no pause, crash, slow disk or cut" + restOfHealthy,
	claim.NoIncidentInLogs: "No incident in these logs: they show {node} as leader, but there is no full log of {others}" + restOfHealthy,
	claim.LedThroughout:    "No incident: {node} led throughout, and no member logged a fault that is recognised" + restOfHealthy,
	claim.Healthy:          "No incident: the cluster was healthy, and {node} led throughout" + restOfHealthy,
	claim.ClientsUnknown:   "without a history, what clients saw is unknown",
	claim.ClientsAnswered:  "all {0:client operation} got an answer{1}",

	claim.NotLinearizable:  "The client history is not linearizable: no order of its operations explains all answers",
	claim.Linearizable:     ", and the answers are linearizable",
	claim.VerdictUnknown:   "; whether the answers are linearizable is unknown",
	claim.FirstWrongAnswer: "[In all, clients got {0:wrong answer}. ]The {1:first |}wrong answer[ came {to}]: {2}",
	claim.AllAnswered:      "All [{2}client operations that were checked ({0})][{3}{0:client operation}] got an answer{1}",
	claim.OthersAnswered:   "{0} of {1:client operation} got an answer{2}",
	claim.FailedInAll:      "[{4}In all, ][{5}In the time asked for, ]{0} of {1:client operation} failed[, the first {from}][: {2}]{3}",
	claim.TimedOut:         "[{0} timed out]",
	claim.EndedWithError:   "[{0} ended with an error]",
	claim.GotNoAnswer:      "[{0} got no answer]",

	claim.TooManyFindings:  "more than {0} findings of kind {1}: {2} left out",
	claim.TooManyLines:     "more than {0} lines support {1:finding}: the rest are left out",
	claim.TooManyIncidents: "more than {0} incidents: the {1} that did least harm are left out",
}

// pattern returns that of a kind.
func pattern(k claim.Kind) string {
	return cmp.Or(findingSentences[k], causeSentences[k], summarySentences[k])
}
