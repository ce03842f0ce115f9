package advice

import (
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/manual"
)

var (
	deadMaster = procedure{needsVoters: true, Procedure: administration(
		"Recovering from a dead Kudu Master in a Multi-Master Deployment", "1.0.1", "a master that cannot return")}
	// These two are named when a changed list of masters keeps them from starting, so the lack of a majority is expected.
	addMasters    = procedure{Procedure: manual.AddMasters}
	renameMasters = procedure{Procedure: administration("Changing the master hostnames", "1.8",
		"the same masters, with their data, at new addresses")}
)

const (
	// A copy of a running master is inconsistent, and stopping one can cost the majority.
	keepStoppedMasters = "Keep a copy of each stopped master's directories, with their sparse files, and delete nothing."
	keepMasters        = keepStoppedMasters + " Do not stop a running master for a copy."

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
		keep: "Stop no other master. " + keepStoppedMasters + noReplacementWithoutMajority,
		link: deadMaster,
	},
	claim.LacksVote: {
		look: runKsck + " to see whether each master has the UUID that the others expect.",
		keep: keepMasters + noReplacementWithoutMajority,
		link: deadMaster,
	},
	// The maintainers' procedures for masters need a majority, so this step names none of them.
	claim.LacksMasters: {
		look:     runKsck + " to see which masters answer.",
		recovers: "If a majority of the masters can return with intact data, they recover by themselves.",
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
	// Up to Kudu 1.14 the manual adds two masters at once, but copies the catalog to both before they start. Later
	// editions add one at a time, but say so only among steps that they call unnecessary since 1.16.
	claim.NeedsMastersAdded: {
		look: compareLists + " Check that no new, empty master runs.",
		keep: keepMasters + " Do not start two new masters before they have a copy of the catalog: " +
			"they can form a majority with an empty one.",
		link: addMasters,
	},
	// A shorter list is usually a mistake, so this step does not name the procedure for removing masters.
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
