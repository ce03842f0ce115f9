package realetcd

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/internal/account/advice"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/source"
)

// nextSteps replays the logs so far, and returns all advice in the report.
func (c *cluster) nextSteps(t require.TestingT) (steps []string) {
	var files []source.File
	for _, m := range c.members {
		log, err := os.ReadFile(m.log)
		require.NoError(t, err)
		files = append(files, source.File{Name: m.name + ".log", Size: int64(len(log)), ReaderAt: bytes.NewReader(log)})
	}
	imported, err := replay.Read(files, formats.All())
	require.NoError(t, err)
	for _, incident := range imported.Report.Incidents {
		if incident.NextStep != nil {
			steps = append(steps, incident.NextStep.Text)
		}
	}
	for _, end := range imported.Report.AtEnd {
		if end.NextStep != nil {
			steps = append(steps, end.NextStep.Text)
		}
	}
	return steps
}

// awaitAdvice waits until the logs show enough for a next step with the given words, and returns that step.
func (c *cluster) awaitAdvice(words string) (step string) {
	c.eventually(func(t *assert.CollectT) {
		steps := c.nextSteps(t)
		i := slices.IndexFunc(steps, func(step string) bool { return strings.Contains(step, words) })
		require.GreaterOrEqual(t, i, 0, "the advice is %q", steps)
		step = steps[i]
	})
	return step
}

var etcdctlCommand = regexp.MustCompile("`etcdctl ([^`]*)`")

// runAsPrinted runs each etcdctl command of a step, and returns their output. It fills in only the placeholders, and
// a command for one endpoint goes to member m.
func (c *cluster) runAsPrinted(step string, m *member) (printed string) {
	c.t.Helper()
	commands := etcdctlCommand.FindAllStringSubmatch(step, -1)
	require.NotEmpty(c.t, commands, step)
	fill := strings.NewReplacer("ENDPOINTS", c.endpoints(), "ENDPOINT", m.clientURL, "KEY", "old/0")
	for _, command := range commands {
		printed += c.insist(strings.Fields(fill.Replace(command[1]))...)
	}
	return printed
}

// state is what a next step must leave as it was.
type state struct {
	Revisions []int64 // There is one for each running member.
	Members   []string
	Alarms    []string
}

func (c *cluster) revisions() (all []int64) {
	var endpoints []struct {
		Status struct{ Header struct{ Revision int64 } }
	}
	require.NoError(c.t, json.Unmarshal([]byte(c.insist("endpoint", "status", "-w=json", "--endpoints="+c.endpoints())), &endpoints))
	for _, e := range endpoints {
		all = append(all, e.Status.Header.Revision)
	}
	return all
}

// state reads the cluster's state. A majority must be running, or etcd does not list its alarms.
func (c *cluster) state() state {
	sortedLines := func(args ...string) []string {
		return slices.Sorted(strings.Lines(c.insist(append(args, "--endpoints="+c.endpoints())...)))
	}
	s := state{Members: sortedLines("member", "list"), Alarms: sortedLines("alarm", "list")}
	c.eventually(func(t *assert.CollectT) { // A follower may not have applied the last write yet.
		s.Revisions = c.revisions()
		assert.Equal(t, slices.Min(s.Revisions), slices.Max(s.Revisions))
	})
	return s
}

// withAlarm returns a cluster that has run out of space, so that a command has an alarm that it could disarm.
func withAlarm(t *testing.T) *cluster {
	c := startCluster(t, "--quota-backend-bytes=500000")
	large := strings.Repeat("x", 100_000)
	for i := 0; ; i++ {
		require.Less(t, i, 1000, "the quota is never reached")
		refusal, _ := etcdctl("put", fmt.Sprint("large/", i), large, "--endpoints="+c.members[0].clientURL)
		if strings.Contains(refusal, "database space exceeded") {
			break
		}
	}
	c.eventually(func(t *assert.CollectT) { assert.Contains(t, c.ctl(c.members[0], "alarm", "list"), "NOSPACE") })
	return c
}

