package scenes

import (
	"errors"

	"tabletop/engine/trace"
)

// Racer is one of the two things whose order decides how a run ends. It can go wrong if the first one wins.
type Racer struct {
	Text  string
	Event trace.EventID // by which it had happened, NoEvent if it never does
}

// watchedRacer is a Racer in a run under way.
type watchedRacer struct {
	Racer
	conditions []condition
	from       trace.EventID // the last event before its line
}

// racer reads "CONDITION : TEXT".
func (p *parser) racer(text string) (*expect, error) {
	above := 0
	for _, l := range p.scene.script {
		if l.racer != nil && p.sees(l) {
			above++
		}
	}
	if above >= 2 {
		return nil, errors.New("racer: there are two above: want no more in a variant")
	}
	racer, err := p.expect("racer", text)
	if err != nil {
		return nil, err
	}
	return racer, p.placeholders(racer.text)
}

func (r *runner) startRacer(racer *expect) {
	if r.hunted {
		return
	}
	r.racers = append(r.racers, watchedRacer{
		Racer:      Racer{Text: racer.text, Event: trace.NoEvent},
		conditions: racer.conditions,
		from:       trace.EventID(r.cluster.Record().Len() - 1),
	})
}

// watchRacers notes those that have happened in the last step.
func (r *runner) watchRacers() {
	for i := range r.racers {
		racer := &r.racers[i]
		if racer.Event == trace.NoEvent && r.judgeAll(racer.conditions) == met {
			racer.Event = trace.EventID(r.cluster.Record().Len() - 1)
		}
	}
}

// racers fills their texts in as things stood when the race began.
func (r filler) racers(t *trace.Trace, watched []watchedRacer) (all []Racer) {
	for _, racer := range watched {
		cursor := t.Cursor()
		cursor.Seek(racer.from)
		all = append(all, Racer{Text: r.filled(cursor, racer.Text), Event: racer.Event})
	}
	return all
}
