package incident

import (
	"slices"

	"tabletop/incident/internal/cure"
	"tabletop/incident/internal/fit"
	"tabletop/incident/internal/recorded"
	"tabletop/incident/internal/remedy"
	"tabletop/incident/internal/sample"
	"tabletop/incident/internal/scenefile"
)

// Assessment says how well the simulation of an incident matches the recording, and which changes would have helped.
type Assessment struct {
	Fit Fit
	// Cures has a row for the unchanged cluster, and then one for each change that was tried. It is empty if the
	// simulation fits the recording poorly.
	Cures []Cure
	Notes []string // what the scene takes from the logs, and what it assumes
	// Caveat warns that the figures in Cures come from made-up clients, and describes those clients. It is empty if the
	// simulation repeats the recorded clients.
	Caveat string
	// Basis states the software version and the timer settings of the simulated cluster before any change. It also says
	// which of them are assumed.
	Basis string
	// Scope says which part of a large cluster or of a long incident is simulated. It is empty if everything is.
	Scope string
	// WhyNoCure explains why no change was tried. It is empty if any was.
	WhyNoCure string
	// OfEtcd is set if the simulated cluster is etcd. Otherwise the figures in Cures describe Kudu's masters and
	// tablets.
	OfEtcd bool

	in     *recorded.Incident
	judged *fit.Judged
}

// These types are the parts of an assessment.
type (
	// Cure holds the simulated results of one change to the cluster, such as a longer timeout. It is a row in the table
	// of what would have helped.
	Cure = cure.Cure
	// TabletFigures say how many tablets were unavailable or lacked a replica, and for how long, in the simulated runs
	// of one change.
	TabletFigures = cure.TabletFigures
	// Effect says whether a change to the cluster helps or hurts, compared with the unchanged cluster.
	Effect = cure.Effect
)

// These are the effects that a change can have.
const (
	Helps          = cure.Helps          // The change reduces all of the incident's main harms, and worsens none.
	HelpsPartly    = cure.HelpsPartly    // The change helps, but much of the main harm remains.
	HelpsThisTime  = cure.HelpsThisTime  // A longer timeout helps only because it outlasts this particular fault.
	Depends        = cure.Depends        // The change does not help if the logs are read in another plausible way.
	TradeOff       = cure.TradeOff       // The change reduces one harm and increases another.
	TooRare        = cure.TooRare        // Wrong answers are too rare to rule out chance.
	MissesHeadline = cure.MissesHeadline // The change reduces only harms other than the main ones.
	NoChange       = cure.NoChange
	Worse          = cure.Worse
)

// Assess measures how well the simulation fits the recording. If the fit is good, it also simulates the changes to the
// cluster that are relevant to the incident's cause. Each change is run with the seeds from 1 to seeds, or with more if
// wrong answers are too rare to judge. The function progress, unless it is nil, receives the number of finished runs.
func (in *Incident) Assess(seeds int, progress func(done, all int)) (*Assessment, error) {
	return in.assess(seeds, progress, nil)
}

// AssessByRows is like Assess, for somebody who waits for the table. It tries the likeliest cure first, and passes the
// assessment so far to onRow whenever the table has gained a row. It also leaves out the seeds that cannot change a row's
// effect, so the row's figures may be medians of fewer runs.
func (in *Incident) AssessByRows(seeds int, progress func(done, all int), onRow func(*Assessment)) (*Assessment, error) {
	return in.assess(seeds, progress, onRow)
}

func (in *Incident) assess(seeds int, progress func(done, all int), onRow func(*Assessment)) (*Assessment, error) {
	counter := &sample.Progress{Report: progress}
	defer counter.Finish()
	trial := cure.NewTrial(in.inner(), seeds, counter)
	a, err := in.assessFit(seeds, counter)
	if err != nil || !a.Fit.Good() {
		return a, err
	}
	a.Scope, a.Caveat = cure.Scope(a.in), cure.Caveat(a.in)
	if onRow != nil {
		trial.StopsEarly = true
		trial.OnRow = func(cures []Cure) { onRow(a.withCures(cures)) }
	}
	cures, err := trial.Run(a.judged)
	if err != nil {
		return nil, err
	}
	a.Basis = remedy.Basis(a.in, trial.Changes())
	if len(cures) == 1 {
		a.WhyNoCure = remedy.WhyNone(a.in)
	}
	return a.withCures(cures), nil
}

// withCures returns a copy of the assessment with a table.
func (a *Assessment) withCures(cures []Cure) *Assessment {
	out := *a
	out.Cures = slices.Clone(cures)
	out.Cures[0].Change += " (simulated)"
	// If the clients are made up, the first row does not count recorded requests. It must then not be called "as
	// recorded".
	if a.Caveat != "" {
		out.Cures[0].Change = "without a cure (simulated)"
	}
	return &out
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
