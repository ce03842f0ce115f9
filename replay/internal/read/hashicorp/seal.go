package hashicorp

import (
	"bytes"
	"slices"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// A sealed Vault server keeps running and logging, but takes no part in Raft, and its Raft port is closed. Every Vault
// process starts sealed, and seals itself again when it shuts down.

const unsealed = "is unsealed"

// Vault prints "shutdown triggered" to standard output and then logs "marked as sealed", but the two streams can be
// merged out of order. maxBannerDelay is how many lines too late the first message may appear. Sealing logs about ten
// lines, so an earlier, unrelated sealing is further away than this.
const maxBannerDelay = 3

// readBanner handles the lines without a timestamp that Vault prints to standard output. One of them is the only
// explicit sign that the process is about to exit:
//
//	==> Vault shutdown triggered
func (p *parser) readBanner(line []byte) {
	prefix, msg, found := bytes.Cut(line[:min(len(line), text.MaxPrefix)], []byte("==> Vault "))
	if !found {
		return
	}
	mark := banner
	if bytes.HasPrefix(msg, []byte("shutdown triggered")) {
		mark = shuttingDown
	}
	p.Sink.State(says{
		Group:   mark,
		Undated: true,
		At:      p.Sink.Latest(),
		Offset:  int64(p.Scanner.Offset()),
		Line:    p.Scanner.Number(),
		Writer:  message.Writer(prefix),
		Key:     message.Hash(0, line),
	})
}

// vaultProcess tracks whether one Vault process is sealed, while its lines are read in order.
type vaultProcess struct {
	// start is the process's Start statement, which is kept while the process waits to be unsealed for the first time.
	// It is nil if the log lacks the start, or if Vault is uninitialized and so has nothing to unseal.
	start *says
	// seal is the statement with which the process sealed itself. It is nil if there is none, or if the process has
	// been unsealed since.
	seal         *says
	shuttingDown bool
}

// resolveSeals decides whether each "marked as sealed" line in a Vault log is part of a shutdown, and if so turns it
// into a Stop statement. It also sets ReasonSealed on each start after which the process had to be unsealed.
func resolveSeals(pieces []*text.Sink) {
	hasOutput := anyStatement(pieces, func(st says) bool { return st.Group == banner })
	processes := map[uint64]*vaultProcess{}
	for _, log := range pieces {
		resolveSealsIn(log, processes, hasOutput)
	}
	for _, log := range pieces {
		log.Statements = slices.DeleteFunc(log.Statements, func(st says) bool {
			return st.Group == banner || st.Group == shuttingDown || st.Group == uninitialized
		})
	}
}

func resolveSealsIn(log *text.Sink, processes map[uint64]*vaultProcess, hasOutput bool) {
	for i := range log.Statements {
		st := &log.Statements[i]
		writer := log.Writer(st)
		if processes[writer] == nil {
			processes[writer] = &vaultProcess{}
		}
		p := processes[writer]
		switch {
		case st.Text == vaultJoins && p.start != nil && p.start.Text == vaultStarts:
			// The process has already logged its start, so its attempt to join the cluster is not a second start.
		case isVaultStart(st):
			if p.seal != nil && !hasOutput && isSilent(log.Writers[writer], p.seal.At+threshold.ShutdownTime, st.At) {
				makeStop(p.seal)
			}
			st.Reason = text.ReasonSealed
			*p = vaultProcess{start: st}
		case st.Group == uninitialized, isRaftStart(st) && !st.Now:
			if p.start != nil {
				p.start.Reason, p.start = text.NoReason, nil
			}
			p.seal = nil
		case endsSeal(st):
			p.start, p.seal = nil, nil
		case st.Reason == text.ReasonSealed:
			p.seal = st
			if p.shuttingDown {
				makeStop(st)
			}
		case st.Group == shuttingDown:
			p.shuttingDown = true
			if p.seal != nil && p.seal.Line <= st.Line && st.Line-p.seal.Line <= maxBannerDelay {
				makeStop(p.seal)
			}
		}
	}
}

func makeStop(seal *says) {
	seal.Kind, seal.Reason, seal.Text = text.Stop, text.NoReason, "marked as sealed"
}

// endsSeal reports whether a statement shows that its Vault server is unsealed. Raft activity counts too, because a
// filtered log may lack the line "vault is unsealed".
func endsSeal(st *says) bool {
	return st.Reason == text.ReasonUnsealed || isRaftStart(st) || st.Kind == text.Stands
}

// isSilent reports whether a server logged nothing between the two given times, of which the second is the start of its
// next process. The last few seconds are ignored, because a new process may log before the line that marks its start.
func isSilent(a *text.Activity, from, start int64) bool {
	until := start - threshold.StartBanner
	if until <= from {
		return true
	}
	return a != nil && slices.ContainsFunc(a.Gaps, func(g text.Gap) bool { return g.From <= from && until <= g.To })
}
