package operator_test

import (
	"bytes"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"tabletop/engine/operator"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/scenes"
)

const (
	etcd = `system etcd
-- cluster --
members A B C
joining D
clients client
-- variants --
default clean linearizable A cluster.
-- script --
lead A
wait 2s
put x 1
wait 1s
`
	kudu = `system kudu
-- cluster --
masters M1 M2 M3
servers ts-1 ts-2 ts-3
clients client
-- variants --
default clean linearizable machine=idle A cluster.
-- script --
lead M1
wait 3s
create-table orders hash=3
lead ts-1 of orders #1
lead ts-1 of orders #2
lead ts-2 of orders #3
wait 3s
`
)

func withoutPreVote() string {
	return strings.Replace(etcd, "A cluster.", "prevote=false A cluster.", 1)
}

// traceOf runs a scene, to whose script some commands are added.
func traceOf(t *testing.T, scene, commands string) *trace.Trace {
	t.Helper()
	script := strings.ReplaceAll(strings.TrimPrefix(commands, "nothing, "), ", ", "\n")
	parsed, err := scenes.Parse("own.scene", []byte("-- scene --\nid own\ntitle Own\n"+scene+script+"\n"))
	require.NoError(t, err)
	run, err := parsed.Run(scenes.Options{Details: true})
	require.NoError(t, err)
	require.Empty(t, run.Refused)
	return run.Trace
}

// viewAfter returns the tool's view at the end of such a run.
func viewAfter(t *testing.T, scene, commands string) operator.Output {
	t.Helper()
	cursor := traceOf(t, scene, commands).Cursor()
	cursor.SeekTime(cursor.Trace().End())
	return operator.At(new(query.Index).At(cursor))
}

// printed returns a view as text, with a bar between the cells of a row.
func printed(v operator.Output) string {
	var lines []string
	for _, section := range v.Sections {
		lines = append(lines, section.Title, " "+strings.Join(section.Columns, " | "))
		for _, row := range slices.Concat(section.Rows, section.Lines) {
			lines = append(lines, " "+strings.Join(row.Cells, " | "))
		}
	}
	return strings.Join(lines, "\n") + "\n"
}

// eachRecorded calls compare with the output of the real tool, in which addresses are replaced by the model's names, and with
// that of the model.
func eachRecorded(t *testing.T, file, scene, wait string, compare func(t *testing.T, real, model string)) {
	archive, err := txtar.ParseFile("testdata/" + file)
	require.NoError(t, err)
	require.NotEmpty(t, archive.Files)
	for _, recorded := range archive.Files {
		t.Run(recorded.Name, func(t *testing.T) {
			names, real, _ := strings.Cut(string(recorded.Data), "\n")
			for pair := range strings.FieldsSeq(names) {
				name, address, _ := strings.Cut(pair, "=")
				real = strings.ReplaceAll(real, address, name)
			}
			model := printed(viewAfter(t, scene, recorded.Name+", wait "+wait))
			t.Log(model)
			compare(t, real, model)
		})
	}
}

// matches returns the groups of each match of a pattern, joined and sorted.
func matches(text, pattern string) (all []string) {
	for _, groups := range regexp.MustCompile("(?m)"+pattern).FindAllStringSubmatch(text, -1) {
		all = append(all, strings.Join(groups[1:], " "))
	}
	slices.Sort(all)
	return all
}

// either hides which of two nodes is named. Chance decides which follower wins an election.
func either(names []string, a, b string) (all []string) {
	for _, name := range names {
		all = append(all, strings.NewReplacer(a, "a follower", b, "a follower").Replace(name))
	}
	slices.Sort(all)
	return all
}

// column returns the cell that each member's row has in a column of etcdctl's table.
func column(output, name string) map[string]string {
	cells, at := map[string]string{}, -1
	for line := range strings.Lines(strings.ReplaceAll(output, ":2379", "")) {
		row := strings.Split(strings.TrimPrefix(line, "|"), "|")
		for i := range row {
			row[i] = strings.TrimSpace(row[i])
		}
		if row[0] == "ENDPOINT" {
			at = slices.Index(row, name)
		} else if at > 0 && at < len(row) {
			cells[row[0]] = row[at]
		}
	}
	return cells
}

// having returns the members whose cell in a column has a text.
func having(output, name, text string) []string {
	cells := column(output, name)
	maps.DeleteFunc(cells, func(_, cell string) bool { return cell != text })
	return slices.Sorted(maps.Keys(cells))
}

