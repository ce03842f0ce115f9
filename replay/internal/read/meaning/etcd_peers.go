package meaning

// etcdPeerRows has the messages about a member's connections.
var etcdPeerRows = []Row{
	// These say that a peer did not answer, or not in time.
	{
		Phrases: []string{"prober detected unhealthy status", "health check for peer … could not connect"},
		Says: "This member's latest probe of that peer has not succeeded, and it keeps probing. " +
			"Others may reach the peer.",
		Fields: []string{"remote-peer-id", "error"},
		Source: "etcd 3.5.16, server/etcdserver/api/rafthttp/probing_status.go",
	},
	{
		Phrases: []string{"prober found high clock drift", "the clock difference against peer"},
		Says:    "By one probe, that peer's clock is that far behind this one. A delayed reply gives the same reading.",
		Fields:  []string{"remote-peer-id", "clock-drift", "rtt", "error"},
		Source:  "etcd 3.5.16, server/etcdserver/api/rafthttp/probing_status.go",
	},
	{
		// The streams are named "Message" and "MsgApp v2".
		Phrases: []string{
			"peer … became inactive",
			"failed to dial … on stream M",
			"failed to read … on stream M",
			"failed to write … on stream M",
			"failed to heartbeat … on stream M",
			"failed to write … on pipeline (",
		},
		Says: "A connection to that peer failed, so this member counts it as inactive and redials. " +
			"The peer may be running.",
		Fields: []string{"peer-id", "error"},
		Source: "etcd 3.5.16, server/etcdserver/api/rafthttp/peer_status.go",
	},
	{
		Phrases: []string{"lost TCP streaming connection with remote peer", "lost the TCP streaming connection with peer"},
		Says:    "One stream of Raft messages to or from that peer ended. A clean stop of either member logs this too.",
		Fields:  []string{"remote-peer-id", "error"},
		Source:  "etcd 3.5.16, server/etcdserver/api/rafthttp/stream.go",
	},
	{
		Phrases: []string{
			"established TCP streaming connection with remote peer",
			"established a TCP streaming connection with peer",
		},
		Says:   "One stream of Raft messages to or from that peer is open. The other direction has its own streams.",
		Alone:  Harmless,
		Fields: []string{"remote-peer-id"},
		Source: "etcd 3.5.16, server/etcdserver/api/rafthttp/stream.go",
	},
	{
		Phrases: []string{
			"failed to reach the peer URL",
			"failed to reach the peerURL(",
			`failed to get version … "remote-member-id"`,
			"cannot get the version of member",
		},
		Says:   "A request for that peer's version or downgrade status failed. Raft messages use separate requests.",
		Fields: []string{"remote-member-id", "error"},
		Source: "etcd 3.5.16, server/etcdserver/cluster_util.go",
	},

	// These say that a Raft message was discarded.
	{
		Phrases: []string{
			"dropped internal Raft message since sending buffer is full",
			"dropped internal raft message to … sending buffer is full",
		},
		Says:   "The queue to that peer is full, so a message was dropped. A peer that is down fills it too.",
		Fields: []string{"message-type", "remote-peer-id", "remote-peer-active"},
		Source: "etcd 3.5.16, server/etcdserver/api/rafthttp/peer.go",
	},
	{
		// This line's remote-peer-id holds the receiver's own ID.
		Phrases: []string{
			"dropped internal Raft message since receiving buffer is full",
			"dropped internal raft message from … receiving buffer is full",
		},
		Says:   "A message arrived, but this member's queue for that peer was full. The network was not measured.",
		Fields: []string{"message-type", "from"},
		Source: "etcd 3.5.16, server/etcdserver/api/rafthttp/stream.go",
	},
	{
		Phrases: []string{"failed to process Raft message", "failed to process raft message"},
		Says:    "A peer's message reached this member, which could not pass it on to its Raft state machine.",
		Fields:  []string{"error"},
		Source:  "etcd 3.5.16, server/etcdserver/api/rafthttp/peer.go",
	},

	// These say that two members disagree about who belongs to the cluster.
	{
		Phrases: []string{"request cluster ID mismatch"},
		Says:    "A caller with another cluster ID reached this member, and was refused. Either ID may be the intended one.",
		Fields:  []string{"local-member-cluster-id", "remote-peer-server-name", "remote-peer-cluster-id"},
		Source:  "etcd 3.5.16, server/etcdserver/api/rafthttp/http.go",
	},
	{
		Phrases: []string{"request sent was ignored … cluster ID mismatch"},
		Says:    "The server at that peer's URL has another cluster ID, and refused this member.",
		Fields:  []string{"remote-peer-id", "remote-peer-cluster-id", "local-member-cluster-id"},
		Source:  "etcd 3.5.16, server/etcdserver/api/rafthttp/stream.go",
	},
	{
		Phrases: []string{"failed to find remote peer in cluster", "failed to find member … in cluster"},
		Says:    "A caller with the right cluster ID is not among this member's peers at present, so its stream was refused.",
		Fields:  []string{"remote-peer-id-from"},
		Source:  "etcd 3.5.16, server/etcdserver/api/rafthttp/http.go",
	},
	{
		Phrases: []string{
			"rejected stream from remote peer because it was removed",
			"rejected the stream from peer … since it was removed",
		},
		Says:   "A member that was removed from the cluster still called this one, and was refused.",
		Fields: []string{"remote-peer-id-from"},
		Source: "etcd 3.5.16, server/etcdserver/api/rafthttp/http.go",
	},

	// These are about TLS, on the ports for clients and for peers.
	{
		Phrases: []string{`rejected connection … "error":"EOF"`, `rejected connection from … (error "EOF"`},
		Says:    "A caller hung up before the TLS handshake was complete, as a TCP port check does.",
		Alone:   Harmless,
		Fields:  []string{"remote-addr", "error"},
		Source:  "etcd 3.5.16, server/embed/config_logging.go",
	},
	{
		Phrases: []string{`rejected connection … "remote-addr"`, `rejected connection from … (error "`},
		Unless:  `"EOF"`,
		Says:    "The TLS handshake or the check of the caller's certificate failed. Either side may have refused.",
		Fields:  []string{"remote-addr", "error"},
		Source:  "etcd 3.5.16, server/embed/config_logging.go",
	},

	// These are about snapshots.
	{
		Phrases: []string{"sending database snapshot"},
		Says:    "That peer needs entries that this leader has dropped, so it gets the whole database instead.",
		Fields:  []string{"remote-peer-id", "snapshot-index", "size"},
		Source:  "etcd 3.7.4, server/etcdserver/api/rafthttp/snapshot_sender.go",
		Lesson:  "raft-snapshot",
		Stop:    "snapshot",
	},
	{
		Phrases: []string{"failed to send database snapshot"},
		Says:    "One transfer of the database to that peer failed. The leader tries again when the peer answers it.",
		Fields:  []string{"remote-peer-id", "size", "error"},
		Source:  "etcd 3.7.4, server/etcdserver/api/rafthttp/snapshot_sender.go",
		Lesson:  "raft-snapshot",
		Stop:    "snapshot",
	},

	// These are about gRPC, which clients use. Raft messages do not.
	{
		Phrases: []string{"failed to write status … transport is closing"},
		Says: "The caller's connection was closing, so this member could not send a call's result. " +
			"The call may have taken effect.",
		Source: "etcd 3.4.3, vendor/google.golang.org/grpc/server.go",
	},
	{
		Phrases: []string{"desc = transport is closing", `desc = "transport is closing"`},
		Unless:  "failed to write status",
		Says:    "A gRPC connection was closing, so it could not be used. The line does not say which side closed it.",
		Fields:  []string{"error"},
		Source:  "etcd 3.4.3, vendor/google.golang.org/grpc/internal/transport/transport.go",
	},
	{
		Phrases: []string{"addrConn.createTransport failed to connect"},
		Says: "One attempt of a gRPC client in this process to connect to that address failed. " +
			"It retries, unless it is being closed.",
		Source: "etcd 3.4.3, vendor/google.golang.org/grpc/clientconn.go",
	},
	{
		Phrases: []string{
			"failed to receive lease keepalive request from gRPC stream",
			"failed to send lease keepalive response to gRPC stream",
		},
		Says:   "One client's stream for renewing leases ended with this error. That by itself revokes no lease.",
		Fields: []string{"error"},
		Source: "etcd 3.5.16, server/etcdserver/api/v3rpc/lease.go",
	},
	{
		Phrases: []string{
			"failed to receive watch request from gRPC stream",
			"failed to send watch response to gRPC stream",
			"failed to send watch control response to gRPC stream",
		},
		Says:   "One client's stream of watches failed with this error.",
		Fields: []string{"error"},
		Source: "etcd 3.5.16, server/etcdserver/api/v3rpc/watch.go",
	},
}
