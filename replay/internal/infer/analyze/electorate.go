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

// electorates finds coordinators that learn from a promise that the electorate has changed. Cassandra 4.1 to 5.0 attach
// the gossip of the electorate to nearly every promise, so that alone means nothing. It does if one of these nodes was not
// asked to prepare that ballot, and the coordinator's next word about it is that it is now part of the cluster: it then
// prepares again, with a new ballot and without waiting.
func (j *pass) electorates(n roster.NodeIndex) {
	if len(j.Stated(n, promises)) == 0 {
		return
	}
	asked := map[[2]string]bool{}          // by ballot and peer; without a peer, whether anybody was
	unasked := map[string]*timeline.Fact{} // by peer: the first promise that named it since the last line about it
	for _, f := range j.Own(n) {
		peer := f.Statement.Peer
		if promise := unasked[peer]; promise != nil && timeline.IsNewPeer(f) {
			j.mismatch(promise, f)
		}
		if delete(unasked, peer); timeline.PreparedBallot(f) != "" {
			asked[[2]string{timeline.PreparedBallot(f), peer}], asked[[2]string{timeline.PreparedBallot(f)}] = true, true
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
	says, teller := claim.New(claim.ElectorateDiffers).Of(n).During(promise.At, learnt.At).By(promise.Ref, learnt.Ref), claim.Nodes{}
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
	again := later[:min(len(later), threshold.MaxRefs)].Find(func(f *timeline.Fact) bool { return !strings.HasPrefix(timeline.PreparedBallot(f), ballot) })
	says = says.With("voter", who).With("teller", teller)
	if again != nil {
		says = says.With("preparedAgain", claim.Flag(true)).By(again.Ref)
	}
	j.add(check.ElectorateMismatch, says)
}
