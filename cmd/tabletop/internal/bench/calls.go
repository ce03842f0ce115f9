package bench

import (
	"bytes"
	"fmt"
	"runtime/debug"

	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/source"
)

func benchCalls(b *bencher) ([]Figure, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(45)) // "tabletop replay" uses the same value.
	n := b.size(100_000, 100)
	var took [2]float64
	for i, size := range []int{n, 10 * n} {
		b.say("calls: a file of %s", readable(float64(size)))
		text := healthyCalls(size)
		var m *replay.Import
		var err error
		took[i] = cheapest(3-2*i, func() {
			m, err = replay.Read([]source.File{{Name: "calls.ndjson", Size: int64(len(text)), ReaderAt: bytes.NewReader(text)}},
				formats.All())
		})[0].Seconds()
		if err != nil {
			return nil, err
		}
		if m.Calls.Calls != size || len(m.Findings) > 0 {
			return nil, fmt.Errorf("calls: expected %d calls and no finding: %s", size, m.Calls.Verdict())
		}
	}
	return []Figure{
		measured("calls", took[0], "s", "of processor time for %s calls of five servers", readable(float64(n))).most(2),
		measured("calls-10x", took[1]/took[0], "×", "as long for ten times as many").most(12),
	}, nil
}

// healthyCalls returns a file of n calls between five servers. They take turns to lead, and the leader appends one
// entry in each round.
func healthyCalls(n int) []byte {
	const servers, roundsOfTerm = 5, 25
	text := []byte(`{"tabletop":"calls","version":1,"nodes":["s0","s1","s2","s3","s4"]}` + "\n")
	last, lastTerm, commit := 0, 0, 0
	for id := 0; id < n; {
		round := id / (servers - 1)
		term := 1 + round/roundsOfTerm
		kind, reply := "RequestVote", "VoteGranted"
		args := fmt.Sprintf(`"CandidateId":%d,"LastLogIndex":%d,"LastLogTerm":%d`, term%servers, last, lastTerm)
		if round%roundsOfTerm > 0 {
			// The commit index advances only to entries of the leader's own term, as Raft requires.
			kind, reply = "AppendEntries", "Success"
			if lastTerm == term {
				commit = last
			}
			args = fmt.Sprintf(`"LeaderId":%d,"PrevLogIndex":%d,"PrevLogTerm":%d,"Entries":[{"Term":%d,"Command":%d}],"LeaderCommit":%d`,
				term%servers, last, lastTerm, term, 1000+last, commit)
			last, lastTerm = last+1, term
		}
		for peer := 1; peer < servers && id < n; peer, id = peer+1, id+1 {
			at := 10_000*round + 10*peer
			text = fmt.Appendf(text, `{"id":%d,"from":"s%d","to":"s%d","type":%q,"sent_us":%d,"handled_us":%d,"returned_us":%d,`+
				`"args":{"Term":%d,%s},"reply":{"Term":%[8]d,%[10]q:true}}`+"\n",
				id, term%servers, (term+peer)%servers, kind, at, at+1000, at+2000, term, args, reply)
		}
	}
	return text
}
