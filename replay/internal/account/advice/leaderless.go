package advice

import "tabletop/replay/internal/infer/claim"

var aboutRaft = page{address: "https://raft.github.io/"}

const withoutLeader = "Electing a leader takes a majority of the voters, counting any that was just added. " +
	"Check that they run and can reach each other. Delete nothing, and force no change of members."

// leaderlessPlans holds the advice for a cluster that has no leader when the logs end, if nothing more specific is
// known.
var leaderlessPlans = map[claim.Kind]*plan{
	claim.LacksLeader: {
		look:     "Run `etcdctl endpoint status --endpoints=ENDPOINTS` to see whether any member leads by now.",
		remedies: always(majorityFailure, withoutLeader),
	},
	claim.LacksLeadingMaster: {
		look:     "Run `kudu cluster ksck MASTERS` to see whether any master leads by now.",
		remedies: always(ksck, withoutLeader),
	},
	claim.EndNoLeader: {
		look:     "Run `ps -e -o pid,stat,comm` on each host to see which servers run.",
		remedies: always(aboutRaft, withoutLeader),
	},
}