func TestEveryCommandOfEtcdctlRunsAndChangesNothing(t *testing.T) {
	c := withAlarm(t)
	m1 := c.members[0]
	assert.Contains(t, c.runAsPrinted(c.awaitAdvice("dbSizeInUse"), m1), `"dbSizeInUse"`)

	before, tried := c.state(), 0
	for problem := range claim.Problems {
		step := advice.NextStep(claim.Situation{Advice: claim.Advice(problem)}, func(claim.Nodes) string { return "m1" })
		if step == nil || !etcdctlCommand.MatchString(step.Text) {
			continue
		}
		c.runAsPrinted(step.Text, m1)
		assert.Equal(t, before, c.state(), step.Text)
		tried++
	}
	assert.Greater(t, tried, 10)

	// These are the negative controls.
	c.runAsPrinted("`etcdctl del KEY --endpoints=ENDPOINT`", m1)
	assert.NotEqual(t, before.Revisions, c.state().Revisions)
	c.runAsPrinted("`etcdctl alarm disarm --endpoints=ENDPOINTS`", m1)
	assert.NotEqual(t, before.Alarms, c.state().Alarms)
	c.runAsPrinted("`etcdctl member add m4 --learner --peer-urls="+freeURL(t)+" --endpoints=ENDPOINTS`", m1)
	assert.NotEqual(t, before.Members, c.state().Members)
}

// withEmptiedMajority stops a cluster, and starts m1 and m2 again on empty directories.
func withEmptiedMajority(t *testing.T) (c *cluster, m1, m3 *member) {
	c = startCluster(t)
	c.kill(c.members...)
	emptied := c.members[:2]
	for _, m := range emptied {
		require.NoError(t, os.RemoveAll(m.dir))
	}
	c.start(emptied...)
	for i := range 2 * oldKeys {
		c.ctl(emptied[0], "put", fmt.Sprint("since/", i), "1")
	}
	return c, c.members[0], c.members[2]
}

func TestTheAdviceShowsThatAnEmptiedMajorityLacksTheKeys(t *testing.T) {
	c, m1, m3 := withEmptiedMajority(t)
	step := c.awaitAdvice("can overwrite the earlier data on m3")
	assert.NotContains(t, c.runAsPrinted(step, m1), oldValue)

	require.Contains(t, step, "start no member")
	c.start(m3)
	c.ctl(m1, "put", "after", "1")
	assert.Zero(t, c.countOldKeys(m1), "starting the third member does not bring the keys back")
}

func TestTheAdviceForALoneSurvivorRunsWithoutAMajority(t *testing.T) {
	c := startCluster(t)
	survivor := c.members[2]
	assert.NotContains(t, fmt.Sprint(c.nextSteps(t)), "Keep a copy", "the cluster is healthy")
	c.kill(c.members[:2]...)

	before := c.revisions()
	assert.Contains(t, c.runAsPrinted(c.awaitAdvice("may have the only copy"), survivor), survivor.clientURL)
	assert.Equal(t, before, c.revisions())
}

func TestALostMajorityRecoversAsTheAdviceSays(t *testing.T) {
	c := startCluster(t)
	m1, m2, m3 := c.members[0], c.members[1], c.members[2]
	c.kill(m3)
	c.ctl(m1, "put", "last", "missed-by-m3")
	c.kill(m1, m2)
	c.start(m3)
	c.awaitAdvice("with intact data, the cluster recovers by itself")

	c.start(m1)
	assert.Contains(t, c.ctl(m3, "get", "last"), "missed-by-m3")
}

func TestTheAdviceShowsWhichMemberIsCorrupt(t *testing.T) {
	c := startCluster(t)
	m1, m3 := c.members[0], c.members[2]
	id := c.idOf(m3)
	c.kill(m3)
	database := filepath.Join(m3.dir, "member/snap/db")
	intact, err := os.ReadFile(database)
	require.NoError(t, err)
	damaged := bytes.ReplaceAll(intact, []byte(oldValue), bytes.ToUpper([]byte(oldValue)))
	require.NoError(t, os.WriteFile(database, damaged, 0o600))
	// Only the leader compares hashes. With m3 as the leader, the alarm names the healthy members.
	c.flags = []string{"--experimental-corrupt-check-time=1s"}
	c.start(m3)
	c.insist("move-leader", id, "--endpoints="+c.endpoints())
	step := c.awaitAdvice("Do not disarm")
	c.eventually(func(t *assert.CollectT) { assert.Contains(t, c.ctl(m1, "alarm", "list"), "CORRUPT") })

	printed := c.runAsPrinted(step, m1)
	assert.Contains(t, printed, "CORRUPT")
	assert.Contains(t, printed, `"revision":`)
	hashes := regexp.MustCompile(`"hash":\d+`).FindAllString(printed, -1)
	require.Len(t, hashes, 3)
	assert.Equal(t, hashes[0], hashes[1])
	assert.NotEqual(t, hashes[0], hashes[2])
	assert.Contains(t, c.ctl(m1, "alarm", "list"), "CORRUPT")
}
