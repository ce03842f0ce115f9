package kudu

import (
	"bytes"
	"math"
	"strconv"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/text"
)

// processMessages tell that a process starts, ends, and who it is.
var processMessages = syntax.Table(
	row(known, says{Kind: text.Start, Text: "master"}, "Master server non-default flags:*").Then((*parser).starts),
	row(known, says{Kind: text.Start, Text: "tablet server"}, "Tablet server non-default flags:*").Then((*parser).starts),
	// A process writes these before it says that it starts, and again when one is set while it runs.
	row(known, says{Kind: text.Boot}, "Enabled <unsafe|experimental> flag: *"),
	row(known, says{Kind: text.Named}, "<Opened local filesystem:|Generated new instance metadata in path> *").Then((*parser).opened),
	row(known, says{Kind: text.Named}, "RPC server started. Bound to: <address>*").Then(func(p *parser, st says) {
		st.Text, st.PeerAddress, p.joining = st.PeerAddress, "", false
		p.State(st)
	}),
	// A first start says the same. It is the reason only where the process then fails.
	row("1.7", says{Reason: text.ReasonDiskError, Text: "$0"}, "Could not load existing FS layout: *"),
	row(known, says{}, "Detected that this master * is joining an existing cluster*").Then(func(p *parser, _ says) { p.joining = true }),
	row(known, says{Kind: text.Stop}, "<Master|TabletServer>@* shutting down*").Then((*parser).stops),
	row(known, says{Text: "shutdown complete"}, "<Master|TabletServer>@* shutdown complete*").Then((*parser).stops),
)

// stops states a shutdown, but not that of a master which joins: it stops its server, copies the catalog, and serves again,
// all in one process.
func (p *parser) stops(st says) {
	if !p.joining {
		p.State(st)
	}
}

func (p *parser) opened(st says) {
	line, _ := p.bodyLine(`uuid: "`)
	if id, _, whole := bytes.Cut(line, []byte{'"'}); whole && len(id) > 0 && len(id) <= maxID {
		st.Node = p.intern(id)
		p.State(st)
	}
}

// starts states the start of a process, with its version if its flags do not fill the message.
func (p *parser) starts(st says) {
	if _, byTool := p.bodyLine("--master_address_add_new_master="); byTool {
		st.Reason = text.ReasonStartedByTool
	}
	version, whole := p.bodyLine("kudu ")
	if whole {
		st.Text = p.Keep(append([]byte(st.Text+", Kudu "), version...))
	}
	if p.State(st); whole { // only the flags that differ from their defaults are listed, and all of them before the version
		timers, beat := p.statement(text.Note), 1000*p.flagValue("--raft_heartbeat_interval_ms=", 500)
		timers.Reason, timers.Index = text.ReasonConfigured, uint64(beat)
		timers.Length = int64(math.Round(beat * p.flagValue("--leader_failure_max_missed_heartbeat_periods=", 3)))
		timers.Count = int64(p.flagValue("--follower_unavailable_considered_failed_sec=", 300))
		p.add(timers)
	}
}

// signalled reads what a process writes to standard error as a signal ends it: "*** SIGSEGV (@0x100e) received by PID".
// The line has no time, so it gets that of the last header.
func (p *parser) signalled(line []byte) {
	m := cursor{b: line[max(0, bytes.Index(line[:min(len(line), maxPrefix)], []byte(signalled))):]}
	if !m.lit(signalled) || p.sink.Headers == 0 {
		return
	}
	name, ok := m.id()
	if !ok || !m.skip(" received by PID ") {
		return
	}
	digits, _, _ := bytes.Cut(m.b, []byte{' '})
	process, _ := strconv.ParseUint(string(digits), 10, 32) // which is also the number of its first thread
	p.add(says{
		Writer:  p.writer>>32<<32 | process,
		At:      p.sink.Latest(),
		Undated: true,
		Offset:  p.offset,
		Line:    p.number,
		Key:     message.Hash(0, line),
		Length:  -1,
		Reason:  text.ReasonSignal,
		Text:    "SIG" + string(name),
	})
}

// answersAsOther reads the error of a server that is called by a UUID which it does not have. Both sides may log it.
func (p *parser) answersAsOther() {
	m := cursor{p.h.msg, p.Open}
	if !m.skip("Wrong destination UUID requested. Local UUID: ") {
		return
	}
	has, ok := p.identity(&m)
	if !ok || !m.lit(". Requested UUID: ") {
		return
	}
	called, ok := p.identity(&m)
	if ok {
		p.State(says{Kind: text.Moved, Reason: text.ReasonAnswersAsOther, Peer: has, Yes: []string{called}, Length: -1})
	}
}

