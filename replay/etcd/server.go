package etcd

import (
	"bytes"
	"iter"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/jsonscan"
	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/text"
)

const (
	local     = " | local-member-id=<node>"
	removed   = "the member has been permanently removed from the cluster"
	notJoined = "could not announce itself to its cluster"
	outOfDate = "ignored out-of-date read index response"

	defragments, defragEnded = "begins to defragment its database", "has defragmented its database"
)

// zapMessages are etcd's own since 3.4, of which zap gives the message and its fields apart.
var zapMessages = syntax.Table(
	// The only line that every version prints once, also when etcd is embedded; those of its flags and listeners come a few lines earlier.
	row("3.4+", says{Kind: text.Start, Text: "etcd $1"}, "starting an etcd server | etcd-version=* | election-timeout=<length> | heartbeat-interval=<interval>").Then((*parser).starts),
	row("3.4+", says{Kind: text.Boot}, "Running:< |>", "Running http and grpc server on single port. This is not recommended for production.",
		"recognized and used environment variable", "configuring <socket options|peer listeners>",
		"loaded server configuration, other configuration command line flags and environment variables will be ignored if provided"),
	row("3.4+", says{Text: "$0 of cluster $2"}, "<starting|restarting> local member"+local+" | cluster-id=*"),
	row("3.4+", says{Text: text.Forced}, "forcing restart member"+local),
	row("3.4+", says{Kind: text.Stop, Text: "signal: $1"}, "received signal; shutting down | signal=*"),
	row("3.4+", says{Kind: text.Stop, Text: "$0"}, "skipped leadership transfer*"+local),
	row("3.4+", says{Kind: text.Stop, Text: "closed"}, "closed etcd server | advertise-peer-urls=*").Then((*parser).closed),
	row("3.4+", says{Kind: text.Stop, Reason: text.ReasonExpelled, Text: "removed from the cluster"}, "server error | error=*").Then((*parser).ifExpelled),

	row("3.4+", says{Reason: text.ReasonTicksForwarded, Text: "has reached its peers"},
		"initialized peer connections; fast-forwarding election ticks"+local),
	row("3.4+", says{}, "published local member to cluster through raft"+local+" | local-member-attributes=*").Then((*parser).published),
	row("3.4+", says{Reason: text.ReasonNotJoined, Text: notJoined},
		"failed to publish local member to cluster through raft"+local+" | local-member-attributes=* | publish-timeout=<length>").Then((*parser).published),
	row("3.4+", says{}, "now serving peer/client/metrics"+local+" | initial-advertise-peer-urls=*").Then((*parser).listens),
	row("3.4+", says{},
		"recovered/added member from store"+local+" | recovered-remote-peer-id=<peer> | recovered-remote-peer-urls=*",
		"added remote peer"+local+" | remote-peer-id=<peer> | remote-peer-urls=*").Then((*parser).member),
	row("3.4+", says{Kind: text.Admits}, "added member"+local+" | added-peer-id=<peer> | added-peer-peer-urls=*", "promote member"+local).Then((*parser).member),
	row("3.4+", says{Text: text.Removed}, "removed member"+local+" | removed-remote-peer-id=<peer>",
		"skipped removing already removed member"+local+" | removed-remote-peer-id=<peer>"),

	row("3.4+", says{Text: "$0"}, "leadership transfer starting"+local+" | transferee-member-id=<peer>"),
	row("3.4+", says{Reason: text.ReasonTransferEnded, Text: "$0"}, "leadership transfer <finished|failed>"+local+" | new-leader-member-id=<peer>"),
	row("3.4+", says{Reason: text.ReasonDefragmented, Text: "defragmented its database"},
		"finished defragmenting directory | current-db-size-bytes-diff=*").Then((*parser).defragmented),
	row("3.4+", says{Kind: text.Full}, "message exceeded backend quota; raising alarm | quota-size=<text>"),
	row("3.4+", says{Reason: text.ReasonDefragments, Text: defragments}, "starting defragment", "defragmenting"),
	row("3.4+", says{Reason: text.ReasonDefragEnded, Text: defragEnded}, "finished defragment", "defragmented"),
	row("3.4+", says{Reason: text.ReasonDefragFailed, Text: "$1"}, "failed to defragment | error=*"),
	row("3.4+", says{Reason: text.ReasonSendsSnapshot, Text: "$0"}, "sending database snapshot | remote-peer-id=<peer>"),
	row("3.4+", says{Reason: text.ReasonSentSnapshot, Text: "$0"}, "sent database snapshot | remote-peer-id=<peer>"),
	row("3.4+", says{Reason: text.ReasonCorrupt, Text: "$0"}, "found hash mismatch"),
	row("3.4+", says{Reason: text.ReasonCorrupt, Text: "$0"},
		"same compact revision then hashes must match | follower-peer-id=<peer>").Then((*parser).followerHash),
	row("3.4+", says{Reason: text.ReasonCorrupt, Text: "$0"},
		"<compact |>revision from follower must be less than or equal to leader's | follower-peer-id=<peer>"),
	row("3.5", says{Reason: text.ReasonCorrupt, Text: "$0"},
		"failed compaction hash check | follower-peer-id=<peer>").Then((*parser).followerHash),
	row("3.6+", says{Reason: text.ReasonCorrupt, Text: "$0"},
		"Detected compaction hash mismatch*").Then((*parser).compactionMismatch),
	row("3.4–3.5", says{Reason: text.ReasonCorrupt, Text: "alarm raised: $1"}, "alarm raised | alarm=* | from=<peer>").Then((*parser).alarm),
	row("3.4+", says{Reason: text.ReasonChangeRefused, Text: "$0"}, "rejecting <member|promote learner>*"),

	row("3.4+", says{Kind: text.SlowDisk}, "slow fdatasync | took=<length>"),
	row("3.4+", says{Kind: text.Late, Reason: text.ReasonHeartbeat, Text: "heartbeat"},
		"leader failed to send out heartbeat on time* | to=<peer> | exceeded-duration=<length> | expected-duration=<interval>"),
	row("3.4+", says{Kind: text.Slow}, "apply request took too long").Then((*parser).slowRequest),
	row("3.4+", says{Kind: text.Slow, Text: text.ReadIndex}, "waiting for ReadIndex response took too long, retrying | retry-timeout=<length>",
		"timed out waiting for read index response (local node might have slow network) | timeout=<length>"),
	row("3.4+", says{Text: outOfDate}, outOfDate+"*"),

	row("3.4+", says{Kind: text.PeerUp, Text: "$0"}, "peer became active"+local+" | peer-id=<peer> | remote-peer-id=<peer>"),
	row("3.4+", says{Kind: text.PeerUp, Text: "$0"}, "established TCP streaming connection with remote peer"+local+" | remote-peer-id=<peer>").Then((*parser).stream),
	row("3.4+", says{Kind: text.Unreachable}, "peer <became inactive (message send to peer failed)|deactivated again> | peer-id=<peer>"+local,
		"lost TCP streaming connection with remote peer | remote-peer-id=<peer>"+local,
		"failed to reach the peer URL | remote-member-id=<peer>"+local).Then((*parser).unreachable),
	row("3.4+", says{Kind: text.Unreachable, Probe: true},
		"prober detected unhealthy status | remote-peer-id=<peer>"+local).Then((*parser).unreachable),
	row("3.4+", says{Reason: text.ReasonClockDifference, Text: "clock drift of the peer: $2"}, "prober found high clock drift | remote-peer-id=<peer> | clock-drift=<drift>"),
)

