package hashicorp

import (
	"slices"

	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// defaultLease is for how long a leader of Consul or Vault goes on without hearing from a majority, in microseconds.
const defaultLease = 2_500_000

// survey is what all logs together tell, before any is completed.
type survey struct {
	servers      directory
	usesPreVotes bool
	lease        int64
	winners      map[uint64]string // by term; filled as the logs are completed
}

// complete gives statements the identities of their servers and their terms, and the logs the timeouts that their
// lines show.
func complete(logs []*text.Sink) {
	all := &survey{servers: newDirectory(), lease: defaultLease, winners: map[uint64]string{}}
	for _, pieces := range rotations(logs) {
		resolveSeals(pieces)
	}
	for _, log := range logs {
		log.Statements = withoutOtherRegions(log.Statements)
		unifyOwnAddresses(log)
		all.read(log)
	}
	all.servers.learnHosts(logs)
	for _, pieces := range rotations(logs) {
		all.completePieces(pieces)
	}
	for _, log := range logs {
		for i := range log.Statements {
			if st := &log.Statements[i]; st.Kind == text.Urged {
				st.Peer = all.winners[st.Term]
			}
		}
	}
}

func (s *survey) read(log *text.Sink) {
	lastCampaign := map[uint64]says{} // by writer
	for _, st := range log.Statements {
		s.servers.learn(&st)
		s.usesPreVotes = s.usesPreVotes || st.Pre
		switch {
		case st.Kind == text.Stands && st.Term > 0:
			last := lastCampaign[log.Writer(&st)]
			if last.Term == st.Term && last.Node == st.Node && st.At-last.At > threshold.TooLate {
				s.usesPreVotes = true // only a pre-vote leaves the term as it was
			}
			lastCampaign[log.Writer(&st)] = st
		case st.Kind == text.Unreachable && st.Length >= threshold.WakeWindow:
			s.lease = min(s.lease, st.Length) // a leader first complains of a follower when its lease is over
		}
	}
}

// timeouts derives the others from the lease, which is half the election timeout. A follower looks at the time only
// every one to two election timeouts, so it may campaign after three.
func (s *survey) timeouts() text.Timeouts {
	election := 2 * s.lease
	return text.Timeouts{Election: election, LeaderFailure: election, Campaign: 3 * election, Heartbeat: election / 10}
}

// isBeyondRaft reports whether a statement shows that its log has the program's lines, and not only the library's.
func isBeyondRaft(st says) bool {
	ofGossip := st.Group == ofAnyAgent && st.Kind == text.PeerUp
	ofSeal := st.Kind == text.Note && st.Reason == text.ReasonSealed
	return ofGossip || ofSeal || st.Kind == text.Stop || st.Text == vaultStarts
}

// completion is one log while it is completed.
type completion struct {
	*survey
	names        directory // its own, as addresses change: those of pods do
	introduced   map[introduction]bool
	warningsOnly bool
	met          map[string]string // by name, the address at which this log last had a server
	out          []says
}

type introduction struct{ server, writer string }

// rotations returns the pieces of each log, the oldest first.
func rotations(logs []*text.Sink) (all [][]*text.Sink) {
	next := map[*text.Sink]*text.Sink{}
	for _, log := range logs {
		next[log.Previous] = log
	}
	for _, log := range logs {
		if log.Previous != nil {
			continue
		}
		var pieces []*text.Sink
		for ; log != nil; log = next[log] {
			pieces = append(pieces, log)
		}
		all = append(all, pieces)
	}
	return all
}

func anyStatement(pieces []*text.Sink, wanted func(says) bool) bool {
	return slices.ContainsFunc(pieces, func(log *text.Sink) bool { return slices.ContainsFunc(log.Statements, wanted) })
}

// completePieces completes one log. What a server has said in one piece holds in the next.
func (s *survey) completePieces(pieces []*text.Sink) {
	c := &completion{
		survey:       s,
		names:        s.servers.clone(),
		introduced:   map[introduction]bool{},
		warningsOnly: !slices.ContainsFunc(pieces, func(log *text.Sink) bool { return log.Info }),
		met:          map[string]string{},
	}
	omitsStops := !anyStatement(pieces, isBeyondRaft)
	writers := map[uint64]*serverState{}
	for _, log := range pieces {
		log.Profile.OmitsStops = omitsStops
		log.Profile.Timeouts = s.timeouts().Or(log.Profile.Timeouts)
		log.Statements = c.completed(log, writers)
	}
}

func (c *completion) completed(log *text.Sink, writers map[uint64]*serverState) []says {
	first := len(c.out)
	for _, st := range log.Statements {
		writer := log.Writer(&st)
		startsAgain := st.Text == vaultJoins && !log.Profile.OmitsStops
		if !c.names.rename(&st) || startsAgain {
			continue
		}
		if writers[writer] == nil {
			writers[writer] = &serverState{}
		}
		c.take(writers[writer], st)
		c.meets(st, writers[writer].self)
		c.introduce(st, writers[writer].self)
	}
	return slices.Clip(c.out[first:])
}

func (c *completion) keep(st says) { c.out = append(c.out, st) }

// derive states something more of the line of another statement.
func (c *completion) derive(line, st says) {
	st.At, st.Blur = line.At, line.Blur
	st.Offset, st.Line = line.Offset, line.Line
	st.Writer, st.Key = line.Writer, line.Key
	st.Warning, st.Length = line.Warning, -1
	c.keep(st)
}

// meets states that a log lists another server at a new address.
func (c *completion) meets(st says, self string) {
	if st.Kind != text.Called || st.Text == "" || st.Text == self {
		return
	}
	if was := c.met[st.Text]; was != "" && was != st.PeerAddress {
		peer := c.names.identity(st.Text)
		c.derive(st, says{Reason: text.ReasonNewAddress, Peer: peer, PeerAddress: st.PeerAddress, Text: "is at a new address"})
	}
	c.met[st.Text] = st.PeerAddress
}

// introduce states once in a log how the servers of a statement are called.
func (c *completion) introduce(st says, self string) {
	for _, id := range slices.Concat([]string{self, st.Peer}, st.Yes, st.No) {
		address, key := c.names.address[id], introduction{server: id, writer: self}
		if address == "" || c.introduced[key] || len(c.introduced) >= 2*threshold.MaxVoters {
			continue
		}
		c.introduced[key] = true
		c.derive(st, says{Kind: text.Named, Node: id, Told: true, Text: address})
		name := c.names.displayName(address)
		if id == self {
			c.derive(st, says{Kind: text.Named, Node: id, Text: name})
		} else {
			c.derive(st, says{Kind: text.Called, PeerAddress: address, Text: name})
		}
	}
}