// flagValue returns the number that a start lists for a flag, 0 if it is no plausible one.
func (p *parser) flagValue(flag string, byDefault float64) float64 {
	listed, ok := p.bodyLine(flag)
	if !ok {
		return byDefault
	}
	if value, err := strconv.ParseFloat(string(bytes.TrimSpace(listed)), 64); err == nil && value > 0 && value < 1e7 {
		return value
	}
	return 0
}

// tablet notes what happens to a tablet's replica on its server.
func (p *parser) tablet(m cursor) {
	if p.who(&m) && m.lit(": ") {
		m.lit("tablet copy: ")
		words, _, _ := bytes.Cut(m.b, []byte(". Stats: "))
		tabletMessages.Read(p, words)
	}
}

var tabletMessages = syntax.Table(
	row(known, says{Reason: text.ReasonCorruptSegment, Text: "$0"}, "Tablet failed to *Log file corruption detected*"),
	row(known, says{Reason: text.ReasonReplicaFailed, Text: "$0"}, "Tablet failed to *", "failing tablet*"),
	row(known, says{Reason: text.ReasonReplicaRemoved, Text: "$0"}, "Deleting tablet data *TABLET_DATA_TOMBSTONED*"),
	row(known, says{Reason: text.ReasonReplicaDeleted, Text: "$0"}, "Deleting tablet data *TABLET_DATA_DELETED*"),
	row(known, says{Reason: text.ReasonCopyComplete, Text: "$0"}, "Tablet Copy complete*"),
	row(known, says{Text: "$0"}, "Bootstrap *", "No bootstrap required*", "stopping tablet replica*", "Deleting tablet data *",
		"tablet deleted *", "Tablet Copy*", "Beginning tablet copy session *", "Tablet startup took *"),
	row(known, says{Reason: text.ReasonCopyBegins, Text: "copies the tablet from a peer"},
		"Initiating tablet copy from peer <peer><at>*"),
	row(known, says{Reason: text.ReasonServesCopy, Text: "$0"},
		"Beginning new tablet copy session on tablet <group> from peer <peer>*"),
	row(known, says{Reason: text.ReasonServedCopy, Text: "$0"},
		"<e|E>nding tablet copy session * on tablet <group> with peer <peer>*"),
)

// storageMessages tell of directories and log segments that cannot be used. The torn end of the last segment is no failure, and has other words.
var storageMessages = syntax.Table(
	row(known, says{Reason: text.ReasonDirectoryFailed, Text: "$0"}, "*Directory * marked as failed"),
	row(known, says{Reason: text.ReasonDirectoryFull, Text: "$0"}, "Insufficient disk space under path *"),
	row(known, says{Reason: text.ReasonCorruptSegment, Text: "$0"}, "Found a corruption in a closed log segment*"),
)

// disk reads the warnings of the log and of the consensus metadata. The replica may stand before or behind their first two words.
func (p *parser) disk(m cursor) {
	if p.who(&m) {
		m.lit(": ")
	}
	if p.h.severity == 'W' {
		diskMessages.Read(p, m.b)
	}
}

var diskMessages = syntax.Table(
	row(known, says{Kind: text.SlowDisk}, "Time spent T <group> P <node>: <text>< took a long time|>: real <length>*",
		"Time spent <text>< took a long time|>: real <length>*"),
)

// callMessages are what the layer below raft writes of late timers and of calls that failed or were slow.
var callMessages = syntax.Table(
	row(known, says{Kind: text.Late, Text: "timer"}, "RPC call timeout handler was delayed by <length>*"),
	row(known, says{Kind: text.Stuck, Text: "thread stuck"}, "Thread * stuck at * for <length>*"),
	row(known, says{Kind: text.Stuck, Text: "reactor blocked"}, "RPC callback for RPC call * blocked reactor thread for <length>*"),
	row(known, says{Kind: text.Unreachable}, retrying+"*< RPC|connection|connection negotiation> to <address>*").Then(func(p *parser, st says) {
		p.why(&st, p.Values[0][len(retrying):])
		p.State(st)
	}),
	row(known, says{Kind: text.Unreachable, Text: text.Refused}, "Failed to create an outbound connection to <address>*Connection refused*"),
	row(known, says{Kind: text.Unreachable, Reason: text.ReasonNotConnected, Text: "cannot connect"}, "Failed to create an outbound connection to <address>*"),
	row(known, says{Kind: text.HangsUp}, "client connection to <address> <shut down by remote end|recv error: >*"),
	row(known, says{Kind: text.Slow}, "Call kudu.* from * took <n>< |>ms*").Then((*parser).slow),
	row(known, says{Kind: text.Stuck, Text: text.Queued}, "Trace:*").Then((*parser).queued),
	row(known, says{Kind: text.Unreachable, Text: text.Unanswered}, failedNegotiation+"*").Then((*parser).negotiated),
)

