package advice

import "tabletop/replay/internal/infer/claim"

const (
	deadMaster    = kuduAdministration + "#_recovering_from_a_dead_kudu_master_in_a_multi_master_deployment"
	addMasters    = kuduAdministration + "#migrate_to_multi_master"
	renameMasters = kuduAdministration + "#_changing_the_master_hostnames"
)

const (
	keepMasters = "Keep a copy of every master's directories, and delete nothing."

	// Empty masters can form a majority, and then create a new catalog without any tables.
	noEmptyMaster = " Start no master with empty directories."

	// The procedure for a dead master deletes its directories early on. If the other masters had no leader, the
	// operator would find out only at a later step, when the data is already gone.
	noReplacementWithoutMajority = " Do not replace {nodes} while the other masters lack a leader or your tables."

	compareLists = runKsck + " with the on-disk list in the error, to see which of those masters answer."
)

// masterSteps holds the advice for problems with Kudu's masters.
var masterSteps = map[claim.Kind]step{
	claim.NeedsMasterRecovery: {
		look: runKsck + " to see whether any master leads, and whether it lists your tables.",
		keep: keepMasters + noReplacementWithoutMajority,
		link: deadMaster,
	},
	claim.LacksSpareMaster: {
		look: runKsck + " to see which masters answer, and whether it lists your tables.",
		keep: "Stop no other master. " + keepMasters + noReplacementWithoutMajority,
		link: deadMaster,
	},
	claim.LacksVote: {
		look: runKsck + " to see whether each master has the UUID that the others expect.",
		keep: keepMasters + noReplacementWithoutMajority,
		link: deadMaster,
	},
	// The maintainers' procedures for masters need a majority, so this step links to none of them.
	claim.LacksMasters: {
		look: runKsck + " to see which masters answer.",
		keep: "A master that is down may have the only catalog, and Kudu cannot replace it without a running majority. " +
			keepMasters + noEmptyMaster,
		link: ksck,
	},
	claim.MasterRunsAgain: {
		look: runKsck + " to see whether every master is healthy, and whether it lists your tables.",
		keep: "The logs end with {nodes} running, so delete nothing.",
		link: ksck,
	},
	claim.SecondCatalog: {
		look: "Run `kudu table list MASTERS` to see whether your tables are missing.",
		keep: "A master that is down may have the only real catalog, so replace no master. " + keepMasters + noEmptyMaster,
		link: ksck,
	},
	claim.LacksServers: {
		look: runKsck + " to see which servers and tables the leader knows. If it has your tables, check that the " +
			"tablet servers run, and that their --tserver_master_addrs names every master.",
		keep: "Delete nothing.",
		link: ksck,
	},

	claim.NeedsMasterList: {
		look: runKsck + ", and compare the masters with --master_addresses. Check that no new, empty master runs.",
		keep: keepMasters + noEmptyMaster,
		link: ksck,
	},
	// Kudu's documentation warns against adding two masters only among the manual steps, which it calls unnecessary
	// since Kudu 1.16.
	claim.NeedsMastersAdded: {
		look: compareLists + " Check that no new, empty master runs.",
		keep: keepMasters + " Do not add two masters at once, in any version of Kudu: " +
			"they can form a majority with an empty catalog.",
		link: addMasters,
	},
	// A shorter list is usually a mistake, so this step does not link to the procedure for removing masters.
	claim.NeedsMastersRemoved: {
		look: compareLists + " Check whether --master_addresses lacks one of them by mistake.",
		keep: "A shorter list does not remove a master. " + keepMasters,
		link: ksck,
	},
	claim.NeedsMasterNames: {
		look: runKsck + ", and compare the two lists in the error. " +
			"Check whether they name the same masters, with their data, at new addresses.",
		keep: keepMasters + noEmptyMaster,
		link: renameMasters,
	},
}
