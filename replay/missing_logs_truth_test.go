package replay_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/chronicle"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay"
	"tabletop/replay/report"
)

// This file checks that fewer logs give the same cause as all logs do, or none.

func namesCause(n report.Incident) bool { return !n.Guess && n.Cause.Kind != report.CauseUnknown }

// overlaps allows for a fault being dated by when it was noticed.
func overlaps(a, b report.Span) bool {
	const slack = 5 * time.Second
	beginsInTime := func(a, b report.Span) bool { return b.Open || instant(a.From).Before(instant(b.To).Add(slack)) }
	return beginsInTime(a, b) && beginsInTime(b, a)
}

// hasFault reports whether an incident has a fault of the same kind as the given one, on one of its nodes and in its time.
func hasFault(n report.Incident, k report.Cause) bool {
	return slices.ContainsFunc(partsOf(n.Cause), func(own report.Cause) bool {
		sharesNode := slices.ContainsFunc(k.Nodes, func(id string) bool { return slices.Contains(own.Nodes, id) })
		sharesTime := slices.ContainsFunc(k.Spans, func(s report.Span) bool {
			return slices.ContainsFunc(own.Spans, func(other report.Span) bool { return overlaps(s, other) })
		})
		return own.Kind == k.Kind && sharesNode && sharesTime
	})
}

// hasHarm reports whether an incident of the whole logs had the harm that an incident of a part of them tells.
func hasHarm(whole, part report.Incident) bool {
	for _, o := range part.States.Outages {
		if o.Kind == chronicle.NoLeader && !overlaps(o.Span, report.Span{From: whole.From, To: whole.To}) {
			return false
		}
	}
	return part.WrongAnswers <= whole.WrongAnswers && (part.FailedOperations == 0 || whole.FailedOperations > 0)
}

var upperBound = regexp.MustCompile(`leader for (?:at least [\d.]+ m?s and )?at most ([\d.]+) (m?s)\b`)

// otherCauses returns the headlines of a part of the logs that name a cause which the whole logs do not give for that harm,
// or that cut a time without a leader short.
func otherCauses(whole, part report.Report) (wrong []string) {
	for _, n := range part.Incidents {
		explains := func(w report.Incident) bool {
			// With more logs a fault may belong to a larger one, of which it is not certain what kind it was.
			isUndecided := w.Cause.Kind == report.CauseUnknown && overlaps(n.Cause.Spans[0], report.Span{From: w.From, To: w.To})
			// Only a master's log shows that a server of Kudu was stopped as planned. Without it the reason is left open.
			stop := n.Cause
			if strings.Contains(n.Because, "does not say why") {
				stop.Kind = report.CauseShutdown
			}
			return (hasFault(w, n.Cause) || hasFault(w, stop) || isUndecided) && hasHarm(w, n)
		}
		if namesCause(n) && n.Cause.Evidence == report.Inferred && !slices.ContainsFunc(whole.Incidents, explains) {
			wrong = append(wrong, n.Headline)
		}
		if m := upperBound.FindStringSubmatch(n.Harm); m != nil {
			most, _ := time.ParseDuration(m[1] + m[2])
			if most+timingSlack < shortestOutage(whole, n) {
				wrong = append(wrong, n.Harm)
			}
		}
	}
	return wrong
}

// shortestOutage returns how long the cluster was surely without a leader at the time of an incident.
func shortestOutage(whole report.Report, n report.Incident) (least time.Duration) {
	for _, states := range whole.States {
		for _, o := range states.Outages {
			isSure := o.FromBound != chronicle.OrLater && o.Kind == chronicle.NoLeader
			if isSure && o.From <= n.To && n.From <= o.To {
				least = max(least, instant(o.To).Sub(instant(o.From))-time.Duration(o.FromBoundUS)*time.Microsecond)
			}
		}
	}
	return least
}

