package cassandra

import (
	"bytes"
	"strings"

	"tabletop/replay/text"
)

// phases reads how a node joins or leaves, the writing one or another.
func (r *reader) phases() bool {
	switch {
	case string(r.head.thread) == "StorageServiceShutdownHook" && (r.is("DRAINING: *") || r.is("DRAINED")): // no operator's drain, behind which it runs on
		return r.note()
	case r.is("JOINING: *"), r.is("LEAVING: *"), r.is("MOVING: *"), r.is("DRAINING: *"), r.is("STARTING: *"),
		r.is("NORMAL: *"), r.is("DECOMMISSIONED: *"), r.is("DRAINED: *"),
		r.is("NORMAL"), r.is("JOINING"), r.is("LEAVING"), r.is("STARTING"), r.is("DECOMMISSIONED"), r.is("MOVING"),
		r.is("DRAINING"), r.is("DRAINED"),
		r.is("Bootstrap completed for tokens *"), r.is("Bootstrap completed! *"),
		r.is("Announcing that I have left the ring for %ms"),
		r.is("Detected previous bootstrap failure; *"), r.is("repairing paxos for *"),
		r.is("paxos repair for * complete"), r.is("Retrying paxos repair for *"), r.is("skipping paxos repair for *"),
		r.is("This node will not auto bootstrap *"):
		return r.own(text.Phase, clip(r.msg))
	case r.is("Error while decommissioning node*"): // it stays in the ring
		return r.own(text.Phase, text.LeavesNot)
	case r.is("Stopping gossip by operator request"):
		return r.own(text.Phase, "gossip stopped")
	case r.is("Starting gossip by operator request"):
		return r.own(text.Phase, "gossip started")
	case r.is("Node @ will complete replacement of @ for tokens *"):
		st := r.statement(text.Phase)
		st.Peer, st.PeerAddress, st.Text = r.endpoints[1].id(), r.endpoints[1].address(), "replaced"
		st.Yes = []string{r.endpoints[0].id()}
		r.sink.State(st)
		return true
	case r.is("Node @ state jump to *"):
		return r.peer(text.Phase, "state jump to "+clip(r.at[1]))
	case r.is("Node @ state bootstrapping, *"):
		return r.peer(text.Phase, "state bootstrapping")
	case r.is("Node @ state moving, *"):
		return r.peer(text.Phase, "state moving")
	case r.is("Node @ state left, *"):
		return r.peer(text.Phase, "state left")
	case r.is("Node @ state *, token *"), r.is("Node @ state *, tokens *"):
		return r.peer(text.Phase, "state "+clip(r.at[1]))
	}
	return false
}

// ring reads who owns which part of the ring.
func (r *reader) ring() bool {
	switch {
	case r.is("Token metadata: Normal Tokens:*"):
		return r.tokens()
	case r.is("New node @ at token *"), r.is("Nodes @ and @ have the same token *"),
		r.is("Node @ is in state normal but *"), r.is("Ignoring state change for dead or unknown endpoint: @"),
		r.is("Token * changing ownership from @ to @"):
		return r.note()
	case r.is("Using saved tokens *"):
		return r.own(text.Reuses, clip(r.msg))
	case r.is("Removing tokens * for @"):
		return r.peer(text.Phase, "removing tokens")
	case r.is("No host ID found, created * (Note: *"):
		return r.own(text.NewIdentity, clip(r.at[0]))
	case r.is("Host ID collision for * between @ and @; @ is the new owner"):
		return r.moved()
	case r.is("Cassandra version: *"), r.is("DSE version: *"):
		return r.note()
	case r.is("Cassandra shutdown complete"): // all that one writes that had left the ring
		return r.own(text.Stop, "shutdown complete")
	}
	return false
}

// moved reads that a node came back at another address: its host ID lies on its disk.
func (r *reader) moved() bool {
	st, now := r.statement(text.Moved), r.endpoints[2]
	st.Peer, st.PeerAddress, st.Text = now.id(), now.address(), clip(r.at[0])
	for _, e := range r.endpoints[:2] {
		if id := e.id(); id != st.Peer {
			st.Yes = append(st.Yes, id)
		}
	}
	r.sink.State(st)
	return true
}

