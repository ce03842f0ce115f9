package scenes

import (
	"maps"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Sample is what one run of a hunt is worth: how it ended, and the durations that are compared with real clusters.
type Sample struct {
	Seed         uint64
	Outcome      check.Outcome
	Linearizable *bool
	AsDocumented bool
	Deviation    Deviation // the zero value if the run is as documented
	Failed       int       // expectations that did not hold
	Missed       int       // stops that did not occur
	Refused      int       // commands
	Timeouts     int       // operations, whatever the outcome
	Hit          []string  // the ids of the nodes that pauses, crashes and commands of the network named, in order
	Counts       []Count
	Measures
}

// Count is in how many runs the condition of a line "count" held.
type Count struct {
	Text string `json:"text"`
	Runs int    `json:"runs"`
}

// Measures are the durations and counts of one or many runs, in microseconds.
type Measures struct {
	Failovers      []trace.Time // first pause or crash of a leader to the election of the next, no term burnt
	BurntFailovers []trace.Time // the same, with burnt terms
	BurntTerms     int
	StepDowns      []trace.Time // the first resume of a leader to its step-down
	StaleWindows   []trace.Time // resume to the last stale answer, over runs that had one
	Reads          int          // opens begun after the resume and before the next one
	StaleReads     int
	LastWon        int // failovers won by the follower whose detector fired last, of
	Detected       int // those in which two detectors fired
	// Leaderless is for each run how long the masters had no working leader after their first election, and NewLeaders how many
	// were elected after the first fault.
	Leaderless []trace.Time
	NewLeaders int
	// Durations are those that the system measures itself, by the keys of its engine.Measures.
	Durations map[string][]trace.Time
}

// Measure runs the scene once and keeps an outline only.
func (s *Scene) Measure(o Options) (Sample, error) {
	r, seed, err := s.runner(o, true)
	if err != nil {
		return Sample{}, err
	}
	if err := r.play(); err != nil {
		return Sample{}, err
	}
	return r.sample(r.ended(), seed), nil
}

// ended returns the trace of a run that is over.
func (r *runner) ended() *trace.Trace {
	r.leaderless, r.newLeaders = r.judge.Leaderless(0), r.judge.NewLeaders() // the record cannot be read afterwards
	return r.cluster.Record().Trace()
}

func (r *runner) sample(t *trace.Trace, seed uint64) Sample {
	ops := trace.Operations(t)
	s := Sample{Seed: seed, Failed: r.broken, Refused: len(r.refused), Counts: r.counts, Timeouts: check.Timeouts(ops),
		Outcome: check.OutcomeOfOperations(ops), Linearizable: check.Linearizable(ops)}
	if len(ops) == 0 {
		s.Linearizable = new(true)
	}
	for _, stop := range r.stops {
		if !stop.Occurred {
			s.Missed++
		}
	}
	for i := range t.Events {
		if e := &t.Events[i]; e.Kind == trace.Pause || e.Kind == trace.Crash {
			s.Hit = append(s.Hit, t.Node(e.Node).ID)
		} else if e.Kind == trace.Command {
			if c, ok := vocab.ParseLinkCommand(t.Text(e.Text)); ok {
				s.Hit = append(s.Hit, c.Nodes...)
			}
		}
	}
	s.Deviation = r.deviation(s.Outcome, s.Linearizable)
	s.AsDocumented = s.Deviation == Deviation{}
	if r.cluster.Group() != 0 {
		s.measure(t, r.cluster.Group(), ops)
		s.Leaderless, s.NewLeaders = []trace.Time{r.leaderless}, r.newLeaders
	}
	for _, m := range r.scene.system().Measures {
		s.addDurations(m.Key, r.cluster.Durations(m.Key))
	}
	return s
}

// Judge runs the scene once with its whole trace and judges raft's invariants too. It returns what was violated.
func (s *Scene) Judge(o Options) (Sample, []check.Finding, error) {
	r, seed, err := s.runner(o, false)
	if err != nil {
		return Sample{}, nil, err
	}
	if err := r.play(); err != nil {
		return Sample{}, nil, err
	}
	t := r.ended()
	sample, violations := r.sample(t, seed), check.Invariants(t)
	if sample.AsDocumented && len(r.unexpectedViolations(violations)) > 0 {
		sample.AsDocumented, sample.Deviation = false, Deviation{Kind: ViolatedSafety, Line: r.variant.at}
	}
	return sample, violations, nil
}

// runner returns the runner of a run that has not begun.
func (s *Scene) runner(o Options, outline bool) (*runner, uint64, error) {
	if s.IsDrill() {
		incident, err := s.incident(o)
		if err != nil {
			return nil, 0, err
		}
		s = incident
	}
	variant, err := s.Variant(o.Variant)
	if err != nil {
		return nil, 0, err
	}
	settings, err := s.settings(variant, o.Settings)
	if err != nil {
		return nil, 0, err
	}
	seed := o.Seed
	if seed == 0 {
		seed = s.Seed
	}
	config := s.config(variant, seed, settings)
	config.Outline = outline && !s.traced(variant.ID)
	config.Details = o.Details || !outline && s.asksWhy()
	cluster, err := engine.New(config)
	if err != nil {
		return nil, 0, &UsageError{err.Error()}
	}
	r := newRunner(s, variant, settings, cluster)
	r.config, r.acts, r.hunted = config, o.Acts, outline
	if err := r.checkLength(); err != nil {
		return nil, 0, err
	}
	return r, seed, nil
}

func newRunner(s *Scene, v Variant, settings []trace.Setting, cluster *engine.Cluster) *runner {
	r := &runner{scene: s, variant: v, settings: settings, cluster: cluster, marks: map[string]trace.Time{}, names: map[string]trace.NodeID{}}
	r.afterMarks = map[string]trace.EventID{}
	r.judge = r.newJudge()
	return r
}

// failover is a leader's first silence and what followed.
type failover struct {
	from   trace.Time
	leader trace.NodeID
	terms  []uint32       // that had a campaign and no leader
	fired  []trace.NodeID // followers whose detector fired, in order
}

// measure looks at the elections of one raft group, that of the masters: tablets have leaders of their own.
func (m *Measures) measure(t *trace.Trace, group trace.GroupID, ops []trace.Operation) {
	var leader trace.NodeID
	var open *failover
	silenced := false // only a run's first failover is measured: the next begin while a leader is absent
	resumed := map[trace.NodeID]trace.Time{}
	var resumes []trace.Time
	for _, e := range t.Events {
		if ofProcess := e.Kind == trace.Pause || e.Kind == trace.Crash || e.Kind == trace.Resume; e.Group != group && !ofProcess {
			continue
		}
		switch e.Kind {
		case trace.Pause, trace.Crash:
			delete(resumed, e.Node)
			if e.Node == leader && open == nil && !silenced {
				silenced = true
				open = &failover{from: e.At, leader: leader}
			}
		case trace.Resume:
			resumed[e.Node] = e.At
			resumes = append(resumes, e.At)
		case trace.Timer:
			if open != nil && !slices.Contains(open.fired, e.Node) {
				open.fired = append(open.fired, e.Node)
			}
		case trace.Campaign:
			if open != nil && !slices.Contains(open.terms, e.Term) {
				open.terms = append(open.terms, e.Term)
			}
		case trace.Elected:
			if open != nil {
				open.terms = slices.DeleteFunc(open.terms, func(term uint32) bool { return term == e.Term })
			}
			if open != nil && e.Node != open.leader {
				m.failedOver(open, e)
				open = nil
			}
			leader = e.Node
		case trace.StepDown:
			if at, ok := resumed[e.Node]; ok && len(m.StepDowns) == 0 {
				m.StepDowns = append(m.StepDowns, e.At-at)
				delete(resumed, e.Node)
			}
		}
	}
	m.read(ops, resumes)
}

func (m *Measures) failedOver(f *failover, e trace.Event) {
	took := e.At - f.from
	// A term is burnt when a later one is won. Its candidates need not have given up: etcd's wait for their timers.
	burnt := 0
	for _, term := range f.terms {
		if term < e.Term {
			burnt++
		}
	}
	if burnt > 0 {
		m.BurntFailovers = append(m.BurntFailovers, took)
		m.BurntTerms += burnt
		return
	}
	m.Failovers = append(m.Failovers, took)
	if len(f.fired) >= 2 {
		m.Detected++
		if f.fired[len(f.fired)-1] == e.Node {
			m.LastWon++
		}
	}
}

// read counts the opens begun between the first resume and the next, and those of them that denied an acknowledged
// table.
func (m *Measures) read(ops []trace.Operation, resumes []trace.Time) {
	if len(resumes) == 0 {
		return
	}
	window := trace.Time(-1)
	for _, o := range ops {
		if o.Verb != "open" || o.Call < resumes[0] || len(resumes) > 1 && o.Call >= resumes[1] {
			continue
		}
		m.Reads++
		acknowledged := slices.ContainsFunc(ops, func(c trace.Operation) bool {
			return c.Verb == "create" && c.Target == o.Target && c.Result == "OK" && c.End < o.Invoke
		})
		if acknowledged && o.Result == "NotFound" {
			m.StaleReads++
			window = max(window, o.Return-resumes[0])
		}
	}
	if window >= 0 {
		m.StaleWindows = append(m.StaleWindows, window)
	}
}

// Add adds the measures of another run.
func (m *Measures) Add(o Measures) {
	m.Failovers = append(m.Failovers, o.Failovers...)
	m.BurntFailovers = append(m.BurntFailovers, o.BurntFailovers...)
	m.StepDowns = append(m.StepDowns, o.StepDowns...)
	m.StaleWindows = append(m.StaleWindows, o.StaleWindows...)
	m.Leaderless = append(m.Leaderless, o.Leaderless...)
	m.NewLeaders += o.NewLeaders
	m.BurntTerms += o.BurntTerms
	m.Reads += o.Reads
	m.StaleReads += o.StaleReads
	m.LastWon += o.LastWon
	m.Detected += o.Detected
	for _, key := range sorting.Sorted(maps.Keys(o.Durations)) {
		m.addDurations(key, o.Durations[key])
	}
}

func (m *Measures) addDurations(key string, more []trace.Time) {
	if len(more) == 0 {
		return
	}
	if m.Durations == nil {
		m.Durations = map[string][]trace.Time{}
	}
	m.Durations[key] = append(m.Durations[key], more...)
}