// inHighestTerm returns the members with the highest RAFT TERM. The terms themselves depend on earlier elections.
func inHighestTerm(t *testing.T, output string) []string {
	highest := 0
	for _, cell := range column(output, "RAFT TERM") {
		term, err := strconv.Atoi(cell)
		require.NoError(t, err)
		highest = max(highest, term)
	}
	return having(output, "RAFT TERM", strconv.Itoa(highest))
}

func TestEndpointStatusAgreesWithRealEtcd(t *testing.T) {
	compare := func(t *testing.T, real, model string) {
		const failure = `Failed to get the status of endpoint (\w+).* (\(.*\))$`
		assert.Equal(t, matches(real, failure), matches(model, failure))
		assert.Equal(t, column(real, "ERRORS"), column(model, "ERRORS"))
		assert.Equal(t, having(real, "IS LEARNER", "true"), having(model, "IS LEARNER", "true"))
		assert.Equal(t, inHighestTerm(t, real), inHighestTerm(t, model))
		rival := "C"
		if strings.HasSuffix(t.Name(), "restart_A_B") {
			rival = "A"
		}
		assert.Equal(t, either(having(real, "IS LEADER", "true"), "B", rival), either(having(model, "IS LEADER", "true"), "B", rival))
	}
	eachRecorded(t, "etcdctl.txt", etcd, "6s", compare)
	eachRecorded(t, "etcdctl-without-pre-vote.txt", withoutPreVote(), "6s", compare)
}

func TestRaftTermRisesOnlyWithAnAppliedEntry(t *testing.T) {
	cutOff := viewAfter(t, withoutPreVote(), "split C, wait 6s")
	assert.Equal(t, map[string]string{"A": "1", "B": "1", "C": "1"}, column(printed(cutOff), "RAFT TERM"))
	assert.Regexp(t, `C is in term [3-9], but RAFT TERM`, cutOff.Unseen)

	healed := viewAfter(t, withoutPreVote(), "split C, wait 6s, heal, wait 6s")
	assert.Empty(t, having(printed(healed), "RAFT TERM", "1"))
	assert.Equal(t, []string{"A", "B", "C"}, inHighestTerm(t, printed(healed)))
	assert.NotContains(t, healed.Unseen, "RAFT TERM")
}

func TestASnapshotBringsItsTerm(t *testing.T) {
	scene := strings.Replace(etcd, "A cluster.", "snapshot-count=2 snapshot-catchup-entries=1 A cluster.", 1)
	written := traceOf(t, scene, "crash C, lead B, wait 1s"+strings.Repeat(", put x 2, wait 100ms", 6)+", restart C, wait 2s")
	var file bytes.Buffer
	require.NoError(t, trace.Write(&file, written))
	read, err := trace.Read(&file)
	require.NoError(t, err)
	for _, run := range []*trace.Trace{written, read} {
		cursor := run.Cursor()
		cursor.SeekTime(run.End())
		state := new(query.Index).At(cursor)
		log := state.Log(run.Lookup("C"), run.MainGroup())
		require.Equal(t, log.Last, log.Restored, "no entry follows the snapshot")
		assert.Equal(t, map[string]string{"A": "2", "B": "2", "C": "2"}, column(printed(operator.At(state)), "RAFT TERM"))
	}
}

func TestALearnerIsNeverPrintedAsAVoter(t *testing.T) {
	run := traceOf(t, etcd, "wait 3s, member-add D learner, wait 1s, restart D, wait 1s, crash D, restart D, wait 1s, "+
		"member-remove D, wait 1s, member-add D learner, wait 1s, restart D, wait 1s")
	var printedAs []string
	index, cursor := new(query.Index), run.Cursor()
	for event := range trace.EventID(len(run.Events)) {
		cursor.Seek(event)
		printedAs = append(printedAs, column(printed(operator.At(index.At(cursor))), "IS LEARNER")["D"])
	}
	assert.Equal(t, []string{"", "true", "", "true", "", "true"}, slices.Compact(printedAs))
}