// capnslogMessages are etcd's own up to 3.4. No two of its parts write the same, and a journal does not name them.
var capnslogMessages = syntax.Table(
	row("3.1–3.4", says{Kind: text.Start, Text: "etcd $1"}, "etcd Version: *"),
	row("3.1–3.4", says{Kind: text.Boot}, "recognized <and used environment|environment> variable *"),
	row("3.1–3.4", says{Reason: text.ReasonConfigured}, "starting server... [version: <text>,*", "heartbeat = <interval>", "election = <length>"),
	row("3.1–3.4", says{Text: "$0"}, "<starting|restarting> member <node>*"),
	row("3.1–3.4", says{Text: text.Forced}, "forcing restart of member <node> in cluster *"),
	row("3.1–3.4", says{Kind: text.Stop, Text: "signal: $1"}, "received * signal, shutting down*"),
	row("3.1–3.4", says{Kind: text.Stop, Text: "$0"}, "skipped leadership transfer*"),
	row("3.1–3.4", says{Kind: text.Stop, Reason: text.ReasonExpelled, Text: "removed from the cluster"}, removed+"*"),

	row("3.1–3.4", says{Kind: text.Named}, "name = <text>"),
	row("3.1–3.4", says{Kind: text.Named, Reason: text.ReasonPublished}, "published {Name:<text> ClientURLs:[*"),
	row("3.1–3.4", says{Reason: text.ReasonNotJoined, Length: -1, Text: notJoined}, "publish error: *"),
	row("3.1–3.4", says{}, "initial advertise peer URLs = *").Then(func(p *parser, _ says) { p.addresses("", false, p.Values[1]) }),
	// It may be the member that writes, which does not show.
	row("3.1–3.4", says{Kind: text.Admits, Reason: text.ReasonRoleUnstated}, "added member <peer> [*]*").Then(func(p *parser, st says) {
		p.addresses(st.Peer, true, p.Values[2])
		if !bytes.HasSuffix(p.Values[0], []byte("from store")) {
			p.State(st)
		}
	}),
	row("3.1–3.4", says{Text: text.Removed}, "removed member <peer> from cluster *"),
	row("3.3–3.4", says{Reason: text.ReasonPeersReached, Text: "has reached its peers"},
		"<node> initialized peer connection; *"),
	row("3.1–3.4", says{Text: "leadership transfer"}, "<node> starts leadership transfer from *"),
	row("3.1–3.4", says{Reason: text.ReasonTransferEnded, Text: "leadership transfer"}, "<node> finished leadership transfer from * to <peer> *"),
	row("3.1–3.4", says{Reason: text.ReasonDefragments, Text: defragments}, "starting to defragment the storage backend..."),
	row("3.1–3.4", says{Reason: text.ReasonDefragEnded, Text: defragEnded}, "finished defragmenting the storage backend"),
	row("3.1–3.4", says{Reason: text.ReasonDefragFailed, Text: "$1"}, "failed to defragment the storage backend (*)"),
	row("3.1–3.4", says{Reason: text.ReasonSendsSnapshot, Text: "sending database snapshot"}, "start to send database snapshot [index: <n>, to <peer>*"),
	row("3.1–3.4", says{Reason: text.ReasonSentSnapshot, Text: "sent database snapshot"}, "database snapshot [index: <n>, to: <peer>] sent out successfully"),
	row("3.3–3.4", says{Reason: text.ReasonCorrupt, Text: "$0"}, "hash <n> at revision <n> from member <peer>, expected hash *", "alarm CORRUPT raised by peer *"),
	row("3.3–3.4", says{Reason: text.ReasonCorrupt, Text: "$0"}, "<compact |>revision <n> from member <peer>, expected at most *"),
	row("3.1–3.4", says{Reason: text.ReasonChangeRefused, Text: "$0"},
		"<not enough started members|not healthy for reconfigure|reconfigure breaks active quorum>, rejecting *"),
	row("3.1–3.4", says{Kind: text.Full}, "applying raft message exceeded backend quota*", "alarm NOSPACE raised by peer <peer>"),

	row("3.1–3.4", says{Kind: text.SlowDisk}, "sync duration of <length>,*"),
	row("3.1–3.4", says{Kind: text.Late, Reason: text.ReasonHeartbeat, Text: "heartbeat"},
		"failed to send out heartbeat on time (exceeded the <interval> timeout for <length>, to <peer>*",
		"failed to send out heartbeat on time (exceeded the <interval> timeout for <length>)*").Then(func(p *parser, st says) { st.Index *= 2; p.State(st) }),
	row("2.2–3.3", says{Kind: text.Slow, Reason: text.ReasonTimedOut, Length: -1, Text: "$0"},
		"<etcdserver: |>request timed out*", "got unexpected response error (etcdserver: request timed out*"),
	row("3.1–3.4", says{Kind: text.Slow, Length: -1, Text: text.ReadIndex}, "timed out waiting for read index response*"),
	row("3.1–3.4", says{Text: outOfDate}, outOfDate+"*"),
	row("3.1–3.3", says{Kind: text.Slow, Text: "apply entries"}, "apply entries took too long [<length> *"),
	row("3.2–3.4", says{Kind: text.Slow}, "<read-only|request> * took too long (<length>) to execute").Then((*parser).slowSentence),

	row("2.2–3.0", says{Kind: text.PeerUp, Text: "$0"}, "the connection with <peer> became active"),
	row("3.1–3.4", says{Kind: text.PeerUp, Text: "$0"}, "peer <peer> became active*", "established a TCP streaming connection with peer <peer>*"),
	row("3.1–3.4", says{Kind: text.Unreachable}, "peer <peer> became inactive*", "lost the TCP streaming connection with peer <peer>*",
		"failed to <dial|read|write> <peer>*").Then(func(p *parser, st says) { p.failed(st, p.Values[0]) }),
	row("3.1–3.4", says{Kind: text.Unreachable, Probe: true},
		"health check for peer <peer>*").Then(func(p *parser, st says) { p.failed(st, p.Values[0]) }),
	row("3.4", says{Reason: text.ReasonDisarmed, Text: "alarm disarmed"}, "alarm disarmed *"),
	row("3.1–3.4", says{Reason: text.ReasonClockDifference, Text: "$0"}, "the clock difference against peer <peer> is too high [<drift> *"),
)