const retrying = "Call had error, refreshing address and retrying: "

// servicePool notes the warnings of service_pool.cc.
func (p *parser) servicePool(m cursor) {
	_ = callMessages.Read(p, m.b) || p.h.severity == 'W' && poolMessages.Read(p, m.b)
}

var poolMessages = syntax.Table(
	row(known, says{Reason: text.ReasonQueueFull, Text: "$0"}, "* dropped due to backpressure*"),
	row(known, says{Text: "$0"}, "*"),
)

// slow names the method of a slow call without its service.
func (p *parser) slow(st says) {
	const most = 1 << 40
	if method, ms := p.Values[1], message.Number(p.Values[3]); ms <= most {
		st.Length, st.Text = int64(ms)*1000, p.Keep(method[bytes.LastIndexByte(method, '.')+1:])
		if timeout, logged := clientTimeout(p.h.msg); logged && ms >= timeout && isOfClient(method) {
			st.Reason = text.ReasonTimedOut
		}
		p.State(st)
	}
}

// clientTimeout returns how many milliseconds the caller of a slow call was willing to wait:
//
//	… took 18292 ms (18.3 s). Client timeout 4999 ms (5 s)
//	… took 18292 ms (client timeout 4999 ms). Trace:
//
// The second form is that of Kudu 1.18 and later.
func clientTimeout(line []byte) (ms uint64, logged bool) {
	_, after, logged := bytes.Cut(line, []byte("Client timeout "))
	if !logged {
		_, after, logged = bytes.Cut(line, []byte("(client timeout "))
	}
	ms = message.Number(after[:len(after)-len(bytes.TrimLeft(after, "0123456789"))])
	return ms, logged && ms > 0
}

// isOfClient reports whether a method, given with its service, is one that clients call and not other servers.
func isOfClient(method []byte) bool {
	ofMaster := message.Contains(method, "MasterService.") && !bytes.HasSuffix(method, []byte(".TSHeartbeat"))
	return ofMaster || message.Contains(method, "TabletServerService.")
}

// queued reads from the trace of a slow call how long it lay before it was taken up, which takes no time in a process that runs and has
// a thread to spare: "1223 10:33:06.950268 (+12014337us) service_pool.cc:221] Handling call".
func (p *parser) queued(st says) {
	before, _, found := bytes.Cut(p.body(), []byte("] Handling call"))
	if st.Length = lastStep(before); found && st.Length >= text.MinGap {
		p.State(st)
	}
}

// lastStep returns how long the last step of a trace took, -1 if it has none.
func lastStep(trace []byte) int64 {
	took, _, _ := bytes.Cut(trace[bytes.LastIndexByte(trace, '(')+1:], []byte{')'})
	return stamp.Duration(bytes.TrimLeft(took, "+ "))
}

// negotiated reads from the trace of a connection that failed that its other end accepted it and then said nothing: "(+3072547us)
// negotiation.cc:305] Negotiation complete: Timed out: Client connection negotiation failed: client connection to 127.0.2.12:7051: received 0
// of 4 requested bytes". Until it is accepted it says "Timeout exceeded waiting to connect".
func (p *parser) negotiated(st says) {
	m := cursor{p.body(), false}
	const timedOut = "Negotiation complete: Timed out:"
	if !bytes.Contains(m.b, []byte(timedOut[len("Negotiation co"):])) { // a search halts at each N, and a trace is full of them
		return
	}
	before, ok := m.to(timedOut)
	if !ok || !m.skip("client connection to ") {
		return
	}
	if n := addressSpan(m.b); n > 0 && !message.Contains(m.b, "waiting to connect") {
		st.PeerAddress, st.Length = p.intern(bytes.TrimRight(m.b[:n], ":")), lastStep(before)
		p.State(st)
	}
}

// driverMessages say what the driver of a test does to its servers. That it pauses them it does not say.
var driverMessages = syntax.Table(
	row(known, says{Text: "$0"}, "<Killing|Pausing|Resuming> *"),
	row(known, says{Text: "has crashed"}, "Process with UUID <peer> has crashed*"),
)