func TestAMemberThatCampaignsSaysAtOnceThatItHasNoLeader(t *testing.T) {
	run := traceOf(t, etcd, "wait 3s, crash A, wait 5s")
	index, cursor, campaigns := new(query.Index), run.Cursor(), 0
	for event, e := range run.Events {
		cursor.Seek(trace.EventID(event))
		if state := index.At(cursor); e.Kind == trace.PreCampaign && state.Announced(e.Node) {
			campaigns++
			assert.Contains(t, having(printed(operator.At(state)), "ERRORS", "etcdserver: no leader"), run.Node(e.Node).ID)
		}
	}
	assert.Positive(t, campaigns)
}

// leadersInMatrix returns whom each master of ksck's matrix takes for the leader. The real tool gives the masters letters.
func leadersInMatrix(output string) (all []string) {
	names := map[string]string{"M1": "M1", "M2": "M2", "M3": "M3"}
	for _, pair := range matches(output, `^  ([A-Z]) = (\w{32})`) {
		names[pair[:1]] = strings.Join(matches(output, `^ `+pair[2:]+` \| (M\d)`), "")
	}
	for _, pair := range matches(output, `^ (\w+) +\|[^|*]*?(\w+)\*`) {
		source, leader, _ := strings.Cut(pair, " ")
		if names[leader] == "" { // The uuid of a master that does not answer is not known. In these cases that master is M1.
			names[leader] = "M1"
		}
		all = append(all, names[source]+" follows "+names[leader])
	}
	return either(all, "M2", "M3")
}

func TestKsckAgreesWithRealKudu(t *testing.T) {
	eachRecorded(t, "ksck.txt", kudu, "12s", func(t *testing.T, real, model string) {
		for _, pattern := range []string{
			`(M\d|ts-\d) +\| (HEALTHY|UNAVAILABLE)`,
			`Error from (\S+):.*?(Timed out|Connection refused)`,
			`^ ?(Corruption: .*)`,
			`^ ?(Network error: error fetching info from [a-z ]+):.* (\d of \d had errors)`,
			`^ ?(OK|FAILED)$`,
			`^ orders +\|(?: \d +\|)? ([A-Z_]+) +(?:\| \d +)?\| (\d) +\| (\d) +\| (\d) +\| (\d)$`,
		} {
			assert.Equal(t, matches(real, pattern), matches(model, pattern), pattern)
		}
		assert.Equal(t, strings.Contains(real, "no leader found"), strings.Contains(model, "no leader found"))
		assert.Equal(t, leadersInMatrix(real), leadersInMatrix(model))
	})
}

func TestTheSentenceNamesWhatTheToolMisses(t *testing.T) {
	for _, c := range []struct{ scene, commands, says string }{
		{etcd, "partition B C", "the link between B and C is cut"},
		{etcd, "split C", "C is cut off from the other servers"},
		{etcd, "isolate C", "that C runs"},
		{etcd, "slow-disk A 400ms", "the disk of A is slow"},
		{etcd, "pause B", "why B gives no answer"},
		{etcd, "crash A B C, restart A", "that A runs: after a start"},
		{etcd, "wait 3s, member-add D", "--consistency=s"},
		{etcd, "nothing", "links or disks"},
		{kudu, "partition ts-1 ts-2", "the link between ts-1 and ts-2 is cut"},
		{kudu, "crash M2 M3", "M1 has no majority"},
		{kudu, "crash M1 M2", "the tablets"},
		{kudu, "crash M3", "no data is damaged"},
	} {
		assert.Contains(t, viewAfter(t, c.scene, c.commands+", wait 5s").Unseen, c.says, c.commands)
	}
}

func TestACommandNamesEachMember(t *testing.T) {
	assert.Equal(t, "etcdctl endpoint status --endpoints=A:2379,B:2379,C:2379 -w table", viewAfter(t, etcd, "crash A").Command)
	assert.Equal(t, "kudu cluster ksck M1,M2,M3", viewAfter(t, kudu, "crash M1").Command)
}

func TestEveryInstantOfALessonHasAView(t *testing.T) {
	for _, id := range []string{"first-start", "one-to-three", "kudu-server-dies", "kudu-422-masters", "etcd-rejoin"} {
		scene, err := scenes.Find(id)
		require.NoError(t, err)
		run, err := scene.Run(scenes.Options{Details: true})
		require.NoError(t, err)
		index, cursor := new(query.Index), run.Trace.Cursor()
		for _, event := range run.StopEvents() {
			cursor.Seek(event)
			v := operator.At(index.At(cursor))
			assert.NotEmpty(t, v.Sections, id)
			assert.NotContains(t, fmt.Sprint(v), "%!", id)
		}
	}
}
