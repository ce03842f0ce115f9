package curestory

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/teaching/compare"
	"tabletop/render/view"
	"tabletop/scenes"
)

// Tally is how many runs of one of the two compared variants go.
type Tally struct {
	// BadName is what the variant's bad runs are called, and Share says how many there are.
	BadName, Share string
	Bad            []bool // whether each run went wrong; index 0 is seed 1
	Figures        []Figure
}

// Told is what a client was told in one of the two compared runs. It is empty if no request has ended.
type Told struct {
	Heading string // who got the answers
	Answers []Answer
}

// Answer is the result of a request, in words.
type Answer struct {
	Text string
	Bad  bool // whether the answer is wrong, or is the failure that the lesson counts

	// These are the two parts of Text. They are empty unless the answer is that of one request.
	words string
	took  trace.Time
}

// Figure is the median of a quantity that the scene measures.
type Figure struct {
	Label, Amount string
	Part          float64 // the amount as a fraction of the highest one in the same unit
}

// Tallies returns the tallies without and with the change. The arguments are the results of many runs of each.
func (s Story) Tallies(before, after compare.Counts) (without, with Tally) {
	without, with = tallyOf(s.Original, before, after), tallyOf(s.Changed, after, before)
	prices, _ := s.Prices(before, after)
	for _, p := range prices {
		figure := func(amount int64) Figure {
			return Figure{Label: p.Label, Amount: p.Cost.Figure(amount), Part: float64(amount) / float64(p.Scale(prices))}
		}
		without.Figures, with.Figures = append(without.Figures, figure(p.Original)), append(with.Figures, figure(p.Changed))
	}
	return without, with
}

// IsByChance reports whether chance decides how the runs end. The outcomes then show every run. Otherwise they show the two
// deciding pictures. A few exceptions do not count, so that the answer changes at most once while the runs are counted.
func (s Story) IsByChance(before, after compare.Counts) bool {
	const mostExceptions = compare.PairRuns / 50
	isMixed := func(c compare.Counts) bool { return min(c.Bad(), len(c)-c.Bad()) > mostExceptions }
	return isMixed(before) || isMixed(after) || IsRace(s.Run.Scene, s.Run.Variant.ID)
}

func tallyOf(side compare.Side, own, other compare.Counts) Tally {
	out := Tally{Bad: []bool{}}
	out.BadName, out.Share = compare.Heading(side.Run.Scene, side.Run.Variant.ID, own, other)
	// The lesson's own run may have a rare failure, which the count below it must not seem to deny.
	if isUncounted := side.Run.Seed > compare.PairRuns; isUncounted && side.Run.Bad && own.Bad() == 0 {
		out.Share = "this one, and none in " + trace.Counted(len(own), "other run")
	}
	// Such a variant's dots look like those of a cure.
	if v := side.Run.Variant; v.Luck && len(own) > 0 && own.Bad() == 0 {
		out.Share += ". " + cmp.Or(v.LuckVerdict, "That is luck, and no cure")
	}
	for _, result := range own {
		out.Bad = append(out.Bad, result.Bad)
	}
	return out
}

// Told returns what the client was told without and with the change.
func (s Story) Told() (without, with Told) {
	original, changed := s.comparedOperations()
	without, with = toldIn(s.Original.Run, original), toldIn(s.Changed.Run, changed)
	// If the client gets the same either way, two near durations would seem to deny the scene's figures.
	hasFigures := len(s.Run.Variant.Quantities) > 0
	if hasFigures && isAlike(without, with) {
		without.Answers[0].Text, with.Answers[0].Text = without.Answers[0].words, with.Answers[0].words
		without.Heading = strings.Replace(without.Heading, "in this run", "in both runs", 1)
		with.Heading = without.Heading
	}
	return without, with
}

// isAlike reports whether the client got the same good answer in both runs, and neither took a quarter longer.
func isAlike(a, b Told) bool {
	isSingle := func(t Told) bool { return len(t.Answers) == 1 && !t.Answers[0].Bad && t.Answers[0].words != "" }
	if !isSingle(a) || !isSingle(b) {
		return false
	}
	x, y := a.Answers[0], b.Answers[0]
	return x.words == y.words && 4*max(x.took, y.took) <= 5*min(x.took, y.took)
}

// comparedOperations returns the request whose answer shows the effect of the cure, and the same request in the original run. If that
// run has no such request, its last one is taken. Either result is nil if no request has ended.
func (s Story) comparedOperations() (original, changed *trace.Operation) {
	theirs, ours := endedOperations(s.Original.Run), endedOperations(s.Run)
	if len(s.Stops) > 0 {
		end := eventOf(s.Run, s.answered)
		ours = slices.DeleteFunc(ours, func(o trace.Operation) bool { return o.End > end })
	}
	changed = lastOf(ours)
	if changed == nil {
		return lastOf(theirs), nil
	}
	isAnother := func(o trace.Operation) bool {
		return o.Client != changed.Client || o.Op != changed.Op || o.Value != changed.Value
	}
	repetitions := len(slices.DeleteFunc(slices.Clone(ours), isAnother))
	if same := slices.DeleteFunc(slices.Clone(theirs), isAnother); len(same) > 0 {
		theirs = same[:min(repetitions, len(same))]
	}
	return lastOf(theirs), changed
}

