package cure

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/remedy"
	"tabletop/internal/rehearsal/sample"
	"tabletop/scenes/impact"
)

// figures builds a Cure from three numbers: the seconds in which no member served, the seconds in which each client was
// not served, and the runs with a wrong answer.
func figures(cluster, client trace.Time, wrong int) Cure {
	return Cure{Runs: 200, WrongAnswers: wrong, Service: sample.Service{
		Cluster: recorded.Stretch{Length: cluster * 1e6},
		Worst:   recorded.Stretch{Length: client * 1e6},
		Average: client * 1e6,
	}}
}

func TestEffects(t *testing.T) {
	const outage, wrong, requests = recorded.ClusterOutage, recorded.WrongAnswers, recorded.ClientOutage
	longer := figures(0, 0, 0)
	longer.Variant = remedy.LongerTimeout
	endless := figures(4, 6, 0)
	endless.Service.Worst.Open = true
	oneWaits := figures(2, 4, 0)
	oneWaits.Service.Worst.Length = 8e6
	endsShort := figures(2, 2, 0)
	endsShort.Tablets.EndsShort = 7
	staysUnavailable := figures(2, 20, 0)
	staysUnavailable.Tablets = TabletFigures{Outages: 200, EndsShort: 1, Unavailable: recorded.Stretch{Open: true}}
	for name, c := range map[string]struct {
		headline recorded.Harms
		was, now Cure
		effect   Effect
		why      string
	}{
		"the outage goes": {outage, figures(12, 12, 0), figures(2, 12, 0), Helps,
			"It reduces the time in which no member serves from 12 s to 2 s."},
		"a greater harm than the headline's goes": {outage, figures(2, 30, 0), figures(2, 3, 0), Helps,
			"It reduces a client's time without service from 30 s to 3 s."},
		"a wait without an end goes": {outage, endless, figures(4, 4, 0), HelpsPartly,
			"It limits a client's time without service to 4 s, which otherwise lasts until the run ends. " +
				"But it does not reduce the time in which no member serves."},
		"one client's long wait goes": {outage, oneWaits, figures(2, 2, 0), HelpsPartly,
			"It reduces a client's time without service from 8 s to 2 s. " +
				"But it does not reduce the time in which no member serves."},
		"tablets no longer heal": {requests, figures(2, 20, 0), endsShort, TradeOff,
			"It reduces a client's time without service from 20 s to 2 s. " +
				"The cluster is worse off at the end: it has 7 under-replicated tablets with this change, and 0 without it."},
		"missing replicas are better than a lasting outage": {requests, staysUnavailable, endsShort, Helps,
			"It reduces a client's time without service from 20 s to 2 s."},
		"most of it stays": {outage, figures(12, 12, 0), figures(8, 12, 0), HelpsPartly,
			"It reduces the time in which no member serves from 12 s to 8 s."},
		"a tenth is no change": {outage, figures(11, 11, 0), figures(10, 10, 0), NoChange, ""},
		"only another harm goes": {outage, figures(12, 20, 0), figures(12, 12, 0), MissesHeadline,
			"It reduces a client's time without service from 20 s to 12 s. " +
				"But it does not reduce the time in which no member serves."},
		"one of two harms goes": {outage | requests, figures(12, 24, 0), figures(12, 12, 0), HelpsPartly,
			"It reduces a client's time without service from 24 s to 12 s. " +
				"But it does not reduce the time in which no member serves."},
		"wrong answers become timeouts": {wrong, figures(0, 0, 100), figures(0, 9, 0), TradeOff,
			"It reduces wrong answers from 50 % of runs to 0 %. " +
				"But it increases a client's time without service from 0 s to 9 s."},
		"the outage grows": {outage, figures(5, 9, 0), figures(9, 9, 0), Worse,
			"It increases the time in which no member serves from 5 s to 9 s."},
		"a headline without a harm": {0, figures(2, 2, 0), figures(0, 0, 0), Helps,
			"It reduces the time in which no member serves from 2 s to 0 s. " +
				"It reduces a client's time without service from 2 s to 0 s."},
		"too few wrong answers": {wrong, figures(0, 0, impact.EnoughBad-1), figures(0, 0, 0), TooRare, ""},
		"enough wrong answers": {wrong, figures(0, 0, impact.EnoughBad), figures(0, 0, 0), Helps,
			"It reduces wrong answers from 5 % of runs to 0 %."},
		"a timeout outlasts the fault": {wrong, figures(0, 0, 50), longer, HelpsThisTime,
			"It reduces wrong answers from 25 % of runs to 0 %."},
	} {
		compared := comparison{in: &recorded.Incident{KeyValue: true, Headline: c.headline}, was: c.was, now: c.now}
		verdict := compared.judge()
		assert.Equal(t, c.effect, verdict.effect, name)
		assert.Equal(t, c.why, compared.explain(verdict), name)
	}
}

func TestAHarmOfTheHeadlineIsNotReplacedByAnother(t *testing.T) {
	in := &recorded.Incident{KeyValue: true, Headline: recorded.WrongAnswers}
	assert.Equal(t, MissesHeadline, comparison{in: in, was: figures(5, 5, 0), now: figures(0, 0, 0)}.judge().effect)
}

func TestADoubtAgreesWithItsFigures(t *testing.T) {
	in := &recorded.Incident{KeyValue: true, Etcd: true, Timeout: 1e6, Headline: recorded.ClientOutage}
	for name, c := range map[string]struct {
		now   Cure
		doubt string
	}{
		"an election is longer by chance": {figures(3, 4, 0), ""},
		"the main harm stays":             {figures(2, 30, 0), "It does not help if the faults were as long as the logs allow."},
		"another harm grows": {figures(4, 4, 0), "It is a trade-off if the faults were as long as the logs allow. " +
			"It reduces a client's time without service from 30 s to 4 s. " +
			"But it increases the time in which no member serves from 2 s to 4 s."},
	} {
		compared := comparison{in: in, was: figures(2, 30, 0), now: c.now, hasFewRuns: true}
		reading := recorded.Reading{Kind: recorded.LongestFaults, Incident: in}
		assert.Equal(t, c.doubt, compared.doubt(reading, recorded.ClientOutage), name)
	}
}