func (p *parser) starts(st says) {
	st.Length = max(0, st.Length)
	p.State(st)
	p.named("", false, p.Field("name"))
	p.addresses("", false, p.Field("initial-advertise-peer-urls"))
	// Who is to found the cluster: "n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380".
	for i, founder := range bytes.SplitN(p.Field("initial-cluster"), []byte{','}, maxMembers+1) {
		if name, url, ok := bytes.Cut(founder, []byte{'='}); ok && i < maxMembers {
			p.State(says{Kind: text.Called, PeerAddress: p.Keep(hostPort(url)), Text: p.Keep(name)})
		}
	}
}

func (p *parser) closed(st says) {
	p.State(st)
	p.addresses("", false, p.Values[1])
}

func (p *parser) ifExpelled(st says) {
	if message.Contains(p.Values[1], removed) {
		p.State(st)
	}
}

func (p *parser) alarm(st says) {
	if string(p.Values[1]) == "NOSPACE" {
		p.State(says{Kind: text.Full, Peer: st.Peer})
	} else if st.Peer = ""; string(p.Values[1]) == "CORRUPT" { // who raised it need not be who differs
		p.State(st)
	}
}

// fatal states the line with which a process ends. The error of a member that was not let into a cluster lists its members:
// "error validating peerURLs {ClusterID:… Members:[&{ID:… RaftAttributes:…} …]}: member count is unequal".
func (p *parser) fatal() {
	st := says{Kind: text.Dies, Text: p.Keep(p.line.level) + ": " + message.LastWords(jsonscan.Unescaped(p.line.message))}
	why := p.Field("error")
	if syntax.Holes["node"].Set(p, &st, p.Field("local-member-id")); len(why) > 0 {
		st.Text += ": " + message.LastWords(why)
	}
	for _, member := range bytes.SplitN(why, []byte("&{ID:"), maxMembers+1)[min(1, len(why)):] {
		if n := idSpan(member); n > 0 {
			st.Yes = append(st.Yes, p.Keep(member[:n]))
		}
	}
	p.State(st)
}