// endedOperations returns a run's operations in the order in which they have ended.
func endedOperations(run *scenes.Run) []trace.Operation {
	ended := slices.DeleteFunc(slices.Clone(trace.Operations(run.Trace)), trace.Operation.Open)
	sorting.SortFunc(ended, func(a, b trace.Operation) int { return int(a.End - b.End) })
	return ended
}

func lastOf(operations []trace.Operation) *trace.Operation {
	if len(operations) == 0 {
		return nil
	}
	return &operations[len(operations)-1]
}

// toldIn states the answers to all tries of an operation, which may be nil. The failure that makes a run bad is never left
// out: it stands in place of those answers, or before them if the client has asked again.
func toldIn(run *scenes.Run, compared *trace.Operation) Told {
	if race, found := run.Race(); found && len(race.Outcomes) > 0 {
		return toldInRace(race)
	}
	ended, illegal := endedOperations(run), check.Illegal(run.Trace, run.Findings)
	isWrong := func(o trace.Operation) bool { return illegal[o.End] }
	isFailure := func(o trace.Operation) bool { return run.Bad && run.Outcome == check.Timeout && isUnanswered(o) }
	var told []trace.Operation
	switch wrong, failure := slices.IndexFunc(ended, isWrong), slices.IndexFunc(ended, isFailure); {
	case wrong >= 0:
		told = append(told, ended[wrong])
	case compared == nil:
		return Told{}
	case len(ended) > mostToldSingly:
		return toldInSum(ended)
	case failure >= 0 && !isFailure(*compared):
		told = append(told, ended[failure])
	}
	// A run can also be bad for what happens among the servers, and a request that succeeds is not to blame for that.
	hasFailed := func(o trace.Operation) bool {
		return isWrong(o) || isUnanswered(o) || !o.Reads() && o.Result != vocab.ResultOK
	}
	if compared != nil {
		tries := triesOf(*compared, ended, hasFailed)
		isLater := func(o trace.Operation) bool { return o.Client == told[0].Client && o.End > told[0].End && !isWrong(o) }
		for _, try := range tries {
			if told == nil || isLater(try) {
				told = append(told, try)
			}
		}
	}

	var out Told
	for i, o := range told {
		isAlike := func(other trace.Operation) bool { return other.Op == o.Op && other.Result == o.Result }
		if slices.ContainsFunc(told[:i], isAlike) {
			continue
		}
		client, words := view.Answer(run.Trace, o, lastFocus(run))
		took := o.Return - triesOf(o, ended, hasFailed)[0].Call
		answer := Answer{Text: words, words: words, took: took, Bad: run.Bad && hasFailed(o)}
		if isWrong(o) {
			answer = Answer{Text: "Wrong answer: " + words, Bad: true}
		}
		switch times := len(told) - len(slices.DeleteFunc(slices.Clone(told), isAlike)); {
		case times > 1:
			answer.Text += fmt.Sprintf(" (%d times)", times)
		case !isWrong(o) && o.Result != vocab.ResultTimedOut:
			answer.Text += ", after " + trace.Duration(took)
		}
		out.Heading, out.Answers = headingOf(client), append(out.Answers, answer)
	}
	return out
}

// triesOf returns an operation together with its client's earlier and later tries of the same request. An operation counts as
// another try only if the one before it failed.
func triesOf(o trace.Operation, ended []trace.Operation, hasFailed func(trace.Operation) bool) []trace.Operation {
	own := slices.DeleteFunc(slices.Clone(ended), func(other trace.Operation) bool { return other.Client != o.Client })
	isRepeated := func(i int) bool {
		return hasFailed(own[i]) && own[i+1].Op == own[i].Op && own[i+1].Value == own[i].Value
	}
	first := slices.IndexFunc(own, func(other trace.Operation) bool { return other.End == o.End })
	last := first
	for first > 0 && isRepeated(first-1) {
		first--
	}
	for last+1 < len(own) && isRepeated(last) {
		last++
	}
	return own[first : last+1]
}

// toldInRace uses the scene's own words, which the learner has just seen in the diagram.
func toldInRace(race scenes.Race) Told {
	out := Told{Heading: "The outcome of this run"}
	for _, outcome := range race.Outcomes {
		out.Answers = append(out.Answers, Answer{Text: outcome.Text, Bad: outcome.Bad})
	}
	return out
}

// mostToldSingly is the most requests that a run can have for one of them to stand for its outcome. With more, as in a
// workload or a simulated incident, any single request says nothing.
const mostToldSingly = 30

// toldInSum sums up all requests.
func toldInSum(ended []trace.Operation) Told {
	var failed int
	var longest trace.Time
	for _, o := range ended {
		longest = max(longest, o.Return-o.Call)
		if o.Result == vocab.ResultTimedOut || o.Result == vocab.ResultUnavailable {
			failed++
		}
	}
	share := Answer{Text: fmt.Sprintf("%d of %s got no answer", failed, trace.Counted(len(ended), "request")), Bad: failed > 0}
	wait := Answer{Text: "The longest wait was " + trace.Duration(longest)}
	return Told{Heading: "What the clients got in this run", Answers: []Answer{share, wait}}
}

func isUnanswered(o trace.Operation) bool { return check.Timeouts([]trace.Operation{o}) > 0 }

// lastFocus returns the focus of a run's last stop, which has the scene's names for things.
func lastFocus(run *scenes.Run) query.Focus {
	return compare.Side{Run: run, Stop: len(run.Stops)}.Focus()
}

func headingOf(client string) string {
	if strings.EqualFold(client, "client") {
		return "What the client got in this run"
	}
	return "What " + client + " got in this run"
}
