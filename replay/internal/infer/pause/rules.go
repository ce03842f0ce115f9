package pause

import "tabletop/replay/internal/infer/coverage"

// Rule is one way in which the logs tell of a pause. It looks at one silence, and changes nothing.
type Rule struct {
	Name string
	Doc  string
	// Needs is which of the node's lines the logs must have in the silence, since the rule rests on their absence.
	// NoLines is for a rule that rests only on what lines state.
	Needs coverage.Level

	// atWaking says that the rule rests on the lines that end the silence, so the log may begin with those.
	atWaking bool
	// lastResort says that the rule is not tried where the node's own lines show a pause beyond doubt.
	lastResort bool
	find       func(*silence) sign
	// check is set in place of find by a rule that tests a pause which the others have shown.
	check func(*silence, verdict) sign
}

// Rules returns all rules. Of two that guess when a pause began, the later one counts, unless a line states it.
func Rules() []Rule {
	const some, warnings, all = coverage.SomeLines, coverage.Warnings, coverage.Excerpt
	return []Rule{
		{Name: "stated", find: (*silence).statedPauses,
			Doc: "It logs that it was paused."},
		{Name: "short-delay", find: (*silence).shortDelay,
			Doc: "A timer that is only a little late proves nothing, but tells when a pause began."},
		{Name: "queued-votes", find: (*silence).queuedVotes, Needs: some, atWaking: true,
			Doc: "It reads at once the vote requests that others read on time. A node that was cut off gets them one by one."},
		{Name: "late-timer", find: (*silence).lateTimers, Needs: warnings, atWaking: true,
			Doc: "It logs a late timer, and others missed it meanwhile, or its timers do not wait for the disk."},
		{Name: "held-up-call", find: (*silence).heldUpCalls, Needs: warnings, atWaking: true,
			Doc: "It logs a request or a sync that was under way since before the silence."},
		{Name: "missed", find: (*silence).missedByPeers,
			Doc: "Others missed it. That proves nothing, but tells when a pause began."},
		{Name: "outlived-leader", find: (*silence).outlivedLeader, Needs: some, atWaking: true,
			Doc: "It wakes and still follows a leader that gave up two campaigns ago."},
		{Name: "old-lease", find: (*silence).oldLease, Needs: some, atWaking: true,
			Doc: "It wakes and says that it has just heard from a leader that is long gone."},
		{Name: "whole-cluster", find: (*silence).clusterResumed, Needs: warnings,
			Doc: "All members were silent, and wake to a late heartbeat and a stream that timed out."},
		{Name: "woke-with-others", find: (*silence).resumedWithOthers, Needs: warnings, atWaking: true, lastResort: true,
			Doc: "Kudu's servers were all silent, and miss their leaders at the same moment."},
		{Name: "hung", find: (*silence).hung, Needs: all, lastResort: true,
			Doc: "Its machine accepted connections, but its process did not answer."},
		{Name: "inactive", find: (*silence).missedButInactive, Needs: all, lastResort: true,
			Doc: "Others lost their streams to a member of etcd, and it neither lost its own nor campaigned."},
		{Name: "deadline", find: (*silence).missedDeadline, Needs: all, lastResort: true,
			Doc: "Others missed it, and it did not miss them within the time in which a running node does."},
		{Name: "no-complaint", find: (*silence).replacedWithoutComplaint, Needs: all, lastResort: true,
			Doc: "A leader was replaced, and did not log in time that its followers do not answer."},
		{Name: "replaced-unasked", find: (*silence).replacedUnasked, Needs: all, atWaking: true, lastResort: true,
			Doc: "A leader was replaced, and no vote request that it read speaks against a pause."},
		{Name: "accepted-late", find: (*silence).acceptedLate, Needs: all, lastResort: true,
			Doc: "It wakes and finds connections whose callers have given up."},

		{Name: "answered-client", check: (*silence).answeredClient,
			Doc: "It ran while it answered a client."},
		{Name: "log-grew", check: (*silence).logGrew,
			Doc: "It ran if its raft log grew meanwhile."},
		{Name: "followed", check: (*silence).wasFollowed,
			Doc: "A leader ran while a follower kept ignoring vote requests."},
		{Name: "defragmented", check: (*silence).defragmented,
			Doc: "It ran while it says that it defragmented its database."},
		{Name: "filtered", check: (*silence).mayBeFiltered,
			Doc: "Where its log is filtered or a peer's lacks lines, only the node's own word shows a pause beyond doubt."},
		{Name: "startup", check: (*silence).mayBeStartup,
			Doc: "A pause that only a failure detector states may be the time that its process took to start."},
		{Name: "unread-call", check: (*silence).unreadCall,
			Doc: "A pause had begun when a vote request was sent that it read on waking."},
	}
}
