package scenes

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

// statedCause is what a lesson names as the cause of its failure.
type statedCause struct {
	lesson, variant, cause string
	masters                string // the bare script's masters, if they are not the lesson's
	// bare is a script for the lesson's cluster and settings that has the cause, and none of the lesson's other staging.
	bare, failure string
	// The cause is removed by a setting, or else by replacing a part of the script.
	setting string
	edit    [2]string
}

const (
	ordersAtM1  = "lead M1\nwait 3s\ncreate-table orders\nwait 3s\n"
	staleAnswer = "lead A\nwait 2s\nopen-table none masters=A\nwait 1s\nmark paused\npause A\nwait for ready leader since paused\n" +
		"create-table t masters=B,C\nwait 5s\nopen-table t masters=A\nwait 10ms\nresume A first=client\nwait 5s"
)

var statedCauses = []statedCause{
	{
		lesson: "kudu-3266", cause: "a woken leader answers from its memory, with no second pause",
		bare: staleAnswer, failure: "answered open t NotFound", setting: "read=read-index",
	},
	{
		lesson: "kudu-3266-test", cause: "the same, without earlier rounds",
		bare: staleAnswer, failure: "answered open t NotFound", setting: "read=read-index",
	},
	{
		lesson: "kudu-1353-stuck-alter", cause: "a leader that is elected again gets no full report, although it has missed none",
		bare:    ordersAtM1 + "lead M2\nwait 5s\nlead M1\nwait 5s\nalter-table orders rename-to sales within=15s\nwait 16s",
		failure: "answered rename orders sales TimedOut", setting: "full-report=new-leader",
	},
	{
		lesson: "kudu-1374", cause: "a new leader gets no full report, with no crash and no cut",
		bare:    ordersAtM1 + "fail-tasks M1\nalter-table orders add-column note STRING within=25s\nwait 1s\nlead M2\nwait 25s",
		failure: "answered alter orders TimedOut", setting: "full-report=new-leader",
	},
	{
		lesson: "kudu-422-masters", cause: "a new client finds no master",
		bare:    "lead M1\nwait 2s\ncreate-table orders by=alice\nwait 3s\ncrash M1\nwrite-row orders by=bob within=10s\nwait 11s",
		failure: "answered write orders TimedOut to bob",
		edit:    [2]string{"crash M1", "write-row orders by=bob\nwait 1s\ncrash M1"},
	},
	{
		lesson: "soft-state", masters: "M1", cause: "a master has lost its memory, with no staged election",
		bare:    ordersAtM1 + "crash M1\nwait 100ms\nmark back\nrestart M1\nwait for ready M1 since back\ncreate-table users\nwait 3s",
		failure: "answered create users REPLICATION_FACTOR_TOO_HIGH",
		edit:    [2]string{"crash M1\nwait 100ms\nmark back\nrestart M1\nwait for ready M1 since back", "pause M1\nwait 100ms\nresume M1"},
	},
	{
		lesson: "failover", cause: "servers send heartbeats only to the leader",
		bare:    "lead M1\nwait 3s\nmark paused\npause M1\nwait for ready leader since paused\nwait 15s\ncreate-table invoices\nwait 8s",
		failure: "answered create invoices REPLICATION_FACTOR_TOO_HIGH", setting: "tserver-heartbeats=all",
	},
	{
		lesson: "create-through-failover", variant: "today", cause: "the masters do not know which request made a table, with no crash",
		bare: "lead M1\nwait 3s\nmark asked\ncreate-table orders\nwait for received M1 create since asked\n" +
			"partition M1 client\nwait 1s\nheal\nwait 25s",
		failure: "answered create orders AlreadyPresent", setting: "result-cache=true",
	},
	{
		lesson: "kudu-1034", cause: "a timeout does not make the client leave a leader",
		bare:    ordersAtM1 + "workload orders every=500ms\nwait 2s\npause leader of orders #1\nwait 30s\nmark late\nwait 12s",
		failure: "answered write orders TimedOut since late", setting: "timeout-marks-failed=true",
	},
	{
		lesson: "cassandra-two-rings", cause: "a coordinator has an old ring, and its quorum misses the other one",
		bare: "join node4\nwait 30s\nlearn node4 node4 NORMAL\nlearn node1 node4\nlearn node2 node4\nlearn node3 node4\nwait 1s\n" +
			"forget node1 node4\npartition node4 node2\npartition node1 node3\n" +
			"insert 0 alice at=node4 by=alice commit=one\nwait 1s\ninsert 0 bob at=node1 by=bob commit=one\nwait 6s",
		failure: "answered insert 0 applied to bob", edit: [2]string{"forget node1 node4\n", ""},
	},
	{
		lesson: "cassandra-echo-race", variant: "retry", cause: "a healthy node counts as down, with no earlier sale",
		bare:    "wait 2ms\nforget node1 node4\nfilter node1 node3 prepare,propose,commit\ninsert 0 bob at=node1 by=bob commit=one\nwait 6s",
		failure: "answered insert 0 *Timeout*", setting: "participants=when-alive",
	},
}

