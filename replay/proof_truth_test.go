package replay_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/chronicle"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay"
	"tabletop/replay/report"
)

// This file checks that a report claims an end or a bound only where the recording's truth bears it out, whichever
// part of the logs replay is given.

// never is the end of a fault that was not undone.
var never = time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC)

// trueFault is something that was done to a recorded cluster.
type trueFault struct {
	ofProcess bool // The process was stopped or paused. Otherwise the fault is of the network or of a disk.
	nodes     []string
	from, to  time.Time
	served    time.Time // This is when a restarted node accepted clients again, if the truth has that.
	cut       int
	lossy     bool // Only some packets were lost, so contact came and went.
}

// truthLine has the fields that the recording tools write into truth.ndjson.
type truthLine struct {
	TS                           time.Time
	Kind, Node                   string
	Args                         any
	PortOf                       string `json:"port_of"`
	Nodes, Between, Side, Others []string
	Links                        [][]string
	Cut                          int
}

func (l truthLine) nodes() []string {
	return slices.Concat(strings.Fields(l.Node+" "+l.PortOf), l.Nodes, l.Between, l.Side, l.Others, slices.Concat(l.Links...))
}

// isAddedMaster reports whether a line is the first start of a master in a Kudu cluster whose tablet servers run.
func isAddedMaster(l truthLine, started map[string]time.Time) bool {
	return strings.HasPrefix(l.Node, "m") && started[l.Node].IsZero() && !started["t1"].IsZero()
}

func readTruth(t *testing.T, lines []byte) (all []trueFault) {
	joined, started := map[string]time.Time{}, map[string]time.Time{}
	for text := range bytes.Lines(lines) {
		var l truthLine
		require.NoError(t, json.Unmarshal(text, &l))
		undo := func(undone func(trueFault) bool) {
			for i, f := range all {
				if f.to.Equal(never) && undone(f) {
					all[i].to = l.TS
				}
			}
		}
		switch l.Kind {
		case "kill", "stop", "exit", "teardown", "pause":
			all = append(all, trueFault{ofProcess: true, nodes: l.nodes(), from: l.TS, to: never})
		case "join":
			joined[l.Node] = l.TS
		case "gave-up": // The recording tool notices late that a joiner has failed, but that node never served.
			all = append(all, trueFault{ofProcess: true, nodes: l.nodes(), from: cmp.Or(joined[l.Node], l.TS), to: never})
		case "nodetool":
			if l.Args == "drain" {
				all = append(all, trueFault{ofProcess: true, nodes: l.nodes(), from: l.TS, to: never})
			}
		case "cut", "loss", "slow-disk":
			all = append(all, trueFault{nodes: l.nodes(), from: l.TS, to: never, cut: l.Cut, lossy: l.Kind == "loss"})
		case "start", "restart", "resume":
			// "kudu master add" starts a new master and stops it again, before the recording tool starts it for good.
			const longestAdding = 10 * time.Second
			if isAddedMaster(l, started) {
				all = append(all, trueFault{ofProcess: true, nodes: l.nodes(), from: l.TS.Add(-longestAdding), to: l.TS})
			}
			started[l.Node] = l.TS
			undo(func(f trueFault) bool { return f.ofProcess && slices.Contains(f.nodes, l.Node) })
		case "serving":
			for i, f := range all {
				if f.ofProcess && f.served.IsZero() && f.to.Before(l.TS) && slices.Contains(f.nodes, l.Node) {
					all[i].served = l.TS
				}
			}
		case "heal", "disk-normal":
			undo(func(f trueFault) bool { return !f.ofProcess && f.cut == l.Cut })
		}
	}
	return all
}

// proofJudge compares the report on one view of a recording with the recording's truth.
type proofJudge struct {
	t *testing.T
	report.Report
	truth []trueFault
	names map[string]string // This maps a node's ID to its name in the truth.
	end   time.Time
}

