package cause

import (
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/kudu"
)

var adviceForKuduStart = map[kudu.StartProblem]claim.Kind{
	kudu.NoPermission:        claim.NeedsPermission,
	kudu.NoSpace:             claim.NeedsSpace,
	kudu.DirectoriesFull:     claim.NeedsRoomForData,
	kudu.NoHolePunching:      claim.NeedsHolePunching,
	kudu.NoTimeServers:       claim.NeedsTimeServers,
	kudu.ClockUnsynchronized: claim.NeedsClock,
	kudu.MasterNeedsRecovery: claim.NeedsMasterRecovery,
	kudu.PortInUse:           claim.NeedsPort,
	kudu.MasterListDiffers:   claim.NeedsMasterList,
	kudu.MetadataMissing:     claim.NeedsMetadata,
}

// KuduStart chooses the advice for the error with which a Kudu server exited. An unknown error gets no advice.
func KuduStart(fatal kudu.FatalError) claim.Advice {
	if fatal.MastersOnDisk > 0 {
		return changeOfMasters(fatal.MastersOnDisk, fatal.MastersProvided)
	}
	return claim.Advice(adviceForKuduStart[fatal.Problem])
}

// changeOfMasters infers from the lengths of two master lists what the operator meant to do. Kudu's message does not
// help, since it says "differ by more than one address" both for two new masters and for one renamed master.
func changeOfMasters(onDisk, provided int) claim.Advice {
	switch {
	case provided > onDisk:
		return claim.Advice(claim.NeedsMastersAdded)
	case provided < onDisk:
		return claim.Advice(claim.NeedsMastersRemoved)
	}
	return claim.Advice(claim.NeedsMasterNames)
}
