package picturetest

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view"
	"tabletop/scenes"
)

// quotedAnswer is a line of a client's card that is headed "NODE said".
type quotedAnswer struct{ server, words string }

var saidHeading = regexp.MustCompile(`^(?:then )?(\S+) said$`)

// quotedAnswers reads the answers on a client's card, from the top.
func quotedAnswers(l *lesson, stop int, client trace.NodeID) (all []quotedAnswer) {
	m := l.toStop(l.model(), stop)
	m.Focus.Subjects = append(slices.Clone(m.Focus.Subjects), query.Subject{Kind: query.NodeSubject, Node: client})
	p := pictureOf(m, desktop)
	isCard := func(mark view.Mark) bool { return mark.Kind == query.NodeSubject && mark.Node == client }
	marks := m.Marked(p.Layout)
	card := slices.IndexFunc(marks, isCard)
	if card < 0 {
		return nil
	}
	isInAnswer := false
	for _, op := range p.texts() {
		heading := saidHeading.FindStringSubmatch(op.String)
		switch {
		case !marks[card].Box.Contains(op.At):
		case heading != nil:
			all, isInAnswer = append(all, quotedAnswer{server: heading[1]}), true
		case strings.HasPrefix(op.String, "waits"), strings.HasSuffix(op.String, "it guesses"):
			isInAnswer = false
		case isInAnswer:
			all[len(all)-1].words += op.String + " "
		}
	}
	return all
}

// wordsOfResults has what a card must say of a result, and what it may not say of any other.
var wordsOfResults = map[string]*regexp.Regexp{
	vocab.ResultAlreadyPresent: regexp.MustCompile(`exists already`),
	vocab.ResultNotFound:       regexp.MustCompile(`there is no |not found|[Nn]o \S+ here|has no value|does not exist`),
	vocab.ResultTooFewServers:  regexp.MustCompile(`servers`),
}

// agrees reports whether an event is an answer to a client that the card's line can stand for.
func (a quotedAnswer) agrees(t *trace.Trace, client trace.NodeID, id trace.EventID) bool {
	e := &t.Events[id]
	isRefusal := e.Kind == trace.Receive && t.Text(t.Events[e.Cause].Text) == vocab.ResultAlreadyPresent
	isAnswer := e.Kind == trace.Return || isRefusal
	if e.Node != client || e.Peer == 0 || !isAnswer || t.Node(e.Peer).Name != a.server {
		return false
	}
	if isRefusal {
		return wordsOfResults[vocab.ResultAlreadyPresent].MatchString(a.words)
	}
	result := t.Text(e.Text)
	for other, words := range wordsOfResults {
		if words.MatchString(a.words) != (result == other) {
			return false
		}
	}
	// A client of Kudu 0.7 tells its program OK although the master has refused.
	refuses := func(earlier trace.Event) bool {
		return earlier.Kind == trace.Refusal && earlier.Peer == client && t.Text(earlier.Text) == vocab.ResultAlreadyPresent
	}
	if result == vocab.ResultOK && slices.ContainsFunc(t.Events[e.Cause:id], refuses) {
		return false
	}
	operation := label.OperationOf(t, e.Cause)
	namesObject := strings.Contains(a.words, operation.Object)
	return namesObject || result != vocab.ResultOK || operation.Verb != label.Create && operation.Verb != label.Open
}

// matchAnswers returns the latest events that the lines can stand for, in their order. It reports false if there are none.
func matchAnswers(t *trace.Trace, client trace.NodeID, last trace.EventID, lines []quotedAnswer) (events []trace.EventID, ok bool) {
	for _, line := range slices.Backward(lines) {
		for ; last >= 0 && !line.agrees(t, client, last); last-- {
		}
		if last < 0 {
			return nil, false
		}
		events = slices.Insert(events, 0, last)
		last--
	}
	return events, true
}

// answerOfStop returns a client's latest answer at a stop, or one that is in flight there.
func answerOfStop(t *trace.Trace, client trace.NodeID, at trace.EventID) (latest, inFlight trace.EventID) {
	latest, inFlight = trace.NoEvent, at
	for id, e := range t.Events {
		switch id := trace.EventID(id); {
		case e.Kind != trace.Return || e.Node != client:
		case id <= at:
			latest = id
		case e.Cause <= at && t.Events[id-1].Kind == trace.Receive && t.Events[id-1].Cause <= at:
			inFlight = id
		}
	}
	return latest, inFlight
}

func TestEachLineOfAClientsCardIsAnAnswerThatItGot(t *testing.T) {
	checked := 0
	for _, l := range allLessons(t) {
		tr := l.Story.Trace
		if l.Run.Scene.Kind == scenes.Recorded {
			continue
		}
		for i, stop := range l.Story.Stops {
			for k, n := range tr.Nodes() {
				client, where := trace.NodeID(k+1), fmt.Sprintf("%s, stop %d", l.name(), i+1)
				if n.Kind != trace.Client {
					continue
				}
				lines := quotedAnswers(l, i+1, client)
				latest, inFlight := answerOfStop(tr, client, stop.Event)
				_, ok := matchAnswers(tr, client, inFlight, lines)
				if !assert.True(t, ok, "%s: %q", where, lines) || lines == nil {
					continue
				}
				checked += len(lines)
				isPointedAt := slices.ContainsFunc(l.Story.Shown[i].Subjects, func(s query.Subject) bool {
					return s.Kind == query.AnswerSubject && s.Node == client
				})
				isWrong := latest != trace.NoEvent && l.Story.Illegal[latest]
				if isWrong && isPointedAt && inFlight == stop.Event {
					assert.Contains(t, fmt.Sprint(lines), "Wrong", where)
				}
			}
		}
	}
	assert.Greater(t, checked, 20)
}

func TestTheCheckOfAClientsCardCatchesARewrittenHistory(t *testing.T) {
	for _, c := range []struct {
		scene string
		stop  int
		lines []quotedAnswer
	}{
		{"create-through-failover", 7, []quotedAnswer{{"M2", "orders created"}}},
		{"kudu-3266", 9, []quotedAnswer{{"A", "there is no table-1"}, {"B", "table-1 is created"}}},
		{"kudu-3266", 6, []quotedAnswer{{"A", "table-1 is created"}}},
	} {
		story := lessonNamed(t, c.scene).Story
		_, ok := matchAnswers(story.Trace, story.Trace.Lookup("client"), story.Stops[c.stop-1].Event, c.lines)
		assert.False(t, ok, "%q", c.lines)
	}
}

func TestAClientsCardKeepsWhatTheLearnerHasSeen(t *testing.T) {
	for _, c := range []struct {
		scene string
		stop  int
		want  []quotedAnswer
	}{
		{"kudu-3266", 12, []quotedAnswer{
			{"B", "table-1 is created "}, {"A", "Wrong answer: there is no table-1 "}, {"B", "table-1 found "},
		}},
		{"create-through-failover", 7, []quotedAnswer{{"M2", "orders exists already "}}},
	} {
		l := lessonNamed(t, c.scene)
		assert.Equal(t, c.want, quotedAnswers(l, c.stop, l.Story.Trace.Lookup("client")), c.scene)
	}
	// The stop with M1's answer is skipped.
	l := lessonNamed(t, "failover")
	assert.Empty(t, quotedAnswers(l, l.stopSaying(t, "heartbeats go only to the leader"), l.Story.Trace.Lookup("client")))
}
