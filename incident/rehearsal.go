package incident

import (
	"tabletop/incident/internal/cure"
	"tabletop/incident/internal/fit"
	"tabletop/incident/internal/sample"
)

// Rehearsal is a scene file, and how well it fits its incident.
type Rehearsal struct {
	Text     string
	Variants []string
	Notes    []string
	Fit      Fit
}

// These types are the parts of a fit.
type (
	// Fit says how well the simulation of the unchanged cluster reproduces what was logged.
	Fit = fit.Fit
	// Observation compares one effect, such as the number of elections, between the recording and the simulation.
	Observation = fit.Observation
	// Verdict says whether an observation supports the scene.
	Verdict = fit.Verdict
)

// These are the verdicts.
const (
	Matches    = fit.Matches
	Differs    = fit.Differs
	NoEvidence = fit.NoEvidence
)

// Seeds is the recommended number of seeds for measuring a fit.
const Seeds = cure.MostRuns

// Rehearse writes the scene, and measures its fit with the seeds from 1 to seeds. The function progress, unless it is
// nil, receives the number of finished runs.
func (in *Incident) Rehearse(seeds int, progress func(done, all int)) (Rehearsal, error) {
	counter := &sample.Progress{Report: progress}
	counter.Expect(seeds)
	a, err := in.assessFit(seeds, counter)
	if err != nil {
		return Rehearsal{}, err
	}
	return a.Rehearsal()
}

// Rehearsal writes the scene that was assessed, with a seed whose run comes closest to the recording.
func (a *Assessment) Rehearsal() (Rehearsal, error) {
	text, err := a.judged.Text()
	if err != nil {
		return Rehearsal{}, err
	}
	r := Rehearsal{Text: text, Fit: a.Fit, Notes: a.Notes}
	for _, v := range a.judged.Scene.Variants {
		r.Variants = append(r.Variants, v.ID)
	}
	return r, nil
}