// published reads {Name:m1 ClientURLs:[http://127.0.0.1:12179 …]}. The URLs for clients are left alone: on many machines
// they are "localhost:2379", which tells no member from another.
func (p *parser) published(st says) {
	if name, _, ok := bytes.Cut(p.Values[2], []byte(" ClientURLs:[")); ok {
		p.named(st.Node, false, bytes.TrimPrefix(name, []byte("{Name:")))
	}
	cutShort := message.Contains(p.line.failure, "cancel") || message.Contains(p.line.failure, "stopped") // by a shutdown
	if st.Reason == text.ReasonNotJoined && !cutShort {
		p.State(st)
	}
}

// member reads under which addresses a member is known. etcdctl's "snapshot restore" writes "added member" too, of a cluster that
// does not run, without a local member.
func (p *parser) member(st says) {
	if st.Node == "" {
		return
	}
	if st.Peer != "" {
		p.addresses(st.Peer, st.Peer != st.Node, p.Values[3])
	}
	if st.Kind == text.Admits {
		if string(p.Field("added-peer-is-learner")) == "true" {
			st.Role = trace.Learner
		}
		p.State(st)
	}
}

// listens reads the addresses at which a starting member has begun to serve its peers.
func (p *parser) listens(st says) {
	if st.Node == "" {
		return
	}
	for address := range hostPorts(p.Values[2]) {
		p.State(says{Kind: text.Named, Reason: text.ReasonListens, Node: st.Node, Text: p.Keep(address)})
	}
}

// named states that a node is known under a name or an address. Told says that another one writes so.
func (p *parser) named(node string, told bool, name []byte) {
	if len(name) > 0 {
		p.State(says{Kind: text.Named, Node: node, Text: p.Keep(name), Told: told})
	}
}

