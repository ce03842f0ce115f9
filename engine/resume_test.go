package engine

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

// script runs each line as a command. A line that is a duration lets that much time pass instead.
func (c *Cluster) script(t require.TestingT, lines ...string) {
	for _, line := range lines {
		if d, err := trace.ParseDuration(line); err == nil {
			c.until(c.Now() + d)
		} else {
			c.do(t, line)
		}
	}
}

func TestWhoIsReadFirstDecidesTheStaleAnswer(t *testing.T) {
	testsize.NeedsFull(t)
	const seeds = 100
	for _, test := range []struct {
		read, resume string
		least, most  int
	}{
		{"local", "resume A first=client", 95, seeds},
		{"local", "resume A first=leader", 0, 0},
		{"local", "resume A", 0, 0},
		{"read-index", "resume A first=client", 0, 0},
		{"clock-lease", "resume A first=client", 0, 0},
	} {
		stale := 0
		for seed := uint64(1); seed <= seeds; seed++ {
			c := newCluster(t, seed, trace.Setting{Key: "read", Value: test.read}, trace.Setting{Key: "machine", Value: "idle"})
			c.script(t, "lead A", "1s", "pause A", "8s", "create-table t", "2s", "open-table t masters=A", "200ms")
			c.script(t, test.resume, "1s")
			require.False(t, c.leads(1), "the other connections are read afterwards")
			if answers := c.answers(); answers["create t"] == "OK" && answers["open t"] == "NotFound" {
				stale++
			}
		}
		assert.GreaterOrEqual(t, stale, test.least, test)
		assert.LessOrEqual(t, stale, test.most, test)
	}
}

func TestTheFirstSenderIsReadFirstAndNoOtherStarves(t *testing.T) {
	requests := map[string]string{"kudu": "open-table t masters=A", "etcd": "put x 1 at=A", "cassandra": "read 0 at=A"}
	testsize.Check(t, func(t *rapid.T) {
		name := rapid.SampledFrom([]string{"kudu", "etcd", "cassandra"}).Draw(t, "system")
		system, err := FindSystem(name)
		require.NoError(t, err)
		nodes := map[string][]string{system.Kinds[0].Name: {"A", "B", "C"}, "clients": {"client"}}
		c, err := New(Config{System: name, Nodes: nodes, Header: trace.Header{Seed: rapid.Uint64Range(1, 1e6).Draw(t, "seed")}})
		require.NoError(t, err)
		c.script(t, "3s")
		// Let A finish its current work first, because a thread would complete that before any other message after the
		// resume.
		for len(c.system.Process(1).Unread()) > 0 {
			c.Step()
		}
		c.script(t, "pause A", "4s", requests[name], "50ms")
		first := rapid.SampledFrom([]string{"B", "C", "client"}).Draw(t, "first")
		sender, _ := c.Resolve(first)
		waiting := c.system.Process(1).Unread()
		require.NotEmpty(t, waiting)
		ofSender := c.system.Network().Pending(sender, 1, waiting)
		from := c.last()
		c.script(t, "resume A first="+first)
		if rapid.Bool().Draw(t, "interrupted") {
			c.script(t, "100us", "pause A", "1ms", "resume A first="+first)
		}
		c.script(t, "1s")

		for _, m := range waiting {
			require.NotContains(t, c.system.Process(1).Unread(), m)
		}
		for _, e := range c.record.Events()[from:] {
			if e.Kind == trace.Receive && e.Node == 1 && len(ofSender) > 0 {
				require.Equal(t, sender, e.Peer)
				break
			}
		}
	})
}

func TestMistakesInAResume(t *testing.T) {
	c := newCluster(t, 1)
	c.script(t, "1s", "pause A")
	before := c.last()
	for text, want := range map[string]string{
		"resume A first=nobody":         `unknown node "nobody": want one of A, B, C, client`,
		"resume A first=A":              "A is the node that is resumed",
		"resume A first=paused":         "A is the node that is resumed",
		"resume A first=":               "want resume NODE… [first=SENDER]",
		"resume A late=soon":            "want a duration of up to 10m",
		"resume A late=11m":             "want a duration of up to 10m",
		"resume late=1s":                "want resume NODE…",
		"resume A first=client late=1s": "want resume NODE…",
		"resume A late=1s first=client": "want resume NODE…",
		"resume A client":               "is not paused",
		"resume B first=client":         "B is not paused",
		"resume A first=old-leader":     "no leader has been followed",
	} {
		command, err := ParseCommand(text)
		require.NoError(t, err)
		assert.ErrorContains(t, c.Do(command), want)
	}
	assert.Equal(t, before, c.last())
}

func TestALateProcessReadsNothingUntilItsDelayIsOver(t *testing.T) {
	answersAfter := func(resume string, waits ...string) map[string]string {
		c := newCluster(t, 1, trace.Setting{Key: "machine", Value: "idle"})
		c.script(t, "lead A", "1s", "pause A", "open-table t masters=A", "10ms", resume)
		c.script(t, waits...)
		return c.answers()
	}
	assert.Equal(t, "NotFound", answersAfter("resume A", "400ms")["open t"])
	assert.Empty(t, answersAfter("resume A late=500ms", "400ms")["open t"])
	assert.Equal(t, "NotFound", answersAfter("resume A late=500ms", "600ms")["open t"])
	assert.Empty(t, answersAfter("resume A late=500ms", "100ms", "pause A", "1s")["open t"], "a new pause holds")
}
