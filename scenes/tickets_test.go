package scenes

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/capturetest"
	"tabletop/internal/testkit/testsize"
)

// ticketStep is an item of a ticket's own list of what happens, and the stop that shows it.
type ticketStep struct{ step, stop, caption string }

var stepsOfTickets = map[string][]ticketStep{
	"kudu-3266": {
		{"A is the leader, B and C follow", "1", "A is elected in term 1"},
		{"A is paused", "4", "A is paused"},
		{"B becomes the leader", "5", "B is elected in term 2"},
		{"a table is created on B and C", "6", "B creates table-1"},
		{"A is resumed", "7", "A wakes"},
		{"B is paused meanwhile", "7", "B is paused"},
		{"A answers that the table does not exist", "8", "no table-1"},
		{"A steps down", "9", "steps down"},
		{"B resumes and leads", "10", "B is back"},
	},
	// These steps are the beginnings of the ticket's bullets.
	"kudu-3266-test": {
		{"A is the leader and B & C are followers", "1", "A leads"},
		{"A gets paused", "2", "pauses A"},
		{"B becomes the leader", "3", "B is elected"},
		{"Create table request", "5", "B and C are a majority, so table-1 is created"},
		{"Now A is resumed", "6", "resumes A"},
		{"While A is coming back up, B is paused", "7", "does not wait for A. Its next round pauses B"},
		{"C becomes candidate", "8", "C wants to lead"},
		{"C becomes candidate", "10", "and refuses"},
		{"Open table request", "12", "there is no table-1"},
		{"Moments later B resumes", "13", "A steps down"},
	},
	"kudu-1353-stuck-alter": {
		{"1: master 2 is elected", "4", "gets M2 elected"},
		{"2: the servers register with both", "4", "registered with both masters"},
		{"3: the tablet's leader is reported to master 2", "5", "Only M2 reads its report"},
		{"4: master 2 is killed, master 1 is elected again", "6", "M2 has crashed, and M1 is elected again"},
		{"5 and 6: master 1 cannot send the alter", "10", "nowhere to send the alter"},
		{"7: the reports are empty", "8", "no changes to report"},
		{"7: master 1 asks for no full report", "9", "M1 asks for no full report"},
		{"8: the alter makes no progress", "11", "the alter never left"},
		{"8: until the tablet's leader changes", "12", "the alter leaves"},
	},
}

func TestEveryStepOfATicketHasAStopOnThePath(t *testing.T) {
	for id, steps := range stepsOfTickets {
		r := run(t, find(t, id), Options{})
		require.True(t, r.AsDocumented, id)
		captions := map[string]string{}
		for _, position := range r.Path() {
			captions[r.StopLink(position)] = r.Stops[position-1].Caption
		}
		for _, s := range steps {
			assert.Contains(t, captions[s.stop], s.caption, "%s: %s", id, s.step)
		}
	}
}

func TestTheStuckAlterDoesNotDependOnTheSeed(t *testing.T) {
	sc := find(t, "kudu-1353-stuck-alter")
	for seed := range testsize.Seeds[uint64](8) {
		for variant, bad := range map[string]bool{"default": true, "hard-state": false} {
			r, err := sc.Result(Options{Variant: variant, Seed: seed + 1})
			require.NoError(t, err)
			assert.Equal(t, bad, r.Bad, "%s %d", variant, seed+1)
		}
	}
}

func ticketOf3266(t *testing.T) string {
	text, err := os.ReadFile(capturetest.Path(t, "seeds/kudu-3266.txt"))
	require.NoError(t, err)
	return string(text)
}

func TestTheRealTestHasEveryBulletOfItsTicketInOrder(t *testing.T) {
	bullets := regexp.MustCompile(`(?m)^ - (.*)$`).FindAllStringSubmatch(ticketOf3266(t), -1)
	steps := slices.CompactFunc(slices.Clone(stepsOfTickets["kudu-3266-test"]), func(a, b ticketStep) bool { return a.step == b.step })
	require.Len(t, steps, len(bullets))
	before := 0
	for i, s := range steps {
		assert.True(t, strings.HasPrefix(bullets[i][1], s.step), s.step)
		number, err := strconv.Atoi(s.stop)
		require.NoError(t, err)
		assert.LessOrEqual(t, before, number, s.step)
		before = number
	}
}

// Captions could be in the right order over a run that is not, so this reads the events of the last round.
func TestInTheRealTestTheVoteIsRefusedBeforeTheStaleAnswer(t *testing.T) {
	r := run(t, find(t, "kudu-3266-test"), Options{})
	var happened []string
	for _, e := range r.Trace.Events[r.Stops[4].Event+1:] {
		what := map[trace.Kind]string{
			trace.Pause: "is paused", trace.Resume: "is resumed", trace.PreCampaign: "campaigns", trace.VoteDenied: "refuses",
			trace.Return: "is told " + r.Trace.Text(e.Text), trace.StepDown: "steps down",
		}[e.Kind]
		if what == "" {
			continue
		}
		if what = r.Trace.Node(e.Node).Name + " " + what; what != "B refuses" && !slices.Contains(happened, what) {
			happened = append(happened, what)
		}
	}
	want := []string{
		"A is resumed", "B is paused", "C campaigns", "A refuses", "client is told NotFound", "B is resumed", "A steps down",
	}
	assert.Equal(t, want, slices.DeleteFunc(happened, func(what string) bool { return what == "client is told OK" }))
}

