package vocab_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

func FuzzMachineTexts(f *testing.F) {
	for _, text := range []string{"slow-disk A 1.5s", "stall-disk A 0s", "clock-rate A 50",
		"entries 5 to 6, takes 2.2s", "entry 1, takes 500µs", "term and vote, takes 1ms"} {
		_, command := vocab.ParseMachineCommand(text)
		_, write := vocab.ParsePendingWrite(text)
		require.NotEqual(f, command, write, text)
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if c, ok := vocab.ParseMachineCommand(text); ok {
			again, _ := vocab.ParseMachineCommand(c.String())
			require.Equal(t, c, again)
		}
		if w, ok := vocab.ParsePendingWrite(text); ok {
			again, _ := vocab.ParsePendingWrite(w.String())
			require.Equal(t, w, again)
		}
	})
}

func TestTraitsDecideWhatALabelMeans(t *testing.T) {
	for _, c := range []struct {
		header string
		raft   bool
		want   vocab.MessageKind
	}{
		{`"system":"two-phase-commit","traits":{}`, false, vocab.OtherMessage},
		{`"system":"cassandra","traits":{"raft":true}`, true, vocab.OtherMessage},
		{`"system":"etcd"`, true, vocab.PreVote}, // Files from before traits existed have such headers.
		{`"system":"cassandra"`, false, vocab.PreVote},
	} {
		read, err := trace.Read(strings.NewReader(`{"format":"tabletop-trace","version":1,` + c.header +
			`,"nodes":[{"id":"A","kind":"member"}]}
{"at":0,"kind":"request","node":"A","peer":"A","text":"prepare-vote"}`))
		require.NoError(t, err)
		var file bytes.Buffer
		require.NoError(t, trace.Write(&file, read))
		read, err = trace.Read(&file)
		require.NoError(t, err)
		assert.Equal(t, c.raft, vocab.TraitsOf(read).Raft, c.header)
		assert.Equal(t, c.want, vocab.KindOf(read, &read.Events[0]), c.header)
	}
}
