package advice

import (
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/manual"
)

var stepsBySystem = []map[claim.Kind]step{kuduSteps, masterSteps, etcdSteps, cassandraSteps, vaultSteps, leaderlessSteps}

// withoutMajority lists the problems whose whole step is about replacing one lost voter. That needs a majority, so the
// step for a lost majority takes its place.
var withoutMajority = map[claim.Kind]claim.Kind{
	claim.NeedsRaftLog:        claim.LacksVoters,
	claim.NeedsMasterRecovery: claim.LacksMasters,
	claim.LacksVote:           claim.LacksMasters,
}

// stepFor chooses the step for a problem, given the role of its nodes and the state of their group.
func stepFor(situation claim.Situation) (_ step, found bool) {
	problem := claim.Kind(situation.Advice)
	if instead, ok := withoutMajority[problem]; ok && situation.MayLackMajority {
		problem = instead
	}
	if s, ok := loneSteps[problem]; ok && situation.Alone {
		return s, true
	}
	if byRole, ok := lostFileSteps[problem]; ok {
		return byRole.step(situation.Role), true
	}
	for _, steps := range stepsBySystem {
		if s, ok := steps[problem]; ok {
			return s, true
		}
	}
	return step{}, false
}

// procedure is a procedure of a manual, with those of its preconditions that logs can show to be broken.
type procedure struct {
	manual.Procedure
	// needsVoters is true if the procedure needs a running majority of etcd's members or Kudu's masters.
	needsVoters bool
	// needsTablets is true if it deletes replicas, and counts on their tablets to have a majority elsewhere.
	needsTablets bool
}

// sentence names the procedure with its precondition. If the logs end in a state in which the procedure is unsafe, it
// says so and leaves out the title, because an operator in a hurry looks up a title whatever follows it.
func (p procedure) sentence(situation claim.Situation) string {
	mention := p.Mention(situation.Version)
	switch {
	case mention == "":
		return ""
	case p.needsVoters && situation.MayLackMajority:
		voters := "members"
		if p.Manual == manual.Kudu {
			voters = "masters"
		}
		return "The manual's procedure for this problem needs a running majority of the " + voters + ", which these logs do not show."
	case p.needsTablets && situation.TabletsLackMajority:
		return "The manual's procedure for this problem would lose data, because the logs end with tablets that lack a majority."
	}
	return "The manual's " + mention + "."
}
