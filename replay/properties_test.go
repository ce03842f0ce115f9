package replay_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"tabletop/engine/check"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay/report"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	anyName = regexp.MustCompile(``)
	// wholeRecording matches the names of the recordings that have the complete logs of every node.
	wholeRecording = regexp.MustCompile(`^(captures|trials|cases/field|cases/hashicorp|replay/testdata/incidents|scenes)/`)
)

var alwaysVaried = []string{
	"cases/hashicorp/kill-consul",
	"cases/hashicorp/stop-vault",
	"captures/etcd-faults/kill-pause-3.4",
	"trials/kudu-1.18/crash-in-maintenance",
	"trials/cassandra/rolling",
}

func isVaried(name string) bool {
	return testsize.IsRelease() || slices.Contains(alwaysVaried, name)
}

// eachVariedInput runs a test on a sample of the inputs that have servers' logs and a matching name.
// Such a test imports many variations of each input, so .ci/run takes only a few small recordings.
func eachVariedInput(t *testing.T, names *regexp.Regexp, test func(t *testing.T, in *input)) {
	testsize.NeedsFull(t)
	t.Parallel()
	sample := slices.DeleteFunc(sweptInputs(t), func(swept sweptInput) bool {
		return !names.MatchString(swept.name) || !isVaried(swept.name)
	})
	require.NotEmpty(t, sample)
	for _, swept := range sample {
		t.Run(swept.name, func(t *testing.T) {
			t.Parallel()
			in := swept.input(t)
			isOnlyAHistory := len(withoutHistory(in.files)) == 0
			if !isOnlyAHistory && hasServerLogs(t, in.report(t)) {
				test(t, in)
			}
		})
	}
}

// eachRecording runs a test on the servers' logs of recorded clusters, and passes it the report on those logs.
func eachRecording(t *testing.T, test func(t *testing.T, logs []captured, whole report.Report)) {
	eachVariedInput(t, wholeRecording, func(t *testing.T, in *input) {
		whole, err := in.ofServers()
		require.NoError(t, err)
		test(t, withoutHistory(in.files), whole.Report)
	})
}

// nodeFault is one interval in which a cause affected one node.
type nodeFault struct {
	node string
	kind report.CauseKind
	report.Span
}

func nodeFaults(r report.Report) (all []nodeFault) {
	for _, n := range r.Incidents {
		causes := n.Cause.Parts
		if len(causes) == 0 {
			causes = []report.Cause{n.Cause}
		}
		for _, cause := range causes {
			for _, node := range cause.Nodes {
				for _, span := range cause.Spans {
					all = append(all, nodeFault{node, cause.Kind, span})
				}
			}
		}
	}
	return all
}

func beginnings(r report.Report) (all []string) {
	for _, f := range nodeFaults(r) {
		all = append(all, fmt.Sprint(f.From[:len("2006-01-02T15:04:05.0")], " ", f.kind, " ", f.node))
	}
	slices.Sort(all)
	return all
}

// quietLines has a routine line for each log format, with a pattern that recognises the format and the layout of its
// timestamps.
var quietLines = []struct{ like, layout, line string }{
	{`I\d{8} `, "20060102 15:04:05.000000", "I%s 999 maintenance_manager.cc:392] Scheduling FlushMRSOp"},
	{`I\d{4} `, "0102 15:04:05.000000", "I%s 999 maintenance_manager.cc:392] Scheduling FlushMRSOp"},
	{`\{"level"`, "2006-01-02T15:04:05.000000Z", `{"level":"info","ts":"%s","caller":"mvcc/index.go:214","msg":"compact tree index"}`},
	{`\S+ \S+ I \| `, "2006-01-02 15:04:05.000000", "%s I | mvcc: store.index: compact 7"},
	{`INFO  \[`, "2006-01-02 15:04:05,000", "INFO  [IndexSummaryManager:1] %s IndexSummaryManager.java:77 - Redistributing"},
	{`\S+Z \[INFO\]`, "2006-01-02T15:04:05.000Z", "%s [INFO]  agent: Synced node info"},
	{`\{"@level"`, "2006-01-02T15:04:05.000000Z", `{"@level":"info","@message":"Synced node info","@module":"agent","@timestamp":"%s"}`},
}

