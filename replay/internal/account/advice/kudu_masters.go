package advice

import "tabletop/replay/internal/infer/claim"

var (
	// This procedure deletes the master's directories early on. If the other masters had no leader, the operator would
	// find out only at a later step, when the data is already gone.
	deadMaster = page{
		address: kuduAdministration + "#_recovering_from_a_dead_kudu_master_in_a_multi_master_deployment",
		safeIf:  []claim.Conditions{claim.MajorityRuns},
	}
	// Any advice that links here must warn the operator to add one master at a time. Kudu's documentation gives that
	// warning only among the manual steps, which it calls unnecessary since Kudu 1.16.
	addMasters = page{
		address: kuduAdministration + "#migrate_to_multi_master",
		safeIf:  []claim.Conditions{claim.MajorityRuns, claim.OnlyMasterIntact},
	}
	removeMasters = page{
		address: kuduAdministration + "#_removing_kudu_masters_from_a_multi_master_deployment",
		safeIf:  []claim.Conditions{claim.MajorityRuns},
	}
	// Renaming the masters is always safe, because they are all stopped meanwhile and keep their UUIDs and data.
	renameMasters = page{address: kuduAdministration + "#_changing_the_master_hostnames"}
)

// rebuildCatalog is the advice of last resort when Kudu's catalog is lost. It must not be offered while another master
// still has the catalog. The first matching remedy wins, so a plan must list a remedy for claim.CatalogElsewhere before
// any remedy with this text.
const rebuildCatalog = " Only if no master and no backup has the catalog, " +
	"rebuild it in a new directory (since Kudu 1.16): " +
	"`kudu master unsafe_rebuild --fs_wal_dir=NEW_DIRECTORY TSERVER...`, naming every tablet server. " +
	"That loses the cryptographic keys and the tables' IDs, owners, comments, configurations and replication factors. " +
	"It can also lose tables that were being changed, and does not notice missing tablets. " +
	"Restart all tablet servers and clients before you start the rebuilt master."

const (
	keepMasters = " Keep a copy of every master's directories, and bring back those that have their data. " +
		"Start none with empty directories."

	// Starting is the first change after a wrong list of masters, so the copy comes before it.
	startWithOnDiskList = "Keep a copy of every master's directories, and check that no new, empty master runs. " +
		"Start {nodes} with that list as --master_addresses. "

	withoutMajority = "Kudu cannot replace {nodes} without a majority, so delete nothing." +
		keepMasters

	withTwoCatalogs = "Delete nothing and replace no master: one that is down may have the only real catalog. " +
		"If tables are missing, stop the masters and keep a copy of every master's directories. Then start " +
		"only those that had the tables, with their earlier directories and --master_addresses."
)

// forAbsentMaster are the remedies for a master that is down or has no vote.
var forAbsentMaster = []remedy{{
	when: claim.RunsAgain,
	text: "The logs end with {nodes} running, so delete nothing.",
	page: ksck,
}, {
	text: "Keep a copy of every master's directories, and go on only if a majority still runs and ksck lists your " +
		"tables. Bring back {nodes} if the data is intact. If not, follow the " +
		"procedure for a dead master, for one at a time.",
	page: deadMaster,
}, {
	when: claim.CatalogElsewhere | claim.MajorityLost,
	text: withoutMajority,
	page: ksck,
}, {
	when: claim.CatalogElsewhere,
	text: "These logs do not show that a majority runs with the same catalog as {nodes}, so delete nothing." + keepMasters,
	page: ksck,
}, {
	when: claim.SingleVoter,
	text: "The only master has the only catalog, so delete nothing. Keep a copy of its directories, " +
		"and bring it back with them or with a backup." + rebuildCatalog,
	page: ksck,
}, {
	when: claim.MajorityLost,
	text: withoutMajority + rebuildCatalog,
	page: ksck,
}, {
	text: "These logs do not show that a majority runs with the same catalog, so delete nothing: " +
		"they show no copy other than on {nodes}." + keepMasters + rebuildCatalog,
	page: ksck,
}}

// masterPlans holds the advice for problems with Kudu's masters.
var masterPlans = map[claim.Kind]*plan{
	claim.NeedsMasterRecovery: {
		look:     "Run `kudu cluster ksck MASTERS` to see whether any master leads.",
		remedies: forAbsentMaster,
	},
	claim.LacksMasters: {
		look:     "Run `kudu cluster ksck MASTERS` to see which masters answer.",
		remedies: forAbsentMaster,
	},
	claim.LacksVote: {
		look:     "Run `kudu cluster ksck MASTERS` to see the masters' UUIDs.",
		remedies: forAbsentMaster,
	},
	claim.SecondCatalog: {
		look: "Run `kudu table list MASTERS` to see whether your tables are missing.",
		remedies: []remedy{
			{when: claim.CatalogElsewhere, text: withTwoCatalogs, page: ksck},
			{text: withTwoCatalogs + rebuildCatalog, page: ksck},
		},
	},
	claim.LacksServers: {
		look: "Run `kudu cluster ksck MASTERS` to see which servers and tables the leader knows.",
		remedies: always(ksck,
			"If it has your tables, check that the tablet servers run, and that their "+
				"--tserver_master_addrs names every master. Delete nothing."),
	},

	claim.NeedsMasterList: {
		look: "Run `kudu cluster ksck MASTERS`, and compare the masters with --master_addresses.",
		remedies: always(ksck,
			"Keep a copy of every master's directories, and check that no new, empty master runs. "+
				"Start {nodes} with the list that it last ran with, and delete nothing."),
	},
	claim.NeedsMastersAdded: {
		look: "Run `kudu cluster ksck MASTERS` with the on-disk list in the error.",
		remedies: []remedy{{
			when: claim.RunsAgain,
			text: "The logs end with {nodes} running, so delete nothing. Add or remove masters only one at " +
				"a time, while ksck is healthy.",
			page: ksck,
		}, {
			text: startWithOnDiskList + "Once ksck is healthy, add the new masters one at a time, in every version of " +
				"Kudu. Two that start together can form a majority with an empty catalog.",
			page: addMasters,
		}, {
			text: startWithOnDiskList + "Delete nothing, and start no new " +
				"master yet. Masters are added one at a time while a majority runs, and these logs do not show that " +
				"one does.",
			page: ksck,
		}},
	},
	claim.NeedsMastersRemoved: {
		look: "Run `kudu cluster ksck MASTERS` with the on-disk list in the error.",
		remedies: []remedy{{
			when: claim.RunsAgain,
			text: "The logs end with {nodes} running, so delete nothing. Add or remove masters only one at " +
				"a time, while ksck is healthy.",
			page: ksck,
		}, {
			text: startWithOnDiskList + "Only if you want fewer masters and ksck is healthy, " +
				"follow the procedure for removing masters, one at a time.",
			page: removeMasters,
		}, {
			text: startWithOnDiskList + "Removing a master needs a " +
				"running majority, which these logs do not show, so delete nothing.",
			page: ksck,
		}},
	},
	claim.NeedsMasterNames: {
		look: "Run `kudu cluster ksck MASTERS`, and compare the two lists in the error.",
		remedies: always(renameMasters,
			"Delete nothing, and keep a copy of every master's directories. Only if the same masters, with their "+
				"data, have new addresses, follow the section on changing their host names. Otherwise "+
				"set --master_addresses back to the on-disk list."),
	},
}
