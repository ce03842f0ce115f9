package cassandra

import (
	"bytes"
	"strings"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

// processMessages tell of a process's start, configuration and end.
var processMessages = syntax.Table(
	row(known, says{Kind: text.Start, Text: "$0"}, "JVM vendor/version: *"), // every release writes it exactly once
	row(known, says{Kind: text.Boot, Text: "configuration location"}, "Configuration location: *"),
	row(known, says{Kind: text.Boot, Now: true, Text: "loading DSE module"}, "Loading DSE module"), // only a new process does
	row(known, says{}, "Node configuration:[*").Then((*reader).configuration),
	row(known, says{Kind: text.Phase, Reason: text.ReasonStartupComplete, Text: "startup complete"}, "Startup complete"),
	row(known, says{Kind: text.Stop, Text: "shutting down"}, "Cassandra shutting down*"),
	row(known, says{Kind: text.Stop, Told: true, Text: "shutting down"}, "Shutting down instance <n> / <peer>").Then(func(r *reader, st says) {
		st.Node, st.Peer, st.PeerAddress = st.Peer, "", "" // the test tells it of its node
		r.State(st)
	}),
	row(known, says{Text: "$0"}, "Exception in thread *").Then((*reader).exception),
	row(known, says{Kind: text.Dies, Text: "$0"}, "JVM state determined to be unstable*", "Exception encountered during startup*").Then((*reader).exception),
	row(known, says{Kind: text.Dies, Reason: text.ReasonStartFailed, Text: "$0"}, "Exiting due to error while processing commit log during initialization*",
		"Exiting forcefully due to file system exception on startup*",
		"Cannot start node if *", "Detected unreadable sstables *", "Has no permission to create directory *", "Insufficient permissions on directory *",
		"Fatal <exception during initialization|configuration error>*").Then((*reader).exception),
	row(known, says{Reason: text.ReasonDiskPolicy, Text: "$0"}, "Stopping transports as disk_failure_policy is *"),
	row(known, says{Reason: text.ReasonServes, Text: "$0"}, "Starting listening for CQL clients on *"),
	row(known, says{Text: "$0"}, "uncaught exception in thread *", "Generated random tokens. *", "tokens manually specified as *",
		"Ensured sufficient healthy connections with *", "Timed out after <n> milliseconds, was waiting for *", "Blocking coordination until *",
		"Stop listening for CQL clients"),
)

// configuration reads the node's own address from the long line that lists all settings.
func (r *reader) configuration(says) {
	all := r.head.message
	var e endpoint
	port := setting(all, " storage_port=")
	for _, name := range [...]string{" broadcast_address=", " listen_address="} {
		if host := setting(all, name); e.parse(host) && len(e.port) == 0 {
			_ = e.after(append([]byte(":"), port...))
			r.named(&e)
			return
		}
	}
}

// setting returns a value of "[allocate_tokens=null; listen_address=127.0.0.1; …]".
func setting(all []byte, name string) []byte {
	_, v, _ := bytes.Cut(all, []byte(name))
	if n := bytes.IndexAny(v, ";]"); n >= 0 {
		return v[:n]
	}
	return nil
}

// exception adds to an exception's head what was thrown, the line below it. In which thread it was says nothing.
func (r *reader) exception(st says) {
	thrown, _, _ := bytes.Cut(r.body(), []byte{'\n'})
	switch what := clip(bytes.TrimSpace(thrown)); {
	case what != "" && st.Kind == text.Note:
		class, _, _ := strings.Cut(what, ":")
		if st.Text = what[strings.LastIndexByte(class, '.')+1:]; strings.HasPrefix(st.Text, "FS") || strings.HasPrefix(st.Text, "CorruptSSTable") {
			st.Reason = text.ReasonDiskError
		}
	case what != "":
		st.Text += ": " + message.LastWords(withRootCause(bytes.TrimSpace(thrown), r.body()))
	}
	r.State(st)
}