// withQuietMinutes lets each node that runs at the end write a routine line every minute.
func withQuietMinutes(t *testing.T, logs []captured, r report.Report) []captured {
	latest, end := map[string]report.File{}, ""
	for _, f := range r.Files {
		if f.Last == nil || len(f.Nodes) != 1 || f.OnlyWarnings {
			continue
		}
		end = max(end, *f.Last)
		if was, ok := latest[f.Nodes[0]]; !ok || *f.Last > *was.Last {
			latest[f.Nodes[0]] = f
		}
	}
	for _, id := range r.AtEnd[0].Down {
		delete(latest, id)
	}
	for _, f := range nodeFaults(r) {
		// A member that is cut off keeps campaigning. One that has fallen silent is paused too, and would write nothing.
		file, hasLog := latest[f.node]
		fellSilent := hasLog && f.kind == report.CausePartition && instant(end).Sub(instant(*file.Last)) > 10*time.Second
		if f.Open && f.kind == report.CauseUnknown || fellSilent {
			delete(latest, f.node)
		}
	}
	longer := slices.Clone(logs)
	for _, f := range latest {
		last, err := time.Parse(time.RFC3339Nano, end)
		require.NoError(t, err)
		i := slices.IndexFunc(longer, func(c captured) bool { return c.name == f.Path })
		for _, quiet := range quietLines {
			if i < 0 || !regexp.MustCompile("(?m)^"+quiet.like).Match(logs[i].data) {
				continue
			}
			for minute := range time.Duration(10) {
				at := last.Add((minute + 1) * time.Minute).Format(quiet.layout)
				longer[i].data = fmt.Appendf(slices.Clip(longer[i].data), quiet.line+"\n", at)
			}
			break
		}
	}
	return longer
}

func TestTenQuietMinutesChangeNoCause(t *testing.T) {
	eachRecording(t, func(t *testing.T, logs []captured, whole report.Report) {
		longer := read(t, withQuietMinutes(t, logs, whole), options()).Report
		// Members that were stopped as the recording ended rightly become an incident if another member runs on.
		stoppedAtEnd := func(fault string) bool {
			isDown := func(id string) bool { return strings.HasSuffix(fault, id) }
			return !slices.Contains(beginnings(whole), fault) && slices.ContainsFunc(whole.AtEnd[0].Down, isDown)
		}
		assert.ElementsMatch(t, beginnings(whole), slices.DeleteFunc(beginnings(longer), stoppedAtEnd))
		for _, id := range whole.AtEnd[0].Down {
			if slices.ContainsFunc(whole.Files, func(f report.File) bool { return slices.Contains(f.Nodes, id) }) {
				assert.Contains(t, longer.AtEnd[0].Down, id, "its log shows no restart")
			}
		}
	})
}

var beginsRecord = regexp.MustCompile(`(?m)^([IWEF]\d{4}|\{"|INFO |WARN |DEBUG |\d{4}-\d\d-\d\d)`)

func TestARotationChangesNothing(t *testing.T) {
	eachRecording(t, func(t *testing.T, logs []captured, whole report.Report) {
		random := rand.New(rand.NewPCG(uint64(whole.Events), 1))
		rotated := eachLog(logs, func(c captured) []captured {
			records := beginsRecord.FindAllIndex(c.data, -1)
			if len(records) < 2 || !strings.Contains(c.name, ".log") {
				return []captured{c}
			}
			at := records[1+random.IntN(len(records)-1)][0]
			return []captured{{c.name + ".1", c.data[:at]}, {c.name, c.data[at:]}}
		})
		r := read(t, rotated, options()).Report
		assert.Len(t, r.Nodes, len(whole.Nodes))
		assert.Equal(t, nodeFaults(whole), nodeFaults(r))
		assert.Equal(t, whole.Tables, r.Tables)
		assert.Equal(t, whole.AtEnd, r.AtEnd)
		assert.Equal(t, whole.TraceHash, r.TraceHash)
	})
}