// lessonWithScript returns a scene with the cluster, the variants' settings and the settings of a lesson, and with another script.
func lessonWithScript(t *testing.T, c statedCause, script string) *Scene {
	head, _, _ := strings.Cut(string(read(c.lesson+".scene")), "-- script --")
	if c.masters != "" {
		head = strings.Replace(head, "masters  M1 M2 M3", "masters "+c.masters, 1)
	}
	refersToScript := func(line string) bool {
		return strings.HasPrefix(line, "measure ") || strings.HasPrefix(line, "price ")
	}
	head = strings.Join(slices.DeleteFunc(strings.Split(head, "\n"), refersToScript), "\n")
	s, err := Parse(c.lesson, []byte(head+"-- script --\n"+script+"\n"))
	require.NoError(t, err)
	return s
}

func TestAStatedCauseAloneGivesTheFailureAndWithoutItThereIsNone(t *testing.T) {
	for _, c := range statedCauses {
		t.Run(c.lesson+": "+c.cause, func(t *testing.T) {
			seeds := testsize.Seeds[uint64](6)
			failures := func(script string, o Options) uint64 {
				tally := hunt(t, lessonWithScript(t, c, script+"\ncount "+c.failure+" : fails"), o, seeds)
				assert.Zero(t, tally.Refusing)
				return uint64(tally.Counts[0].Runs)
			}
			o := Options{Variant: c.variant}
			with := failures(c.bare, o)
			t.Logf("%d of %d seeds fail with the cause", with, seeds)
			assert.Greater(t, 2*with, seeds)

			without := c.bare
			if key, value, isSetting := strings.Cut(c.setting, "="); isSetting {
				o.Settings = []trace.Setting{{Key: key, Value: value}}
			} else {
				require.Contains(t, c.bare, c.edit[0])
				without = strings.Replace(c.bare, c.edit[0], c.edit[1], 1)
			}
			assert.Zero(t, failures(without, o))
		})
	}
}

// The lesson's own staging does not cause the failure either.
func TestALessonsRunWithoutItsStatedCauseEndsWell(t *testing.T) {
	testsize.NeedsFull(t)
	for _, c := range statedCauses {
		key, value, isSetting := strings.Cut(c.setting, "=")
		if !isSetting {
			continue
		}
		refusals := func(o Options) (count int) {
			r := run(t, find(t, c.lesson), o)
			for _, op := range trace.Operations(r.Trace) {
				if result := r.Trace.Text(r.Trace.Events[max(0, op.End)].Text); op.End >= 0 && isFailure(c, result) {
					count++
				}
			}
			return count
		}
		o := Options{Variant: c.variant}
		if c.lesson == "cassandra-echo-race" {
			o.Variant = ""
		}
		with := refusals(o)
		o.Settings = []trace.Setting{{Key: key, Value: value}}
		assert.Less(t, refusals(o), with, c.lesson)
	}
}

// isFailure reports whether a result is the one that the cause's condition names. Only that word has capital letters.
func isFailure(c statedCause, result string) bool {
	isResult := func(word string) bool {
		return word != strings.ToLower(word) && strings.Contains(result, strings.Trim(word, "*"))
	}
	return slices.ContainsFunc(strings.Fields(c.failure), isResult)
}

func TestEveryListedLessonOfATicketHasItsCauseTested(t *testing.T) {
	tickets := []string{"KUDU-3266", "KUDU-1353", "KUDU-422", "CASSANDRA-17461", "KUDU-1034", "KUDU-1374"}
	for _, sc := range Outlines() {
		isTested := slices.ContainsFunc(statedCauses, func(c statedCause) bool { return c.lesson == sc.ID })
		assert.True(t, isTested || sc.Unlisted || sc.Sandbox || !slices.Contains(tickets, sc.Source), sc.ID)
	}
}
