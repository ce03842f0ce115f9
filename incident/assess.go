package incident

import (
	"tabletop/incident/internal/cure"
	"tabletop/incident/internal/fit"
	"tabletop/incident/internal/recorded"
	"tabletop/incident/internal/remedy"
	"tabletop/incident/internal/sample"
	"tabletop/incident/internal/scenefile"
)

// Assessment says how well the simulation of an incident matches the recording, and which changes would have helped.
type Assessment struct {
	Fit   Fit
	Cures []Cure   // the unchanged cluster, and then the changes that were tried; empty if the fit is poor
	Notes []string // what the scene takes from the logs, and what it assumes
	// Caveat describes the simulated clients whose requests the cures count. It is empty if they are the recorded
	// clients.
	Caveat string
	// Basis states the version and the timers that the cures start from, and which of those are assumed.
	Basis string
	// Scope says which part of a large cluster or of a long incident is simulated. It is empty if everything is.
	Scope string
	// WhyNoCure explains why no change was tried. It is empty if any was.
	WhyNoCure string
	// OfEtcd is set if the figures of the cures describe etcd's members, and not Kudu's masters and tablets.
	OfEtcd bool

	in     *recorded.Incident
	judged *fit.Judged
}

// These types are the parts of an assessment.
type (
	// Cure is a row of the table of what would have helped.
	Cure = cure.Cure
	// TabletFigures say how many tablets were unavailable or lacked a replica in a cure's runs, and for how long.
	TabletFigures = cure.TabletFigures
	// Effect is what a change does, compared with the cluster as it was.
	Effect = cure.Effect
)

// These are the effects that a change can have.
const (
	Helps          = cure.Helps          // The change reduces every harm that the report's headline names, and worsens none.
	HelpsPartly    = cure.HelpsPartly    // The change helps, but much of the headline's harm remains.
	HelpsThisTime  = cure.HelpsThisTime  // A longer timeout helps only because it outlasts this particular fault.
	Depends        = cure.Depends        // The change fails under another interpretation that the logs allow.
	TradeOff       = cure.TradeOff       // The change reduces one harm and increases another.
	TooRare        = cure.TooRare        // Wrong answers are too rare to rule out chance.
	MissesHeadline = cure.MissesHeadline // The change reduces only harms that the headline does not name.
	NoChange       = cure.NoChange
	Worse          = cure.Worse
)

// Assess measures how well the simulation fits the recording. If the fit is good, it also tries the changes that are
// relevant to the cause. Each is run with the seeds from 1 to seeds, or with more if wrong answers are too rare to
// judge. The function progress, unless it is nil, receives the number of finished runs.
func (in *Incident) Assess(seeds int, progress func(done, all int)) (*Assessment, error) {
	counter := &sample.Progress{Report: progress}
	defer counter.Finish()
	trial := cure.NewTrial(in.inner(), seeds, counter)
	a, err := in.assessFit(seeds, counter)
	if err != nil || !a.Fit.Good() {
		return a, err
	}
	a.Cures, err = trial.Run(a.judged)
	if err != nil {
		return nil, err
	}
	a.Basis, a.Scope, a.Caveat = remedy.Basis(a.in, trial.Changes()), cure.Scope(a.in), cure.Caveat(a.in)
	if len(a.Cures) == 1 {
		a.WhyNoCure = remedy.WhyNone(a.in)
	}
	a.Cures[0].Change += " (simulated)"
	// With assumed clients the figures are not of recorded requests, so the row must not be called "as recorded".
	if a.Caveat != "" {
		a.Cures[0].Change = "without a cure (simulated)"
	}
	return a, nil
}

// Sources returns the notes that say what the scene takes from the logs, infers, assumes and leaves out. It returns nil
// for an assessment that was decoded from JSON.
func (a *Assessment) Sources() []string {
	if a.judged == nil {
		return nil
	}
	return scenefile.Sources(a.in, a.judged.Choice)
}

func (in *Incident) assessFit(seeds int, progress *sample.Progress) (*Assessment, error) {
	judged, err := fit.Judge(in.inner(), seeds, progress)
	if err != nil {
		return nil, err
	}
	notes := scenefile.Notes(in.inner(), judged.Choice)
	return &Assessment{Fit: judged.Fit, Notes: notes, OfEtcd: in.KeyValue, in: in.inner(), judged: judged}, nil
}