func TestKudusFixEndsTheFailuresOfTheTestButNotTheStaleAnswers(t *testing.T) {
	testsize.NeedsFull(t)
	sc := find(t, "kudu-3266-test")
	failures, stale := map[string]int{}, map[string]int{}
	for seed := range uint64(1000) {
		for _, variant := range []string{"default", "retry"} {
			r, err := sc.Result(Options{Variant: variant, Seed: seed + 1})
			require.NoError(t, err)
			if r.Bad {
				failures[variant]++
			}
			if r.Outcome == check.Anomaly {
				stale[variant]++
			}
		}
	}
	assert.Greater(t, failures["default"], 5)
	assert.Zero(t, failures["retry"])
	assert.Equal(t, stale["default"], stale["retry"])
}

// The test is there to catch the double sale of Paxos v1. With the rejected patch it no longer does.
func TestTheRejectedPatchPassesEvenWithTheOldPaxos(t *testing.T) {
	oldPaxos := []trace.Setting{{Key: "paxos", Value: "v1"}}
	for variant, want := range map[string]string{"default": "applied", "known-ring": "not applied: alice"} {
		for seed := range testsize.Seeds[uint64](3) {
			r := run(t, find(t, "cassandra-echo-race"), Options{Variant: variant, Seed: seed + 1, Settings: oldPaxos})
			operations := trace.Operations(r.Trace)
			bobsLast := operations[len(operations)-1]
			assert.Equal(t, want, r.Trace.Text(r.Trace.Events[bobsLast.End].Text), "%s %d", variant, seed+1)
		}
	}
}

func quotesOf(t *testing.T, id string) (quotes []trace.LogLine) {
	sc := find(t, id)
	for _, v := range sc.Variants {
		for _, stop := range run(t, sc, Options{Variant: v.ID}).Stops {
			quotes = append(quotes, stop.Quotes()...)
		}
	}
	return quotes
}

func assertQuotes(t *testing.T, line string, q trace.LogLine) {
	var excerpt strings.Builder
	for _, phrase := range q.Excerpt {
		excerpt.WriteString(phrase.Text)
	}
	for part := range strings.SplitSeq(excerpt.String(), "…") {
		assert.Contains(t, line, strings.TrimSpace(part))
	}
}

// The lessons shorten the ticket's lines, and write the masters' names in place of their uuids.
func TestQuotedLogLinesAreThoseOfTheTicket(t *testing.T) {
	const folder = "recorded/kudu-3266-log/"
	members, err := os.ReadFile(folder + "members.json")
	require.NoError(t, err)
	var byName map[string]struct{ UUID string }
	require.NoError(t, json.Unmarshal(members, &byName))
	log, err := os.ReadFile(folder + "ticket.log")
	require.NoError(t, err)

	quotes := quotesOf(t, "kudu-3266")
	require.Len(t, quotes, 2)
	for _, q := range quotes {
		line := strings.Split(string(log), "\n")[q.Line-1]
		assert.Contains(t, line, q.Stamp)
		assert.Contains(t, line, byName[q.Writer].UUID)
		for name, member := range byName {
			line = strings.ReplaceAll(line, member.UUID, name)
		}
		assertQuotes(t, line, q)
	}
}

func TestTheRealTestQuotesTheTicketsError(t *testing.T) {
	const failure = "Not found: Unable to open table: the table does not exist"
	assert.Contains(t, find(t, "kudu-3266-test").Text, "“"+failure+"”")
	assert.Contains(t, ticketOf3266(t), failure)
}

func TestAQuoteNamesItsSource(t *testing.T) {
	_, err := Parse("x.scene", []byte(preamble+"lead A\nstop ready A\ncaption A leads.\nquote : Becoming Leader\n"))
	assert.ErrorContains(t, err, "want FILE:LINE [WRITER TIME] : TEXT")
}

func TestTheStaleLeaderLeadsToTheRealTestAndThatToTheRecordings(t *testing.T) {
	leadsOf := func(id string) (ids []string) {
		for _, lead := range find(t, id).LeadsTo {
			ids = append(ids, lead.Scene)
		}
		return ids
	}
	assert.Equal(t, []string{"kudu-3266-test"}, leadsOf("kudu-3266"))
	assert.Equal(t, []string{"kudu-3266-log", "kudu-3266-recorded"}, leadsOf("kudu-3266-test"))
}

func TestFailoverTakesAtMostFiveMinutesWithItsCure(t *testing.T) {
	assert.LessOrEqual(t, find(t, "failover").Minutes(), 5)
}
