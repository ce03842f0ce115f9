package hashicorp

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/text"
)

func FuzzParse(f *testing.F) {
	f.Add([]byte(`2025-05-06T10:00:00.000Z [WARN]  storage.raft: heartbeat timeout reached, starting election: last-leader=192.0.2.2:8201
2025-05-06T10:00:00.001Z [INFO]  storage.raft: entering candidate state: node="Node at 192.0.2.1:8201 [Candidate]" term=8
2025-05-06T10:00:00.002Z [INFO]  storage.raft: pre-vote successful, starting election: term=8
2025-05-06T10:00:00.020Z [INFO]  storage.raft: election won: term=8 tally=2
2025-05-06T10:00:00.021Z [INFO]  storage.raft: entering leader state: leader="Node at 192.0.2.1:8201 [Leader]"
`))
	f.Add([]byte(`{"@level":"warn","@message":"failed to contact","@module":"raft",` +
		`"@timestamp":"2025-05-06T10:00:00.000000Z","server-id":"a","time":2500000000}
May 06 10:00:01 h consul[7]: raft: Initial configuration (index=1): [{Suffrage:Voter ID:a Address:192.0.2.1:8300}]
2025/05/06 10:00:02 [INFO] consul: Adding LAN server s1 (Addr: tcp/192.0.2.1:8300) (DC: dc1)
2025/05/06 10:00:02 [INFO] serf: EventMemberJoin: s1 192.0.2.1
`))
	f.Fuzz(func(t *testing.T, log []byte) {
		s := text.NewSink()
		Dialect{}.Parse(text.Region{Bytes: log, Own: len(log), First: true, Last: true}, s)
		require.LessOrEqual(t, s.Headers, s.Lines)
		complete([]*text.Sink{s})
		for i, st := range s.Statements {
			require.Less(t, st.Offset, int64(len(log)))
			require.Empty(t, st.Group)
			if i > 0 {
				require.LessOrEqual(t, s.Statements[i-1].Offset, st.Offset)
			}
		}
	})
}
