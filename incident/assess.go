package incident

import (
	"slices"
	"strings"

	"tabletop/scenes"
	"tabletop/scenes/impact"
)

// Assessment is how well a scene fits its incident, and what would have helped.
type Assessment struct {
	Fit   Fit
	Cures []Cure   // the cluster as it was, then what helps; none if the fit is poor
	Notes []string // what the scene rests on
	// Caveat says whose requests the cures count, if those are not the recorded clients.
	Caveat string
	// Basis says from which version and timers the cures start, and which of them are assumed.
	Basis string
	// Scope says which part of a large cluster or of a long incident is simulated. It is empty if that is all of it.
	Scope string
	// WhyNoCure says why no cure bears on the cause, if none does.
	WhyNoCure string

	in      *Incident
	choice  choice
	scene   *scenes.Scene
	closest []scenes.Sample // the runs that are nearest to the recording
}

// Runs is how many runs of each variant a table can afford in a browser. A run's cost grows with its length and its clients.
func (in *Incident) Runs() int {
	if in.hasTablets() {
		const budget, least, most = 12_000, 3, 10 // in heartbeats of tablets
		return min(max(budget/max(1, int(in.End/in.Heartbeat)*in.Placement.tablets()), least), most)
	}
	const budget, least, most = 24_000, 20, 200 // in heartbeats and requests that each member handles
	work := int(in.End/in.Heartbeat) * (len(in.Members) + 10*len(in.Servers)) / 3
	for _, l := range in.Workloads {
		work += 2 * int(in.End/l.Every) * len(in.Members) / 3
	}
	return min(max(budget/max(1, work)/10*10, least), most)
}

// Assess measures the fit, and if that is good the cures that bear on the cause, each with seeds from 1: more than asked for where
// wrong answers are too rare to judge by. It tells progress, if that is not nil, how many runs are done.
func (in *Incident) Assess(seeds int, progress func(done, all int)) (*Assessment, error) {
	cures := slices.DeleteFunc(in.variants(), func(v variant) bool { return !v.bears })
	m := &meter{tell: progress}
	for _, v := range cures {
		m.all += v.runs(seeds)
	}
	defer m.finish()
	a, recorded, err := in.assessFit(seeds, m)
	if err != nil || !a.Fit.Good() {
		return a, err
	}
	wrong := countRuns(recorded, wrongAnswers)
	if !in.KeyValue && wrong > 0 && wrong < impact.EnoughBad && seeds < Seeds { // Kudu's runs are short
		seeds = min(Seeds, (2*impact.EnoughBad+wrong-1)/wrong*seeds)
		m.all = m.done + len(cures)*seeds
		if recorded, _, err = in.simulate(a.scene, asRecorded, "", seeds, m); err != nil {
			return nil, err
		}
	}
	if !in.KeyValue && wrong == 0 && !in.Recording.WrongAnswers && !in.expectsWrongAnswer() {
		cures = slices.DeleteFunc(cures, func(v variant) bool { return v.id == readIndex || v.id == clockLease })
	}
	a.Cures, a.Basis, a.Scope = []Cure{in.newCure(cures[0], recorded)}, in.basis(cures), in.scope()
	if len(cures) == 1 {
		a.WhyNoCure = in.whyNoCure()
	}
	if in.clientsAreAssumed() {
		a.Caveat = "Without a client history, requests are those of an assumed client at each member, which waits " + seconds(in.Patience) + " for an answer."
	} else if !in.Recording.History && a.Cures[0].WrongAnswers > 0 {
		a.Caveat = "Without a client history, wrong answers are those of an assumed client that still asks the old leader. None was recorded."
	}
	a.Cures[0].Change += " (simulated)"
	if a.Caveat != "" { // its figures are of requests that nobody recorded
		a.Cures[0].Change = "no change (simulated)"
	}
	for _, v := range cures[1:] {
		runs, _, err := in.simulate(a.scene, v.id, "", v.runs(seeds), m)
		if err != nil {
			return nil, err
		}
		c := in.newCure(v, runs)
		c.Effect = c.against(a.Cures[0])
		a.Cures = append(a.Cures, c)
	}
	order := []Effect{"", Helps, HelpsPartly, HelpsThisTime, TradeOff, TooRare, NoChange, Worse}
	slices.SortStableFunc(a.Cures, func(a, b Cure) int { return slices.Index(order, a.Effect) - slices.Index(order, b.Effect) })
	return a, nil
}