// tokens reads the ring as a node remembers it when it starts, one line for each owner: "/127.0.0.1:7000:[-1]".
func (r *reader) tokens() bool {
	const most = 1000 // owners
	st := r.statement(text.Note)
	st.Text = "token metadata"
	for rest := r.body(); len(rest) > 0 && len(st.Yes) < most; {
		line := rest
		if n := bytes.IndexByte(rest, '\n'); n >= 0 {
			line, rest = rest[:n], rest[n+1:]
		} else {
			rest = nil
		}
		var h holes
		if slash := bytes.IndexByte(line, '/'); slash >= 0 && h.match("@:[*", line[slash:]) {
			st.Yes = append(st.Yes, h.endpoints[0].id())
		}
	}
	if len(st.Yes) > 0 {
		r.sink.State(st)
	}
	return true
}

// process reads a process's start, configuration and end. The line with the JVM's version is the one that every release
// writes exactly once.
func (r *reader) process() bool {
	switch {
	case r.is("JVM vendor/version: *"):
		return r.own(text.Start, clip(r.msg))
	case r.is("Configuration location: *"):
		return r.own(text.Boot, "configuration location")
	case r.is("Node configuration:[*"):
		return r.configuration()
	case r.is("Startup complete"):
		return r.own(text.Phase, "startup complete")
	case r.is("Cassandra shutting down*"):
		return r.own(text.Stop, "shutting down")
	case r.is("Shutting down instance % / @"):
		st := r.statement(text.Stop) // the test tells it of its node
		st.Node, st.Told, st.Text = r.endpoints[0].id(), true, "shutting down"
		r.sink.State(st)
		return true
	case r.is("Exception in thread *"):
		return r.exception(text.Note)
	case r.is("JVM state determined to be unstable*"), r.is("Exception encountered during startup*"):
		return r.exception(text.Dies)
	case r.is("uncaught exception in thread *"), r.is("Generated random tokens. *"), r.is("tokens manually specified as *"),
		r.is("Ensured sufficient healthy connections with *"), r.is("Timed out after % milliseconds, was waiting for *"),
		r.is("Blocking coordination until *"), r.is("Starting listening for CQL clients on *"),
		r.is("Stop listening for CQL clients"):
		return r.note()
	}
	return false
}

// configuration reads the node's own address from the long line that lists all settings.
func (r *reader) configuration() bool {
	all := r.head.message
	var e endpoint
	port := setting(all, " storage_port=")
	for _, name := range [...]string{" broadcast_address=", " listen_address="} {
		if host := setting(all, name); e.parse(host) && len(e.port) == 0 {
			_ = e.after(append([]byte(":"), port...))
			return r.named(&e)
		}
	}
	return false
}

// setting returns a value of "[allocate_tokens=null; listen_address=127.0.0.1; …]".
func setting(all []byte, name string) []byte {
	i := index(all, name)
	if i < 0 {
		return nil
	}
	v := all[i+len(name):]
	if n := bytes.IndexAny(v, ";]"); n >= 0 {
		return v[:n]
	}
	return nil
}

// exception adds to an exception's head what was thrown, the line below it. In which thread it was says nothing.
func (r *reader) exception(kind text.Kind) bool {
	thrown := r.body()
	if n := bytes.IndexByte(thrown, '\n'); n >= 0 {
		thrown = thrown[:n]
	}
	txt, what := clip(r.msg), clip(bytes.TrimSpace(thrown))
	switch {
	case what != "" && kind == text.Note:
		class, _, _ := strings.Cut(what, ":")
		txt = what[strings.LastIndexByte(class, '.')+1:]
	case what != "":
		txt += ": " + clip(text.WithoutMiddle(withRootCause(bytes.TrimSpace(thrown), r.body()), maxText))
	}
	return r.own(kind, txt)
}

// localRanges reads the ranges that a node owns. They are the only lines in which it gives its own address when the log
// was cut to a test. A node of a test in one JVM that listens elsewhere than its number says is called by that number here.
func (r *reader) localRanges() bool {
	if !r.is("Got local ranges [Full(@,(*") {
		return false
	}
	own := &r.endpoints[0]
	if st := r.statement(text.Alias); st.Node != "" && st.Node != own.id() {
		st.Peer, st.PeerAddress = own.id(), own.address()
		r.sink.State(st)
	}
	if st := r.statement(text.Named); st.Node != "" {
		st.Text = string(r.head.node)
		r.sink.State(st)
	}
	return r.named(own)
}
