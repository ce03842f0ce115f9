package advice

import (
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/manual"
)

// Both procedures empty a server's directories and start it again. The manual says that a master is rebuilt the same
// way, but masters that start empty can form a majority without any tables. So they are named only to tablet servers.
var (
	failedDisk = procedure{needsVoters: true, needsTablets: true, Procedure: administration(
		"Recovering from Disk Failure", "1.4",
		"a tablet server whose tablets all have a healthy majority on other servers")}
	rebuildLayout = procedure{needsVoters: true, needsTablets: true, Procedure: administration(
		"Rebuilding a Kudu Filesystem Layout", "1.7",
		"a tablet server whose files are lost for good, while every tablet has a healthy majority on other servers")}
)

// lostFiles is the advice for a Kudu server whose files are missing or damaged. Kudu copies a tablet server's replicas
// anew, but nothing copies a master's catalog by itself, so the advice depends on the role.
type lostFiles struct {
	ofTabletServer step
	// look fits a server of any role.
	look string
}

func (l lostFiles) step(role claim.Role) step {
	switch role {
	case claim.RoleTabletServer:
		return l.ofTabletServer
	case claim.RoleMaster:
		return step{
			look: l.look + " " + runKsck + " to see whether any master leads, and whether it lists your tables.",
			keep: "The files of {nodes} may hold the only catalog. " + keepMasters + noEmptyMaster + noReplacementWithoutMajority,
			link: deadMaster,
		}
	}
	return step{
		look: l.look + " " + runKsck + " to see whether {nodes} is among the masters.",
		keep: "Its directories may hold the only copy of some data, so delete nothing, and drop none of them from its " +
			"flags. Keep a copy of them all." + copyOnlyStopped + noEmptyMaster,
		link: manual.Kudu,
	}
}

const (
	lookForDirectories = "Run `ls -la DIRECTORY` on each of the server's directories, to see which is missing, empty or not mounted."
	lookForDiskErrors  = "Run `dmesg -T` on that host to see whether its disk reports errors."
)

var lostFileSteps = map[claim.Kind]lostFiles{
	claim.NeedsMetadata: {
		look: lookForDirectories,
		ofTabletServer: step{
			look: lookForDirectories,
			keep: "They may hold the only copy of some data, so delete nothing, and drop none of them from the server's " +
				"flags. Keep a copy of them all." + copyOnlyStopped,
			link: rebuildLayout,
		},
	},
	claim.DirectoryFailed: {
		look: lookForDiskErrors,
		ofTabletServer: step{
			look: runKsck + " to see which tablets need {nodes}. Check the disk and its mount.",
			keep: "The disk may hold the only copy of some data, so delete nothing, and leave --fs_data_dirs as it is. " +
				"Keep a copy of what can still be read, because the procedure for a failed disk empties it." + copyOnlyStopped,
			link: failedDisk,
		},
	},
	claim.CorruptSegment: {
		look: lookForDiskErrors,
		ofTabletServer: step{
			look: runKsck + " to see whether the tablet has a healthy majority on other tablet servers. " +
				"If so, Kudu copies the failed replica anew by itself.",
			keep: "Delete nothing, and without such a majority keep a copy of every replica's files." + copyOnlyStopped,
			link: ksck,
		},
	},
}