const (
	// bootTime is how long a node may need from being started until its peers reach it.
	bootTime = 25 * time.Second
	// firstLineTime is how long a node may need from being started until it logs.
	firstLineTime = 5 * time.Second
	// noticeTime is how long the slowest failure detector needs, which is Cassandra's.
	noticeTime = 25 * time.Second
)

func (j proofJudge) faultsOf(id string, from, to time.Time) (all []trueFault) {
	for _, f := range j.truth {
		if slices.Contains(f.nodes, j.names[id]) && f.from.Before(to) && f.to.After(from) {
			all = append(all, f)
		}
	}
	return all
}

func (j proofJudge) lastsToEnd(f trueFault) bool { return f.to.After(j.end) }

// ends checks that a cause is not said to be over while its node was stopped, or its network cut, for good.
func (j proofJudge) ends(k report.Cause) {
	last := k.Spans[len(k.Spans)-1]
	isOnlyEffect := k.Kind == report.CauseUnknown && len(k.Candidates) == 0
	claimsNoEnd := k.Kind == report.CauseMaintenance || k.Kind == report.CauseSlowDisk // Only the slow syncs are told.
	if last.Open || last.ToBound == chronicle.OrLater || isOnlyEffect || claimsNoEnd {
		return
	}
	ofNetwork := k.Kind == report.CauseLink || k.Kind == report.CausePartition
	for _, id := range k.Nodes {
		during := j.faultsOf(id, instant(last.From), instant(last.To).Add(-time.Second))
		wasUndone := func(f trueFault) bool { return !j.lastsToEnd(f) || f.lossy }
		stopsForGood := func(f trueFault) bool { return f.ofProcess && j.lastsToEnd(f) }
		neverEnded := len(during) > 0 && !slices.ContainsFunc(during, wasUndone)
		if !ofNetwork && k.Kind != report.CausePause {
			neverEnded = neverEnded || slices.ContainsFunc(during, stopsForGood)
		}
		assert.False(j.t, neverEnded, "the %s fault of %s ends at %s, but was never undone", k.Kind, j.names[id], last.To)
	}
}

// longest returns how long a node's faults lasted without a break, and whether the logs end before they do.
func (j proofJudge) longest(faults []trueFault) (length time.Duration, open bool) {
	var from, to time.Time
	for _, f := range faults {
		if f.from.After(to.Add(time.Second)) {
			from = f.from
		}
		to = slices.MaxFunc([]time.Time{to, f.to}, time.Time.Compare)
		length = max(length, slices.MinFunc([]time.Time{to, j.end}, time.Time.Compare).Sub(from))
	}
	return length, to.After(j.end)
}

var (
	boundOfFault = regexp.MustCompile(`for (?:about [\d.]+ m?s and )?at (least|most) (?:(\d+) min )?([\d.]+) (µs|ms|s)\b`)
	anyBound     = regexp.MustCompile(`(?i)\bat (least|most) [\d.,]+ (µs|ms|s|min|h|d)`)
	outOfService = regexp.MustCompile(`was (out of service|away) for at`)
	wordOrName   = regexp.MustCompile(`[\w.]*\w`)
)

// untilServed extends faults by the time that their nodes needed to start.
func untilServed(faults []trueFault) []trueFault {
	faults = slices.Clone(faults)
	for i, f := range faults {
		if f.served.After(f.to) {
			faults[i].to = f.served
		}
	}
	return faults
}