// unsupportedClaims lists the claims of a report on some logs that the report on all logs does not support.
func unsupportedClaims(t *testing.T, part, whole report.Report) (all []string) {
	at := func(stamp string) time.Time {
		parsed, err := time.Parse(time.RFC3339Nano, stamp)
		require.NoError(t, err)
		return parsed
	}
	const slack = 4 * time.Second
	latestID := map[string]string{}
	for _, n := range whole.Nodes {
		for _, id := range append([]string{n.ID}, n.FormerIDs...) {
			latestID[id] = n.ID
		}
	}
	for _, f := range nodeFaults(part) {
		same := func(o nodeFault) bool {
			beginsInTime := at(o.From).Add(-slack).Before(at(f.To))
			mayBeEarlier := f.FromBound == "or-earlier" && f.ToBound == "or-earlier" // The node's log begins after it.
			lastsLongEnough := o.Open || mayBeEarlier || at(f.From).Add(-slack).Before(at(o.To))
			killedAsPlanned := f.kind == report.CauseCrash && o.kind == report.CauseShutdown && len(whole.Tables) > 0
			// An etcd that fails to start logs the lines of a shutdown too, and a filter may have removed its error.
			closedItself := f.kind == report.CauseShutdown && o.kind == report.CauseError
			sameKind := o.kind == f.kind || killedAsPlanned || closedItself
			return o.node == latestID[f.node] && beginsInTime && lastsLongEnough && sameKind
		}
		mayBeFinalStop := f.Open || f.kind == report.CauseShutdown
		stoppedAtEnd := mayBeFinalStop && slices.Contains(whole.AtEnd[0].Down, f.node)
		// Another log may show that a stated error or a slow disk was only the effect of a different fault.
		stated := f.kind == report.CauseError || f.kind == report.CauseSlowDisk
		definite := f.kind != report.CauseUnknown && latestID[f.node] != ""
		// Logs that begin with the cluster's first start list its first members' joins as findings, without an incident.
		joined := f.kind == report.CauseMaintenance && slices.ContainsFunc(whole.Findings, func(join report.Finding) bool {
			return join.Kind == check.JoinPhase && slices.Contains(join.Nodes, f.node) && f.From <= join.From && join.From <= f.To
		})
		if !definite || stated || stoppedAtEnd || joined {
			continue
		}
		if !slices.ContainsFunc(nodeFaults(whole), same) && !wasReallyCutOff(t, f, whole) {
			all = append(all, fmt.Sprint(f))
		}
	}
	for _, table := range part.Tables {
		for _, h := range table.Health {
			from, fits := at(h.From), false
			under, unavailable := countsAt(t, part.Tables, from.Add(slack))
			for then := from; then.Before(from.Add(2*slack)) && !fits; then = then.Add(slack / 8) {
				mostUnder, mostUnavailable := countsAt(t, whole.Tables, then)
				fits = unavailable <= mostUnavailable && under+unavailable <= mostUnder+mostUnavailable
			}
			if !fits {
				all = append(all, fmt.Sprintf("%d under-replicated and %d unavailable after %s", under, unavailable, h.From))
			}
		}
	}
	for _, end := range part.AtEnd {
		if end.Leader == nil || len(whole.AtEnd) != 1 || latestID[*end.Leader] == "" {
			continue
		}
		ends := lastLine(part)
		led := func(l report.Leader) bool {
			ledUntilThen := l.Until() == nil || at(ends).Add(-slack).Before(at(*l.Until()))
			return l.Node == latestID[*end.Leader] && ledUntilThen
		}
		last := whole.AtEnd[0].Leader
		if last != nil && *last != latestID[*end.Leader] && !slices.ContainsFunc(whole.Leaders, led) {
			all = append(all, end.Text)
		}
	}
	return all
}

// wasReallyCutOff reports whether the truth of the recording that a test is named after bears out a partition. More logs
// may show further faults at that time, and the report then no longer tells them apart.
func wasReallyCutOff(t *testing.T, f nodeFault, whole report.Report) bool {
	_, recording, _ := strings.Cut(t.Name(), "/")
	lines, err := os.ReadFile(recordingFolder(recording) + "/truth.ndjson")
	if err != nil || f.kind != report.CausePartition && f.kind != report.CauseLink {
		return false
	}
	judge := proofJudge{truth: readTruth(t, lines), names: map[string]string{}}
	for _, n := range whole.Nodes {
		judge.names[n.ID] = n.Name
	}
	isCut := func(done trueFault) bool { return done.cut != 0 }
	return slices.ContainsFunc(judge.faultsOf(f.node, instant(f.From), instant(f.To)), isCut)
}

// lastLine returns when the logs of a report end.
func lastLine(r report.Report) (last string) {
	for _, f := range r.Files {
		if f.Last != nil && f.System != "" {
			last = max(last, *f.Last)
		}
	}
	return last
}

func TestRemovingALogOnlyWeakensWhatIsSaid(t *testing.T) {
	eachRecording(t, func(t *testing.T, logs []captured, whole report.Report) {
		for _, left := range whole.Nodes {
			rest := withoutLogsOf(logs, left, whole)
			serversLogs, _ := split(rest, whole)
			if len(serversLogs) > 0 {
				part := read(t, rest, options())
				assert.Empty(t, part.Report.Withheld, "without %s", left.Name)
				assert.Empty(t, unsupportedClaims(t, part.Report, whole), "without %s", left.Name)
			}
		}
	})
}

func TestAllLogsSayMoreThanTheMasters(t *testing.T) {
	in := recordedInput(t, "trials/kudu-operations/kill-late")
	assert.NotEmpty(t, unsupportedClaims(t, in.report(t), reportOf(t, ofNodes(in.files, "m?"))))
}
