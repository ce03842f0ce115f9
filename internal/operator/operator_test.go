package operator_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"tabletop/engine/trace/query"
	"tabletop/internal/operator"
	"tabletop/scenes"
)

const (
	etcd = `system etcd
-- cluster --
members A B C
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

// viewAfter returns the tool's view at the end of a scene, to whose script some commands are added.
func viewAfter(t *testing.T, scene, commands string) operator.Output {
	t.Helper()
	script := strings.ReplaceAll(strings.TrimPrefix(commands, "nothing, "), ", ", "\n")
	parsed, err := scenes.Parse("own.scene", []byte("-- scene --\nid own\ntitle Own\n"+scene+script+"\n"))
	require.NoError(t, err)
	run, err := parsed.Run(scenes.Options{Details: true})
	require.NoError(t, err)
	require.Empty(t, run.Refused)
	cursor := run.Trace.Cursor()
	cursor.SeekTime(run.Trace.End())
	return operator.At(new(query.Index).At(cursor))
}

// printed returns a view as text, with a bar between the cells of a row.
func printed(v operator.Output) string {
	var lines []string
	for _, section := range v.Sections {
		lines = append(lines, section.Title)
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

func TestEndpointStatusAgreesWithRealEtcd(t *testing.T) {
	eachRecorded(t, "etcdctl.txt", etcd, "6s", func(t *testing.T, real, model string) {
		model = strings.ReplaceAll(model, ":2379", "")
		patterns := []string{`^\|? +([ABC]) +\|`, `(Failed to get the status of endpoint .*)`, `^\|? +([ABC]) .*(etcdserver: no leader)`}
		for _, pattern := range patterns {
			assert.Equal(t, matches(real, pattern), matches(model, pattern), pattern)
		}
		const leader = `^\|? +([ABC]) .*\| +true \|`
		assert.Equal(t, either(matches(real, leader), "B", "C"), either(matches(model, leader), "B", "C"))
	})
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