// bounds checks each "at least" and "at most" in the sentences about an incident's faults. It returns how many sentences
// it has checked, and those that are wrong or that it cannot read.
func (j proofJudge) bounds(n report.Incident) (checked int, wrong []string) {
	if n.Cause.Kind == report.CauseError { // The truth does not record errors.
		return 0, nil
	}
	for sentence := range strings.SplitSeq(n.Because, ". ") {
		m := boundOfFault.FindStringSubmatch(sentence)
		if len(anyBound.FindAllString(sentence, -1)) > min(len(m), 1) {
			wrong = append(wrong, "this test cannot read a bound in: "+sentence)
		}
		if m == nil {
			continue
		}
		checked++
		stated, err := time.ParseDuration("0" + m[2] + "m" + m[3] + m[4])
		require.NoError(j.t, err)
		holds := false
		for _, node := range j.Nodes {
			faults := j.faultsOf(node.ID, instant(n.From).Add(-noticeTime), instant(n.To))
			if !slices.Contains(wordOrName.FindAllString(sentence, -1), node.Name) || len(faults) == 0 {
				continue
			}
			if outOfService.MatchString(sentence) {
				faults = untilServed(faults)
			}
			longest, _ := j.longest(faults)
			slack := timingSlack
			if slices.ContainsFunc(faults, func(f trueFault) bool { return f.ofProcess }) {
				slack = firstLineTime
			}
			wasNoLonger := func(f trueFault) bool { return f.to.Sub(f.from) <= stated+timingSlack }
			isLowerBound := m[1] == "least" && stated <= longest+slack
			isUpperBound := m[1] == "most" && slices.ContainsFunc(faults, wasNoLonger)
			holds = holds || isLowerBound || isUpperBound
		}
		if !holds {
			wrong = append(wrong, "the truth does not bear out: "+sentence)
		}
	}
	return checked, wrong
}

// lanes checks that a node is drawn with a fault only while it had one, and that it is not drawn as well at the end if it
// had long been stopped.
func (j proofJudge) lanes(node report.NodeStates, isWhole bool) {
	for _, i := range node.Intervals {
		isFaulty := i.Trouble == report.CauseLink || i.Trouble == report.CauseUnknown ||
			slices.Contains([]report.NodeState{report.StateCutOff, report.StateSilent, report.StateHung}, i.State)
		// A node without a log does not answer while it is down or has a new identity, and the truth lacks some of those times.
		hasLog := slices.ContainsFunc(j.Files, func(f report.File) bool { return slices.Contains(f.Nodes, node.Node) })
		if isFaulty && (hasLog || i.State != report.StateSilent) && instant(i.To).Sub(instant(i.From)) > time.Second {
			// The interval may outlast its fault, because connections come back late.
			near := j.faultsOf(node.Node, instant(i.To).Add(-bootTime), instant(i.To))
			assert.NotEmpty(j.t, near, "%s is drawn with a fault (%s %s) until %s", j.names[node.Node], i.State, i.Trouble, i.To)
		}
		longStopped := func(f trueFault) bool { return f.ofProcess && j.lastsToEnd(f) }
		takesPart := i.State == report.StateServing || i.State == report.StateLeading
		if i.Open && takesPart && isWhole {
			stopped := slices.ContainsFunc(j.faultsOf(node.Node, time.Time{}, j.end.Add(-noticeTime)), longStopped)
			assert.False(j.t, stopped, "%s is drawn as %s at the end, but had been stopped for good", j.names[node.Node], i.State)
		}
	}
}

// judge returns how many bounds it has checked.
func (j proofJudge) judge(isWhole bool) (bounds int64) {
	for _, states := range j.States {
		j.end = instant(states.To)
		for _, node := range states.Nodes {
			if j.names[node.Node] != "" {
				j.lanes(node, isWhole)
			}
		}
		for _, n := range j.Incidents {
			if n.Cluster != states.Cluster {
				continue
			}
			checked, wrong := j.bounds(n)
			assert.Empty(j.t, wrong)
			bounds += int64(checked)
			for _, k := range n.Cause.Parts {
				j.ends(k)
			}
			if len(n.Cause.Parts) == 0 {
				j.ends(n.Cause)
			}
		}
	}
	return bounds
}