// runs returns how often a variant is run, given how often the cluster as it was is.
func (v variant) runs(seeds int) int {
	if v.byChance {
		return 3 * seeds
	}
	return seeds
}

// hasLongRuns reports whether a run costs too much to search hundreds of them for one that tells the recorded story.
func (in *Incident) hasLongRuns() bool { return in.KeyValue || in.hasTablets() }

func (in *Incident) scope() string {
	var sentences []string
	if in.hasTablets() && in.Placement.reduction() != "" {
		sentences = append(sentences, in.Placement.reduction())
	}
	if !in.Recording.Uncut {
		sentences = append(sentences, "Long times in which nothing happened are cut short, so the simulated times may be too.")
	}
	if in.Recording.Repaired {
		sentences = append(sentences, "The simulation ends where tablets were repaired by force.")
	}
	if slices.ContainsFunc(in.Causes, func(c Cause) bool { return c.Silent }) {
		sentences = append(sentences, "The logs do not show why a node fell silent. It is simulated as paused.")
	}
	return strings.Join(sentences, " ")
}

// faultlessRuns is how often the scene is run without its faults. Such runs hardly differ.
const faultlessRuns = 3

// assessFit also returns the runs of the default variant.
func (in *Incident) assessFit(seeds int, m *meter) (*Assessment, []Observed, error) {
	c, scene, err := in.calibrate()
	if err != nil {
		return nil, nil, err
	}
	goal, finding := in.expectation()
	if in.KeyValue && in.hasVerb("partition", "split") {
		goal += " and not received " + in.Members[0].Name + " nothing since start" // so that runs keep their messages, for Observed.Heard
	}
	runs, shown, err := in.simulate(scene, asRecorded, goal, seeds, m)
	if err != nil {
		return nil, nil, err
	}
	healthy, err := in.parse(choice{machine: c.machine, faultless: true})
	if err != nil {
		return nil, nil, err
	}
	faultless, _, err := in.simulate(healthy, asRecorded, "", faultlessRuns, &meter{})
	if err != nil {
		return nil, nil, err
	}
	measures := in.measures(c)
	a := &Assessment{in: in, choice: c, scene: scene, Fit: Fit{Finding: finding, Seeds: seeds, Elections: len(in.Elections),
		Judged: in.judge(measures, runs, faultless)}}
	for i, o := range runs {
		s := scenes.Sample{Seed: uint64(i + 1), Failed: 1, Measures: scenes.Measures{NewLeaders: o.Elections}}
		if shown[i] {
			a.Fit.Shown, s.Failed = a.Fit.Shown+1, 0
		}
		if o.Elections == len(in.Elections) {
			a.Fit.AsMany++
		}
		s.Missed = len(slices.DeleteFunc(slices.Clone(measures), func(m measure) bool { return m.close(o) }))
		a.closest = append(a.closest, s)
	}
	a.choice.fit = &a.Fit
	a.Notes = in.notes(a.choice)
	return a, runs, nil
}

// simulate observes a variant with seeds from 1, and says of each run whether it ends with a goal met.
func (in *Incident) simulate(scene *scenes.Scene, variant, goal string, seeds int, m *meter) (runs []Observed, met []bool, err error) {
	play, err := scene.Sequels(scenes.Options{Variant: variant}, goal)
	if err != nil {
		return nil, nil, err
	}
	for seed := range uint64(max(1, seeds)) {
		run, err := play(seed + 1)
		if err != nil {
			return nil, nil, err
		}
		met = append(met, run.Met())
		runs = append(runs, in.observeRun(run.Cluster(), variant))
		m.step()
	}
	return runs, met, nil
}

// meter tells how many runs are done.
type meter struct {
	done, all int
	tell      func(done, all int) // may be nil
}

func (m *meter) step() {
	if m.done++; m.tell != nil {
		m.tell(m.done, m.all)
	}
}

// finish tells the end, if runs were left out.
func (m *meter) finish() {
	if m.done < m.all {
		m.done = m.all - 1
		m.step()
	}
}
