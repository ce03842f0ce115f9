package narration

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
	"tabletop/render/view"
)

// tally is what the test counts from the requests that kept each other waiting: each was made before the last had its
// result, or before any later one had succeeded. It takes only the times and the results of single requests from the log.
type tally struct {
	from, to        trace.Time
	stopped, waited trace.Time
	stops           []trace.Time
	failed, open    int
}

func talliesOf(series *service.Series, now service.Instant) (all []tally) {
	made := series.MadeBy(now)
	succeeded := func(r service.Request) bool {
		return r.OutcomeAt(now) == service.Succeeded || r.OutcomeAt(now) == service.Slow
	}
	for i, r := range made {
		outcome := r.OutcomeAt(now)
		if outcome == service.Succeeded || outcome == service.UnderWay {
			continue
		}
		anySuccess, laterSuccess, last := never, never, r.Until(now)
		for k, other := range made {
			if last = max(last, other.Until(now)); succeeded(other) && other.End > r.Invoke {
				anySuccess = min(anySuccess, other.Return)
			}
			if succeeded(other) && k >= i {
				laterSuccess = min(laterSuccess, other.Return)
			}
		}
		if len(all) == 0 || r.Call >= all[len(all)-1].to || !series.Routine {
			all = append(all, tally{from: r.Call})
		}
		t := &all[len(all)-1]
		t.to = max(t.to, r.Until(now), min(laterSuccess, last))
		if stopped := min(anySuccess, last) - r.Call; series.Routine && stopped >= service.SlowFrom {
			t.stopped, t.stops = max(t.stopped, stopped), append(t.stops, stopped)
		}
		if waited := r.Until(now) - r.Call; waited >= service.SlowFrom {
			t.waited = max(t.waited, waited)
		}
		t.failed += map[bool]int{true: 1}[outcome == service.Failed]
		t.open += map[bool]int{true: 1}[outcome == service.Waiting]
	}
	return all
}

var (
	stoppedFigure   = regexp.MustCompile(`stopped for (?:up to )?(\d[\d.]* (?:min \d+ s|min|m?s))`)
	waitedFigure    = regexp.MustCompile(`waited (?:up to )?(\d[\d.]* (?:min \d+ s|min|m?s))`)
	failedFigure    = regexp.MustCompile(`(\d+|none)(?: of them)? failed`)
	occasionsFigure = regexp.MustCompile(`on (\d+) occasions`)
	ownFigure       = regexp.MustCompile(`(\d+) of your own requests failed`)
	sentenceEnd     = regexp.MustCompile(`\. `)
)

func figureIn(text string, pattern *regexp.Regexp) string {
	if words := pattern.FindStringSubmatch(text); words != nil {
		return strings.Replace(words[1], "none", "0", 1)
	}
	return ""
}

// wrongFigures returns the sentences whose figures the workloads' requests do not bear out. A count must be that of whole
// tallies, one for each kind of request at most, unless the sentence says that it counts several occasions.
func (j *judge) wrongFigures(text string, since trace.Time) (all []string) {
	text, total, isWell := strings.Cut(text, "All is well again.")
	if isWell && !j.bearsOutTotal(total, since) {
		all = append(all, "wrong total:"+total)
	}
	for _, sentence := range sentenceEnd.Split(text, -1) {
		if (failedFigure.MatchString(sentence) || stoppedFigure.MatchString(sentence)) && !j.bearsOut(sentence) {
			all = append(all, "wrong figures: "+sentence)
		}
	}
	return all
}

func (j *judge) bearsOut(sentence string) bool {
	stops, waits, counts := []string{""}, []string{""}, []int{0}
	occasions, _ := strconv.Atoi(figureIn(sentence, occasionsFigure))
	for _, series := range j.log.Series {
		before, tallies := counts, talliesOf(series, j.now())
		for i, t := range tallies {
			for _, stopped := range t.stops {
				stops = append(stops, service.Figure(stopped))
			}
			if t.open > 0 || !series.Routine {
				continue
			}
			waits = append(waits, service.Figure(t.waited))
			failed := 0
			for _, counted := range slices.Backward(tallies[max(0, i+1-max(1, occasions)) : i+1]) {
				failed += counted.failed
				for _, count := range before {
					counts = appendNew(counts, count+failed)
				}
			}
		}
	}
	count, _ := strconv.Atoi(figureIn(sentence, failedFigure))
	return slices.Contains(stops, figureIn(sentence, stoppedFigure)) && slices.Contains(waits, figureIn(sentence, waitedFigure)) &&
		slices.Contains(counts, count)
}