// addresses names a node after a list of URLs, in JSON or not.
func (p *parser) addresses(node string, told bool, urls []byte) {
	for address := range hostPorts(urls) {
		p.named(node, told, address)
	}
}

// hostPorts yields the host and port of each URL in a list.
func hostPorts(urls []byte) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		list := bytes.TrimSuffix(bytes.TrimPrefix(urls, []byte{'['}), []byte(`"]`))
		for url := range bytes.FieldsFuncSeq(list, func(c rune) bool { return c == ' ' || c == ',' || c == '"' }) {
			if len(url) < 2 || string(url) == "null" {
				continue
			}
			if address := hostPort(jsonscan.Unescaped(url)); len(address) > 0 && !yield(address) {
				return
			}
		}
	}
}

// hostPort cuts the scheme and the path off a URL.
func hostPort(url []byte) []byte {
	if n := bytes.Index(url, []byte("://")); n >= 0 {
		url = url[n+3:]
	}
	if n := bytes.IndexByte(url, '/'); n > 0 {
		url = url[:n]
	}
	return url
}

// defragmented reads by how much the database has shrunk.
func (p *parser) defragmented(st says) {
	if grown, err := strconv.ParseInt(string(p.Values[1]), 10, 63); err == nil {
		st.Index = uint64(max(0, -grown))
		p.State(st)
	}
}

// slowRequest reads what was asked only if the line is not merely counted: on a bad day most lines are of this kind.
func (p *parser) slowRequest(st says) {
	st.Reason = reasonOfSlow(p.line.failure)
	if st.Length = stamp.Duration(p.Field("took")); !p.Sink.CountSlow(p.Here.At, p.Here.Line, st.Length) {
		st.Text = p.Keep(append(append(make([]byte, 0, message.MaxText), p.Field("prefix")...), p.Field("request")...))
		p.State(st)
	}
}

func (p *parser) slowSentence(st says) {
	_, failure, _ := bytes.Cut(p.Values[0], []byte(` with result "error:`))
	st.Reason = reasonOfSlow(failure)
	// A template leaves out the result, so one that failed would be counted like those that did not.
	if st.Reason != text.NoReason || !p.Sink.CountSlow(p.Here.At, p.Here.Line, st.Length) {
		what, _, _ := bytes.Cut(p.Values[0][:bytes.LastIndex(p.Values[0], []byte(" took too long ("))], []byte(` with result "`))
		st.Text = p.Keep(what)
		p.State(st)
	}
}

// reasonOfSlow tells the requests that ended with a timeout or another error from those that were only late.
func reasonOfSlow(failure []byte) text.Reason {
	if message.Contains(failure, "timed out") || message.Contains(failure, "deadline exceeded") {
		return text.ReasonTimedOut
	}
	if len(failure) > 0 {
		return text.ReasonRequestFailed
	}
	return text.NoReason
}

// stream states which end of a stream a node is. One that reads dials, and the other accepts it.
func (p *parser) stream(st says) {
	p.State(st)
	if reads := p.Field("stream-reader-type"); len(reads) > 0 {
		st.Kind, st.Text = text.Connects, p.Keep(reads)+" of "+st.Peer+" to "+st.Node
	} else if writes := p.Field("stream-writer-type"); len(writes) > 0 {
		st.Kind, st.Text = text.Accepts, p.Keep(writes)+" of "+st.Node+" to "+st.Peer
	} else {
		return
	}
	st.Stream = strings.HasPrefix(st.Text, "stream ")
	p.State(st)
}

func (p *parser) unreachable(st says) {
	why := p.Field("error")
	if len(why) == 0 {
		why = p.Values[0]
	}
	p.failed(st, why)
}

// failed states a call that failed. One that this process cancelled itself, when it closes, says nothing of the peer, nor does one that
// the peer refused because this member was removed.
func (p *parser) failed(st says, why []byte) {
	if message.Contains(why, "context canceled") || message.Contains(why, removed) {
		return
	}
	st.Text = p.KeepError(why)
	st.Stream = strings.HasPrefix(st.Text, "failed to ") && strings.Contains(st.Text, " on stream ")
	if strings.HasPrefix(st.Text, "failed to read ") && strings.Contains(st.Text, "i/o timeout") {
		st.Reason = text.ReasonReadTimeout
	}
	p.State(st)
}
