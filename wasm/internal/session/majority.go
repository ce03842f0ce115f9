package session

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/wasm/internal/protocol"
)

// WithLostMajority returns the news with its point, while no majority can meet. The campaigns go on, and say nothing.
func (s *Session) WithLostMajority(news *protocol.News) *protocol.News {
	if news == nil || news.Main.Wrong {
		return news
	}
	lack := s.lackOfMajority()
	if lack == "" {
		return news
	}
	point := lack + ": without a majority, no leader can be elected and no write committed."
	out := *news
	switch s.Trace().Events[news.Main.Event-1].Kind {
	case trace.PreCampaign, trace.Campaign:
		out.Main.Text = point
	case trace.Crash, trace.Pause, trace.Command:
		if out.Aside == nil {
			out.Aside = &protocol.Sentence{Event: news.Main.Event, Text: point}
		}
	}
	return &out
}

// lackOfMajority says why no voter can gather one, or nothing if one can.
func (s *Session) lackOfMajority() string {
	running, voters := s.runningVoters()
	switch {
	case len(running) == 0:
		return ""
	case len(running) == 1 && voters > 1:
		return fmt.Sprintf("Only 1 of %d voters runs", voters)
	case 2*len(running) <= voters:
		return fmt.Sprintf("Only %d of %d voters run", len(running), voters)
	}
	faults := query.LinkFaults(s.Trace(), s.Event())
	for _, from := range running {
		reached := 0
		for _, to := range running {
			if !slices.ContainsFunc(faults, func(f query.LinkFault) bool { return f.Severed && f.Links(from, to) }) {
				reached++
			}
		}
		if 2*reached > voters {
			return ""
		}
	}
	return "Too few voters can reach each other"
}

// runningVoters returns those of the raft group that is shown, by the newest configuration that a running node has.
func (s *Session) runningVoters() (running []trace.NodeID, voters int) {
	group := s.Display.Group()
	if group == 0 {
		return nil, 0
	}
	state := s.Display.State()
	runs := func(n trace.NodeID) bool {
		process, started := state.Process(n)
		return started && process == trace.Running
	}
	members := state.NodesOf(trace.Master, trace.Member)
	var newest vocab.Config
	for _, n := range members {
		config, _ := state.Config(n, group)
		if runs(n) && len(config.Voters) > 0 && config.Index >= newest.Index {
			newest = config
		}
	}
	if len(newest.Voters) > 0 { // else the members have never changed
		members = nil
		for _, voter := range newest.Voters {
			members = append(members, s.Trace().Lookup(voter.Node))
		}
	}
	for _, n := range members {
		if runs(n) {
			running = append(running, n)
		}
	}
	return running, len(members)
}
