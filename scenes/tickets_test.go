package scenes

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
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
	"kudu-1353-stuck-alter": {
		{"1: master 1 is elected for term 1", "1", "M1 leads term 1"},
		{"1: master 2 is elected for term 2", "2", "gets M2 elected in term 2"},
		{"1: master 1 steps down", "2", "M1 steps down"},
		{"2: the servers register with both", "3", "registered with both M1 and M2"},
		{"3: the tablet's leader is reported to master 2", "4", "report that to M2"},
		{"4: master 2 is killed, master 1 is elected for term 3", "7", "M2 has crashed, and M1 is elected again, in term 3"},
		{"5 and 6: master 1 cannot send the alter", "8", "does not know where to send it"},
		{"7: the reports are empty", "9", "no changes to report"},
		{"7: master 1 asks for no full report", "10", "M1 does not ask for a full report"},
		{"8: the alter makes no progress", "11", "The alter has never left M1"},
		{"8: until the tablet's leader changes", "12", "the alter is finally sent"},
	},
}

func TestEveryStepOfATicketHasAStopOnThePath(t *testing.T) {
	for id, steps := range stepsOfTickets {
		r := run(t, find(t, id), Options{}).WithNamedStops()
		require.True(t, r.AsDocumented, id)
		captions := map[string]string{}
		for _, position := range r.Path() {
			captions[r.StopLabel(position)] = r.Stops[position-1].Caption
		}
		for _, s := range steps {
			assert.Contains(t, captions[s.stop], s.caption, "%s: %s", id, s.step)
		}
	}
}

func TestTheStuckAlterDoesNotDependOnTheSeed(t *testing.T) {
	sc := find(t, "kudu-1353-stuck-alter")
	for seed := range seedsOf(8, 100) {
		for variant, bad := range map[string]bool{"default": true, "hard-state": false} {
			r, err := sc.Result(Options{Variant: variant, Seed: seed + 1})
			require.NoError(t, err)
			assert.Equal(t, bad, r.Bad, "%s %d", variant, seed+1)
		}
	}
}

// The lesson shortens the ticket's lines, and writes the masters' names in place of their uuids.
func TestQuotedLinesAreThoseOfTheTicket(t *testing.T) {
	const folder = "recorded/kudu-3266-log/"
	members, err := os.ReadFile(folder + "members.json")
	require.NoError(t, err)
	var byName map[string]struct{ UUID string }
	require.NoError(t, json.Unmarshal(members, &byName))

	var quotes []trace.LogLine
	for _, stop := range run(t, find(t, "kudu-3266"), Options{}).WithNamedStops().Stops {
		quotes = append(quotes, stop.Quotes()...)
	}
	require.Len(t, quotes, 2)
	for _, q := range quotes {
		log, err := os.ReadFile(folder + q.File)
		require.NoError(t, err)
		line := strings.Split(string(log), "\n")[q.Line-1]
		assert.Contains(t, line, q.Stamp)
		assert.Contains(t, line, byName[q.Writer].UUID)
		for name, member := range byName {
			line = strings.ReplaceAll(line, member.UUID, name)
		}
		for _, phrase := range q.Excerpt {
			for part := range strings.SplitSeq(phrase.Text, "…") {
				assert.Contains(t, line, strings.TrimSpace(part))
			}
		}
	}
}

func TestAQuoteNamesItsSource(t *testing.T) {
	_, err := Parse("x.scene", []byte(preamble+"lead A\nstop ready A\ncaption A leads.\nquote : Becoming Leader\n"))
	assert.ErrorContains(t, err, "want FILE:LINE WRITER TIME : TEXT")
}

func TestALessonThatWasDoneCountsForItsSuccessor(t *testing.T) {
	assert.Equal(t, "kudu-1353", find(t, "kudu-1353-stuck-alter").Replaces())
	assert.True(t, find(t, "kudu-1353").Unlisted)
	assert.Equal(t, []string{"kudu-1353", "kudu-1353-stuck-alter"}, WithSuccessors([]string{"kudu-1353"}))
	assert.Equal(t, []string{"soft-state"}, WithSuccessors([]string{"soft-state"}))
}

func TestTheRefusedVoteIsToldBehindTheEnding(t *testing.T) {
	leads := find(t, "kudu-3266").LeadsTo
	require.Len(t, leads, 1)
	assert.Regexp(t, `reads a request for its vote.*\n.*\n.*refusal\. It is inferred`, find(t, leads[0].Scene).Text)
}