// isBystander reports whether a node had no part in an incident: it had no fault and did not lead. A majority of its kind
// and a witness must remain without it. Every node takes part in a fault of the network, since any link may have failed.
func isBystander(whole report.Report, n report.Incident, node report.Node) bool {
	const around = 15 * time.Second
	var faulty []string
	for _, k := range partsOf(n.Cause) {
		if k.Kind == report.CauseLink || k.Kind == report.CausePartition || k.Kind == report.CauseUnknown {
			return false
		}
		faulty = append(faulty, k.Nodes...)
	}
	for _, other := range whole.Incidents {
		if other.From <= n.To && n.From <= other.To {
			faulty = append(faulty, other.Cause.Nodes...)
		}
	}
	led := slices.ContainsFunc(whole.Leaders, func(l report.Leader) bool {
		endedBefore := l.ToKnown && instant(*l.To).Before(instant(n.From).Add(-around))
		beganAfter := instant(l.From).After(instant(n.To).Add(time.Second))
		return l.Node == node.ID && strings.Trim(l.Group, "0") == "" && !endedBefore && !beganAfter
	})
	cited := map[string]bool{}
	for _, f := range whole.Files {
		if slices.ContainsFunc(n.Cause.Refs, func(ref report.Ref) bool { return ref.File == f.Path }) && len(f.Nodes) == 1 {
			cited[f.Nodes[0]] = true
		}
	}
	isOnlyWitness := cited[node.ID] && len(cited) == 1
	alike, logged, witnesses := 0, 0, 0
	for _, other := range whole.Nodes {
		if other.Kind != node.Kind || other.Cluster != node.Cluster {
			continue
		}
		alike++
		covers := func(f report.File) bool { return slices.Contains(f.Nodes, other.ID) && *f.First <= n.From }
		if other.ID != node.ID && slices.ContainsFunc(whole.Files, covers) {
			logged++
			if !slices.Contains(faulty, other.ID) {
				witnesses++
			}
		}
	}
	othersSuffice := 2*logged > alike && witnesses > 0 && !isOnlyWitness
	return !led && !slices.Contains(faulty, node.ID) && othersSuffice
}

func TestFewerLogsGiveTheSameCauseOrNone(t *testing.T) {
	t.Parallel()
	for _, name := range sweptRecordings(t) {
		t.Run(name, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "scenes/recorded/kudu-3266-recorded", "trials/judged/followers-frozen")
			if !testsize.IsShort(t) && !testsize.Takes(name, 4) {
				t.Skip("left to the release's check")
			}
			t.Parallel()
			files, whole := recordedInput(t, name).files, recordedInput(t, name).report(t)
			judge := func(t *testing.T, view []captured) report.Report {
				o := userOptions()
				o.Stops = false
				part, err := replay.Read(sources(view), o)
				if err != nil {
					require.ErrorIs(t, err, replay.ErrNothing)
				}
				assert.Empty(t, otherCauses(whole, part.Report))
				judgeByTruth(t, name, whole, part.Report)
				return part.Report
			}
			if len(whole.Incidents) == 0 {
				return
			}
			main := whole.Incidents[whole.Ranked()[0]]
			for _, node := range whole.Nodes {
				view := withoutLogsOf(files, node, whole)
				if len(view) == len(files) || len(view) == 0 {
					continue
				}
				t.Run("without "+node.Name, func(t *testing.T) {
					part := judge(t, view)
					keepsCause := func(n report.Incident) bool {
						// With fewer logs, a node may be named after its file. So a stated cause is compared only by its kind.
						isStatedAlike := n.Cause.Evidence == report.Stated && n.Cause.Kind == main.Cause.Kind
						return namesCause(n) && (isStatedAlike || hasFault(n, main.Cause))
					}
					if namesCause(main) && isBystander(whole, main, node) {
						assert.True(t, slices.ContainsFunc(part.Incidents, keepsCause), "a bystander's log decides: %s", main.Headline)
					}
				})
			}
			t.Run("from 10 s before", func(t *testing.T) {
				from := instant(main.From).Add(-10 * time.Second)
				endOfDay := time.Date(from.Year(), from.Month(), from.Day(), 23, 59, 59, 0, time.UTC)
				view := slices.Clone(files)
				for i, f := range view {
					if strings.Contains(f.name, ".log") {
						view[i] = linesBetween(f, from, endOfDay)
					}
				}
				judge(t, view)
			})
		})
	}
}

// judgeByTruth checks the ends and bounds of a report on part of a recording, if the recording has a truth.
func judgeByTruth(t *testing.T, name string, whole, part report.Report) {
	lines, err := os.ReadFile(recordingFolder(name) + "/truth.ndjson")
	if err != nil {
		return
	}
	names := map[string]string{}
	for _, n := range whole.Nodes {
		names[n.ID] = n.Name
	}
	proofJudge{t: t, Report: part, truth: readTruth(t, lines), names: names}.judge(false)
}

func TestAnotherCauseOrAShorterOutageIsCaught(t *testing.T) {
	const name = "scenes/recorded/kudu-3266-recorded"
	files, whole := recordedInput(t, name).files, recordedInput(t, name).report(t)
	part := read(t, slices.DeleteFunc(slices.Clone(files), func(f captured) bool { return f.name == "m1.log" }), userOptions()).Report
	require.Empty(t, otherCauses(whole, part))
	part.Incidents[part.Ranked()[0]].Guess = false
	assert.Len(t, otherCauses(whole, part), 1, "the pause of m2 is blamed for the wrong answers")

	whole = recordedInput(t, "trials/judged/followers-frozen").report(t)
	n := whole.Incidents[0]
	n.Harm = "There was no leader for at most 2.1 s."
	assert.Equal(t, []string{n.Harm}, otherCauses(whole, report.Report{Incidents: []report.Incident{n}}))
}
