package hashicorp

import (
	"bytes"
	"slices"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// A sealed Vault runs and logs, but its raft does not, and its raft port is closed. Every process begins sealed, and
// seals again before it ends.

const unsealed = "is unsealed"

// overtaken is by how many lines the log of a process may get ahead of its standard output. Sealing takes about ten.
const overtaken = 3

// readBanner reads what Vault writes to its standard output, without a stamp. Only that says that a process will end.
func (p *parser) readBanner(line []byte) {
	prefix, said, found := bytes.Cut(line[:min(len(line), text.MaxPrefix)], []byte("==> Vault "))
	if !found {
		return
	}
	mark := banner
	if bytes.HasPrefix(said, []byte("shutdown triggered")) {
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

// vaultProcess is what the lines of one process say about its seal.
type vaultProcess struct {
	start        *says // nil if the log begins later, or once it is known to have had nothing to unseal
	seal         *says // nil while it is unsealed
	shuttingDown bool
}

// resolveSeals makes a stop of each seal with which a process ended, and marks with ReasonSealed the starts after which
// one had to be unsealed.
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
		case st.Text == vaultJoins && p.start != nil && p.start.Text == vaultStarts: // the same start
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
			if p.seal != nil && p.seal.Line <= st.Line && st.Line-p.seal.Line <= overtaken {
				makeStop(p.seal)
			}
		}
	}
}

func makeStop(seal *says) {
	seal.Kind, seal.Reason, seal.Text = text.Stop, text.NoReason, "marked as sealed"
}

// endsSeal reports whether a statement shows that its writer is unsealed. A log may have only the lines about raft.
func endsSeal(st *says) bool {
	return st.Reason == text.ReasonUnsealed || isRaftStart(st) || st.Kind == text.Stands
}

// isSilent reports whether a writer has no line from a moment until the first lines of a process that starts at another.
func isSilent(a *text.Activity, from, start int64) bool {
	until := start - threshold.StartBanner
	if until <= from {
		return true
	}
	return a != nil && slices.ContainsFunc(a.Gaps, func(g text.Gap) bool { return g.From <= from && until <= g.To })
}
