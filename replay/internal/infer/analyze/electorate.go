package analyze

import (
	"cmp"
	"strings"

	"tabletop/engine/check"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

var (
	promises = evidence.OfKind(text.Electorate)
	prepares = evidence.Where(func(f *timeline.Fact) bool { return timeline.PreparedBallot(f) != "" })
)

// electorates reports the Paxos coordinators that learned of a new replica from a promise. Cassandra 4.1 to 5.0 list
// the electorate in nearly every promise, so the list alone means nothing. It matters if a listed node was not asked to
// prepare that ballot, and the coordinator's next line about that node is:
//
//	Node <peer> is now part of the cluster
//
// The coordinator then prepares again at once, with a new ballot.
func (j *pass) electorates(n roster.NodeIndex) {
	if len(j.Stated(n, promises)) == 0 {
		return
	}
	// This set records which peers were asked to prepare each ballot. The key is {ballot, peer}, and the extra key
	// {ballot, ""} records that at least one peer was asked.
	asked := map[[2]string]bool{}
	// This map holds the peers that a promise listed although the coordinator had not asked them to prepare. The value
	// is the first such promise. An entry is removed at the next line about its peer.
	unasked := map[string]*timeline.Fact{}
	for _, f := range j.Own(n) {
		peer := f.Statement.Peer
		if promise := unasked[peer]; promise != nil && timeline.IsNewPeer(f) {
			j.mismatch(promise, f)
		}
		delete(unasked, peer)
		if ballot := timeline.PreparedBallot(f); ballot != "" {
			asked[[2]string{ballot, peer}], asked[[2]string{ballot}] = true, true
		}
		for _, id := range f.Statement.Yes {
			if f.Kind == text.Electorate && asked[[2]string{f.Statement.Text}] && !asked[[2]string{f.Statement.Text, id}] {
				unasked[id] = cmp.Or(unasked[id], f)
			}
		}
	}
}

func (j *pass) mismatch(promise, learnt *timeline.Fact) {
	n, ballot := promise.Node, promise.Statement.Text
	says := claim.New(claim.ElectorateDiffers).Of(n).During(promise.At, learnt.At).By(promise.Ref, learnt.Ref)
	teller := claim.Nodes{}
	others := j.Stated(n, promises).Within(promise.At, learnt.At)
	for _, f := range others[:min(len(others), threshold.MaxRefs)] {
		if f.Statement.Text == ballot {
			says = says.By(f.Ref)
		}
	}
	if promise.Peer != roster.None {
		teller, says.Nodes = claim.Nodes{promise.Peer}, append(says.Nodes, promise.Peer)
	}
	var who claim.Value = claim.Quote(learnt.Statement.Peer)
	if learnt.Peer != roster.None {
		who, says.Nodes = claim.Nodes{learnt.Peer}, append(says.Nodes, learnt.Peer)
	}
	later := j.Stated(n, prepares).From(promise.At)
	hasNewBallot := func(f *timeline.Fact) bool { return !strings.HasPrefix(timeline.PreparedBallot(f), ballot) }
	again := later[:min(len(later), threshold.MaxRefs)].Find(hasNewBallot)
	says = says.With("voter", who).With("teller", teller)
	if again != nil {
		says = says.With("preparedAgain", claim.Flag(true)).By(again.Ref)
	}
	j.add(check.ElectorateMismatch, says)
}
