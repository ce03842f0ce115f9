package replay_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	// running is a member that goes on while n2 is removed, and added again at the same address.
	running = `{"level":"info","ts":"2026-12-21T00:07:59.659021Z","msg":"starting an etcd server","etcd-version":"3.6.17","name":"n1","initial-advertise-peer-urls":["http://127.0.0.1:22011"]}
{"level":"info","ts":"2026-12-21T00:07:59.680407Z","logger":"raft","msg":"646ef2d6ef2d5ea6 became follower at term 1"}
{"level":"info","ts":"2026-12-21T00:08:00.107759Z","msg":"added member","local-member-id":"646ef2d6ef2d5ea6","added-peer-id":"163e26e802e32b7a","added-peer-peer-urls":["http://127.0.0.1:22021"]}
{"level":"info","ts":"2026-12-21T00:08:22.053058Z","msg":"removed member","local-member-id":"646ef2d6ef2d5ea6","removed-remote-peer-id":"163e26e802e32b7a","removed-remote-peer-urls":["http://127.0.0.1:22021"]}
{"level":"info","ts":"2026-12-21T00:08:25.567997Z","msg":"added member","local-member-id":"646ef2d6ef2d5ea6","added-peer-id":"8ddba910f43ab1f","added-peer-peer-urls":["http://127.0.0.1:22021"]}
{"level":"info","ts":"2026-12-21T00:08:43.781864Z","logger":"raft","msg":"646ef2d6ef2d5ea6 became follower at term 2"}
`
	// refused is a member that ends at its first start.
	refused = `{"level":"info","ts":"2026-12-21T00:08:04.503788Z","msg":"Running: "}
{"level":"info","ts":"2026-12-21T00:08:04.504571Z","msg":"starting an etcd server","etcd-version":"3.6.17","name":"n4","initial-advertise-peer-urls":["http://127.0.0.1:22041"]}
{"level":"info","ts":"2026-12-21T00:08:04.548244Z","msg":"closed etcd server","name":"n4"}
{"level":"fatal","ts":"2026-12-21T00:08:04.557121Z","msg":"discovery failed","error":"error validating peerURLs {ClusterID:c9fbbc461c0dd469 Members:[&{ID:163e26e802e32b7a RaftAttributes:{PeerURLs:[http://127.0.0.1:22021] IsLearner:false}} &{ID:646ef2d6ef2d5ea6 RaftAttributes:{PeerURLs:[http://127.0.0.1:22011] IsLearner:false}}] RemovedMemberIDs:[]}: member count is unequal"}
`
	// again is n2, which was a member and is not let in again.
	again = `{"level":"info","ts":"2026-12-21T00:07:59.742100Z","msg":"starting an etcd server","etcd-version":"3.6.17","name":"n2","initial-advertise-peer-urls":["http://127.0.0.1:22021"]}
{"level":"info","ts":"2026-12-21T00:08:00.499619Z","logger":"raft","msg":"163e26e802e32b7a became follower at term 1"}
{"level":"info","ts":"2026-12-21T00:08:25.797456Z","msg":"starting an etcd server","etcd-version":"3.6.17","name":"n2","initial-advertise-peer-urls":["http://127.0.0.1:22021"]}
{"level":"fatal","ts":"2026-12-21T00:08:25.807758Z","msg":"discovery failed","error":"member count is unequal"}
`
)

// A member that ends before it has an identity is a node all the same: its lines tell its name and address, its last one the cluster.
func TestMemberThatIsNotLetIn(t *testing.T) {
	r := read(t, []captured{{"n1.log", []byte(running)}, {"n4.log", []byte(refused)}}, options()).Report
	require.Empty(t, r.Limits)
	dies := texts(r, "fatal-error")
	require.Len(t, dies, 1)
	require.Contains(t, dies[0], "n4 failed to start: fatal: discovery failed")
	for _, n := range r.Nodes {
		require.Zero(t, n.Cluster, n.Name)
		require.Equal(t, n.Name == "n4", n.ID == "127.0.0.1:22041")
	}
}

// Who is removed and added again at the same address is one node, also where it never gets so far as to say who it is now.
func TestMemberThatIsNotLetInAgain(t *testing.T) {
	r := read(t, []captured{{"n1.log", []byte(running)}, {"n2.log", []byte(again)}}, options()).Report
	require.Len(t, r.Nodes, 2)
	require.True(t, hasNode(r, "8ddba910f43ab1f", "163e26e802e32b7a"))
	alone := read(t, []captured{{"n2.log", []byte(again)}, {"n2-old.log", []byte(refused)}}, options()).Report
	require.Len(t, texts(alone, "fatal-error"), 2)
}