func TestTheJudgeOfBoundsCatchesWrongOnes(t *testing.T) {
	began := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	j := proofJudge{
		t:      t,
		Report: report.Report{Nodes: []report.Node{{ID: "1", Name: "m1"}}},
		truth:  []trueFault{{ofProcess: true, nodes: []string{"m1"}, from: began, to: began.Add(30 * time.Second)}},
		names:  map[string]string{"1": "m1"},
		end:    began.Add(time.Hour),
	}
	for because, complaint := range map[string]string{
		"m1 was paused for at least 28 s.":      "",
		"m1 was paused for at most 31 s.":       "",
		"m1 was paused for at least 1 min 5 s.": "does not bear out",
		"m1 was paused for at most 10 s.":       "does not bear out",
		"m1's pause lasted at least 28 s.":      "cannot read",
	} {
		n := report.Incident{From: "2026-01-01T00:00:00Z", To: "2026-01-01T00:01:00Z", Because: because}
		_, wrong := j.bounds(n)
		assert.Equal(t, complaint == "", len(wrong) == 0, because)
		assert.Contains(t, strings.Join(wrong, " "), complaint, because)
	}
}

// partialView leaves out the log of one node, or those of all others, or the lines before or after some time.
func partialView(random *rand.Rand, files []captured, whole *replay.Import) (view []captured, how string) {
	nodes := whole.Report.Nodes
	chosen := nodes[random.IntN(len(nodes))]
	begin, length := time.UnixMicro(whole.Origin).UTC(), time.Duration(whole.Trace.End())*time.Microsecond
	from, to := begin.Add(-time.Minute), begin.Add(length+time.Minute)
	switch at := begin.Add(time.Duration(random.Int64N(int64(length)))); random.IntN(4) {
	case 0:
		return withoutLogsOf(files, chosen, whole.Report), "without " + chosen.Name
	case 1:
		for _, n := range nodes {
			if n.ID != chosen.ID {
				files = withoutLogsOf(files, n, whole.Report)
			}
		}
		return files, "only " + chosen.Name
	case 2:
		from, how = at, "from "+at.Format(time.TimeOnly+".000")
	default:
		to, how = at, "until "+at.Format(time.TimeOnly+".000")
	}
	for _, f := range files {
		if !strings.HasSuffix(f.name, ".json") {
			f = linesBetween(f, from, to)
		}
		view = append(view, f)
	}
	return view, how
}

func TestEndsAndBoundsHoldInWholeAndPartialViews(t *testing.T) {
	t.Parallel()
	judged := 0
	var bounds atomic.Int64
	t.Cleanup(func() {
		t.Logf("checked %d bounds", bounds.Load())
		if sweepsAll := !testsize.IsShort(t) && !strings.Contains(flag.Lookup("test.run").Value.String(), "/"); sweepsAll {
			assert.Greater(t, bounds.Load(), int64(20), "the pattern no longer matches the wording of bounds")
		}
	})
	for _, name := range sweptRecordings(t) {
		lines, err := os.ReadFile(recordingFolder(name) + "/truth.ndjson")
		if err != nil {
			continue
		}
		judged++
		t.Run(name, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "trials/judged/13127", "trials/cassandra/read-repair")
			t.Parallel()
			isHistory := func(f captured) bool { return strings.HasSuffix(f.name, ".ndjson") }
			files := slices.DeleteFunc(slices.Clone(recordedInput(t, name).files), isHistory)
			whole := read(t, files, userOptions())
			truth, names := readTruth(t, lines), map[string]string{}
			for _, n := range whole.Report.Nodes {
				names[n.ID] = n.Name
			}
			bounds.Add(proofJudge{t: t, Report: whole.Report, truth: truth, names: names}.judge(true))
			for seed := range seeds(2) {
				view, how := partialView(rand.New(rand.NewPCG(seed, uint64(len(lines)))), files, whole)
				t.Run(fmt.Sprint(seed, " ", how), func(t *testing.T) {
					part, err := replay.Read(sources(view), userOptions())
					if err != nil {
						require.ErrorIs(t, err, replay.ErrNothing)
					}
					bounds.Add(proofJudge{t: t, Report: part.Report, truth: truth, names: names}.judge(false))
				})
			}
		})
	}
	require.Greater(t, judged, 80)
}
