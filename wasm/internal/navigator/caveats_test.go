package navigator

import (
	"bytes"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/workerproto"
	"tabletop/wasm/internal/protocol"
)

func TestThePageGetsTheCaveats(t *testing.T) {
	b := trace.NewBuilder(trace.Header{Producer: "test"})
	client := b.AddNode(trace.Node{ID: "c", Kind: trace.Client})
	call := b.EmitText(trace.Event{Kind: trace.Invoke, Node: client, Cause: trace.NoEvent}, "read k")
	b.EmitText(trace.Event{At: 1, Kind: trace.Return, Node: client, Cause: call}, "7")
	var text bytes.Buffer
	require.NoError(t, trace.Write(&text, b.Trace()))

	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open", Files: []protocol.File{{Name: "t.ndjson", Text: text.String()}}}))
	require.Equal(t, []string{`assuming that the key or table existed before the history began: "read k" (event 0)`},
		s.Lesson().Caveats)

	var l workerproto.Logs
	require.NoError(t, json.Unmarshal([]byte(`{"caveats":[{"text":"assuming","refs":[{"file":"h","line":3}]}]}`), &l))
	number, err := s.Page.Library.Receive(l, &text)
	require.NoError(t, err)
	require.NoError(t, s.try(script{Type: "open", Logs: &number}))
	require.Equal(t, []string{"assuming (h:3)"}, s.Lesson().Caveats)
}