// bearsOutTotal reports whether the words after "All is well again" have the sums of the whole run, with the tablets' apart from
// the others. They may be missing only if no workload has suffered since a time.
func (j *judge) bearsOutTotal(text string, since trace.Time) bool {
	var sums [2]tally
	own, wasFelt := 0, false
	for _, series := range j.log.Series {
		sum := &sums[map[bool]int{true: 1}[series.Tablet == 0]]
		for _, t := range talliesOf(series, j.now()) {
			if series.Routine {
				sum.stopped, sum.waited, sum.failed = max(sum.stopped, t.stopped), max(sum.waited, t.waited), sum.failed+t.failed
				wasFelt = wasFelt || t.to > since
			} else if !series.OfOperator {
				own += t.failed
			}
		}
	}
	if !strings.HasPrefix(text, " In the whole run, ") {
		return !wasFelt
	}
	sentences := append(sentenceEnd.Split(text, -1), "")
	for _, sum := range sums {
		if sum.failed == 0 && sum.waited == 0 {
			continue
		}
		if !sum.agreesWith(sentences[0]) {
			return false
		}
		sentences = sentences[1:]
	}
	told, _ := strconv.Atoi(figureIn(text, ownFigure))
	return told == own
}

// agreesWith reports whether a text has exactly a tally's figures.
func (t tally) agreesWith(text string) bool {
	figure := func(length trace.Time) string { return map[bool]string{true: service.Figure(length)}[length > 0] }
	count, _ := strconv.Atoi(figureIn(text, failedFigure))
	waited := figureIn(text, waitedFigure)
	isWaitTold := waited == figure(t.waited) || waited == "" && figure(t.waited) == figure(t.stopped)
	return figureIn(text, stoppedFigure) == figure(t.stopped) && isWaitTold && count == t.failed
}

var timelineLabel = regexp.MustCompile(`(.*?) from (\d+):(\d\d\.\d)`)

// wrongLabels returns the labels on the timeline of a whole run that no tally of the same time bears out.
func wrongLabels(s sandbox) (all []string) {
	j := newJudge(s)
	var timeline view.Timeline
	timeline.Show(view.TimelineRun{Trace: s.trace})
	var tallies []tally
	for _, series := range j.log.Series {
		tallies = append(tallies, talliesOf(series, service.Instant{Event: j.Event(), At: s.trace.End()})...)
	}
	for _, words := range timelineLabel.FindAllStringSubmatch(strings.Join(timeline.Sentences(), "\n"), -1) {
		from, _ := trace.ParseDuration(words[2] + "m" + words[3] + "s")
		bearsOut := func(t tally) bool { return from <= t.from && t.from < from+second/10 && t.agreesWith(words[1]) }
		if !slices.ContainsFunc(tallies, bearsOut) {
			all = append(all, words[0])
		}
	}
	return all
}

func TestTheCheckOfFiguresCatchesTheCountOfOneOutageAmongMany(t *testing.T) {
	s := openSandbox(t, "sandbox-etcd")
	s.play("lead A", "3s", "workload x steady within=5s", "3s", "pause A", "6500ms")
	assert.Empty(t, newJudge(s).wrongFigures("Reads and writes stopped for up to 1.7 s.", 0))
	assert.NotEmpty(t, newJudge(s).wrongFigures("Reads and writes stopped for up to 1.7 s, and 7 of them failed.", 0))

	s.play("8500ms", "resume A", "20s")
	timedOut := 0
	for _, o := range trace.Operations(s.trace) {
		if o.Result == "TimedOut" {
			timedOut++
		}
	}
	const total = "All is well again. In the whole run, reads and writes stopped for up to 1.7 s, " +
		"but single requests waited up to 5 s, and %d failed."
	assert.Equal(t, fmt.Sprintf(total, timedOut), s.headline().Text)
	assert.Empty(t, newJudge(s).wrongFigures(s.headline().Text, 0))
	assert.NotEmpty(t, newJudge(s).wrongFigures(strings.Replace(s.headline().Text, "5 s", "1.7 s", 1), 0))
	assert.Empty(t, wrongLabels(s))
}

func TestTheTotalIsOfTheWholeRunAndNamesWrongAnswers(t *testing.T) {
	s := openSandbox(t, "kudu-live")
	s.play("pause M1", "3s", "create-table t", "3s", "open-table t first=M1", "10ms", "resume M1 first=client", "25s")
	s.play("pause ts-2", "12s", "resume ts-2", "25s")
	text := s.NewsAt(s.step.last, s.run.Check().Findings).Main.Text
	assert.Regexp(t, `^All is well again. In the whole run, writes to [^.]*\d.* failed. Table opens stopped .* 1 answer was wrong.$`, text)
	assert.Empty(t, newJudge(s).wrongFigures(text, 0))
}

func TestOutagesOfOneCauseAreAddedUp(t *testing.T) {
	s := openSandbox(t, "cassandra-live")
	s.play("split node4", "11s", "heal", "2s")
	assert.Regexp(t, `on 3 occasions, because their coordinator could not reach a quorum, and 3 failed`, s.transcript())
	assert.NotContains(t, s.captions(), "and 1 failed")
}
