package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/cmd/tabletop/internal/lab"
)

var outputs = map[string]string{
	"one(100) failed to reach agreement": "s1: log.go:3: mine\n--- FAIL: TestA (10.05s)\n    a_test.go:9: logged\n" +
		"    config.go:545: one(100) failed to reach agreement\nFAIL\n",
	"expected one leader, got none": "Fatal: expected one leader, got none\n" +
		"        /src/raft1/test.go:52\n--- FAIL: TestA (5.0s)\n",
	"apply error: server 2 apply out of order 5": "2026/01/02 03:04:05 mine\n" +
		"2026/01/02 03:04:05 apply error: server 2 apply out of order 5\n",
	"panic: runtime error: index out of range": "panic: runtime error: index out of range\n\ngoroutine 7 [running]:\n",
	"": "exit status 1\n",
}

func TestTheTestersMessageIsFoundInEachEdition(t *testing.T) {
	for want, output := range outputs {
		assert.Equal(t, want, lab.Run{Failed: true, Output: output}.Message())
		assert.Empty(t, lab.Run{Output: output}.Message(), "of a test that passed")
	}
	passed := lab.Run{Output: "Test: initial election ...\n" +
		"warning: term changed even though there were no failures  ... Passed --   3.1  3\n"}
	assert.Equal(t, []string{"term changed even though there were no failures"}, passed.Warnings())
}

const hang = `panic: test timed out after 2s

goroutine 1 [chan receive]:
testing.(*T).Run(0xc0, {0x5})
	/go/src/testing/testing.go:1751 +0x3ab

goroutine 8 [sync.Mutex.Lock, 2 minutes]:
sync.(*Mutex).Lock(...)
	/go/src/sync/mutex.go:46
6.5840/raft.(*Raft).RequestVote(0xc0, 0xc1)
	/lab/src/raft/raft.go:20 +0x45

goroutine 9 [sync.Mutex.Lock]:
6.5840/raft.(*Raft).RequestVote(0xc2, 0xc3)
	/lab/src/raft/raft.go:20 +0x45
created by 6.5840/raft.Make in goroutine 7
	/lab/src/raft/raft.go:99 +0x45

goroutine 10 [chan send]:
6.5840/raft.(*Raft).applier(0xc0)
	/lab/src/raft/apply.go:7 +0x1
6.5840/raft.(*config).start1(0xc0)
	/lab/src/raft/config.go:300 +0x1
`

func TestGoroutinesAreGroupedByTheStudentsLines(t *testing.T) {
	assert.Equal(t, []lab.Waiting{
		{Count: 1, State: "chan send", Frames: []lab.Frame{{Function: "(*Raft).applier", File: "apply.go", Line: 7}}},
		{Count: 2, State: "sync.Mutex.Lock", Frames: []lab.Frame{{Function: "(*Raft).RequestVote", File: "raft.go", Line: 20}}},
	}, (&lab.Folder{Raft: "/lab/src/raft"}).Waiting(hang))
}

func FuzzOutput(f *testing.F) {
	f.Add(hang)
	for _, output := range outputs {
		f.Add(output)
	}
	f.Fuzz(func(t *testing.T, output string) {
		run := lab.Run{Failed: true, Output: output}
		assert.Contains(t, output, run.Message())
		assert.NotEmpty(t, run.LastLines())
		assert.LessOrEqual(t, len(run.Warnings()), 3)
		for _, w := range (&lab.Folder{Raft: "raft"}).Waiting(output) {
			assert.NotEmpty(t, w.Frames)
		}
	})
}
