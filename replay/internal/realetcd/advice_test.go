package realetcd

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay"
	"tabletop/replay/formats"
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

// operator follows a next step from its beginning to its end, so a test fails if the step lacks an instruction or has
// it too late.
type operator struct {
	*cluster
	unread   string
	snapshot string
}

// awaitAdvice waits until the logs show enough for a next step with the given words.
func (c *cluster) awaitAdvice(words string) *operator {
	o := &operator{cluster: c, snapshot: c.newPath("snapshot")}
	c.eventually(func(t *assert.CollectT) {
		steps := c.nextSteps(t)
		for _, step := range steps {
			if strings.Contains(step, words) {
				o.unread = step
			}
		}
		assert.NotEmpty(t, o.unread, "the advice is %q", steps)
	})
	return o
}

func (o *operator) reads(words string) {
	o.t.Helper()
	require.Contains(o.t, o.unread, words)
	_, o.unread, _ = strings.Cut(o.unread, words)
}

// runs fills in and runs the step's next command with the given verb. A command for one endpoint goes to member m.
func (o *operator) runs(verb string, m *member) string {
	o.t.Helper()
	command := regexp.MustCompile("`etcdctl (" + verb + "[^`]*)`").FindStringSubmatch(o.unread)
	require.NotNil(o.t, command, "no %s in %q", verb, o.unread)
	o.reads(command[0])
	fill := strings.NewReplacer("ENDPOINTS", o.endpoints(), "ENDPOINT", m.clientURL, "FILE", o.snapshot, "KEY", "old/0",
		"REVISION", fmt.Sprint(oldKeys+1))
	return o.insist(strings.Fields(fill.Replace(command[1]))...)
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

func TestAnEmptiedMajority(t *testing.T) {
	c, m1, m3 := withEmptiedMajority(t)
	o := c.awaitAdvice("keep m3 stopped")
	assert.NotContains(t, fmt.Sprint(c.nextSteps(t)), "Bring back")
	assert.NotContains(t, o.runs("get", m1), oldValue)
	o.reads("Keep a copy of every data directory")
	copied := c.copyDirectory(m3)
	o.reads("member/snap/db with --skip-hash-check, into new directories for all members")
	c.restore(filepath.Join(copied, "member/snap/db"), "--skip-hash-check")
	c.requireRecovered()
	assert.NotContains(t, fmt.Sprint(c.nextSteps(t)), "earlier data", "the restored members have one history")
}

// This is the unsafe twin of the test above.
func TestStartingTheThirdMemberDoesNotBringTheKeysBack(t *testing.T) {
	c, m1, m3 := withEmptiedMajority(t)
	c.start(m3)
	c.awaitAdvice("can overwrite the earlier data on m3")
	assert.Zero(t, c.countOldKeys(m1))
}

func TestALoneSurvivor(t *testing.T) {
	c := startCluster(t)
	survivor := c.members[2]
	assert.NotContains(t, fmt.Sprint(c.nextSteps(t)), "Keep a copy", "the cluster is healthy")
	c.kill(c.members[:2]...)

	o := c.awaitAdvice("without a majority")
	o.runs("endpoint status", survivor)
	o.reads("Keep a copy of every data directory")
	o.runs("snapshot save", survivor)
	o.reads("restore the newest snapshot into new directories for all members")
	c.restore(o.snapshot)
	c.requireRecovered()
}

// replace follows etcd's procedure for replacing a member.
func (c *cluster) replace(m *member, id string) {
	c.kill(m)
	m.dir = c.newPath("replaced")
	c.ctl(c.members[0], "member", "remove", id)
	c.ctl(c.members[0], "member", "add", m.name, "--peer-urls="+m.peerURL)
	c.flags = append(c.flags, "--initial-cluster-state=existing")
	c.start(m)
}

func TestAMemberThatLostItsDisk(t *testing.T) {
	c := startCluster(t)
	m1, m3 := c.members[0], c.members[2]
	id := c.idOf(m3)
	c.kill(m3)

	o := c.awaitAdvice("Bring back m3 only if")
	o.runs("endpoint status", m1)
	o.reads("its data is lost")
	o.runs("snapshot save", m1)
	o.reads("follow the procedure for replacing it")
	c.replace(m3, id)
	c.requireRecovered()
	assert.NotContains(t, fmt.Sprint(c.nextSteps(t)), "earlier data")
}

func TestACorruptMember(t *testing.T) {
	c := startCluster(t)
	m1, m3 := c.members[0], c.members[2]
	id := c.idOf(m3)
	c.kill(m3)
	database := filepath.Join(m3.dir, "member/snap/db")
	intact, err := os.ReadFile(database)
	require.NoError(t, err)
	damaged := bytes.ReplaceAll(intact, []byte(oldValue), bytes.ToUpper([]byte(oldValue)))
	require.NoError(t, os.WriteFile(database, damaged, 0o600))
	// Only the leader compares hashes. With m3 as the leader, its log shows that the two others agree.
	c.flags = []string{"--experimental-corrupt-check-time=1s"}
	c.start(m3)
	c.flags = nil
	c.insist("move-leader", id, "--endpoints="+c.endpoints())

	o := c.awaitAdvice("replace only the member that differs")
	c.eventually(func(t *assert.CollectT) { assert.Contains(t, c.ctl(m1, "alarm", "list"), "CORRUPT") })
	o.runs("alarm list", m1)
	o.runs("endpoint hashkv", m1)
	o.reads("Keep a copy of every member's data directory")
	o.reads("replace only the member that differs")
	c.replace(m3, id)
	c.eventually(func(t *assert.CollectT) {
		refusal, _ := etcdctl("put", "early", "1", "--endpoints="+m1.clientURL)
		assert.Contains(t, refusal, "corrupt cluster", "the replacement alone does not end the alarm")
	})
	o.runs("alarm disarm", m1)
	c.requireRecovered()
}
