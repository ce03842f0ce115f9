package navigator

import (
	"cmp"
	"errors"
	"fmt"

	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/screen"
)

// Incident is the activity of a finished trace: the summary of some logs and the stories of their incidents, a saved
// post-mortem, or a trace file.
type Incident struct {
	activity.Base
	// number is the incident's place in the report, from 1. With 0 the summary is of the main incident, and the story tells how
	// Kudu copied tablets between servers.
	number int
}

// incidentAt opens an imported run at a place. It returns the activity even with an error.
func incidentAt(b activity.Base, p place.Place) (activity.Activity, error) {
	in := Incident{Base: b}
	if cluster := p.Open.Variant; p.Open.Scene == "" && cluster != "" && cluster != b.Data().Variant.ID && in.run().HasReport() {
		if err := b.SetVariant(cluster); err != nil {
			return in, err
		}
	}
	p.Screen.Kind = cmp.Or(p.Screen.Kind, in.run().Screen())
	shown, err := in.show(p.Screen, false)
	if err != nil {
		return in, err
	}
	return shown, b.GoTo(p)
}

func (in Incident) run() *runs.Imported { return in.Run.(*runs.Imported) }

func (in Incident) show(to screen.Screen, _ bool) (activity.Activity, error) {
	r, logs := in.run(), in.run().Whole()
	switch {
	case logs.Screen() != screen.Incident && to.Kind == r.Screen():
		in.Transport.Stop()
		return in, nil
	case logs.Screen() != screen.Incident && to.Kind == screen.Watch:
		return nil, errors.New("watch: logs must be open, and no trace with stops of its own")
	case logs.Screen() != screen.Incident || to.Kind != screen.Watch && to.Kind != screen.Incident:
		return nil, to.Kind.Missing()
	case to.Kind == screen.Watch:
		story, found := logs.Incident(to.Incident)
		if !found {
			return nil, fmt.Errorf("watch: this cluster has no incident %d", to.Incident)
		}
		in.ShowImported(story)
	case to.Incident != 0 && !r.HasIncident(to.Incident):
		return nil, fmt.Errorf("this cluster has no incident %d", to.Incident)
	case r != logs:
		at := in.Player.At()
		in.ShowImported(logs)
		in.Player.SeekTime(at)
	}
	in.number = to.Incident
	return in, nil
}

func (in Incident) toSummary() activity.Move {
	return activity.Show(screen.Screen{Kind: screen.Incident, Incident: in.number}, in.show)
}

func (in Incident) Next(unit string) activity.Move {
	within, hasStop := in.NextStop(in, unit)
	switch kind := in.run().Screen(); {
	case hasStop && (kind != screen.Incident || !in.Learning()) || !in.Learning() && in.Part.Stops(in.Data().Run) == nil:
		return within
	case kind == screen.Watch:
		return in.toSummary()
	case kind == screen.Incident && cmp.Or(in.number, in.run().MainIncident()) > 0:
		return activity.Show(screen.Screen{Kind: screen.Watch, Incident: cmp.Or(in.number, in.run().MainIncident())}, in.show)
	}
	return activity.Move{}
}

func (in Incident) Previous(unit string) activity.Move {
	switch kind := in.run().Screen(); {
	case kind == screen.Incident && in.Learning():
		return activity.Move{}
	case kind == screen.Watch && in.Learning() && in.Player.StopInSight() <= in.Data().Path()[0]:
		return in.toSummary()
	}
	return in.PreviousStop(in, unit)
}

// ToEnd goes to the last stop. A talk opens an incident there when the speaker goes back to it from the next part.
func (in Incident) ToEnd() (activity.Activity, error) {
	return in, in.Transport.SeekPosition(in.PathEnd(in.Data().Run))
}

func (in Incident) Handle(r intent.Request) (activity.Activity, error) {
	switch x := r.Intent.(type) {
	case intent.Screen:
		return in.show(screen.Screen{Kind: screen.Kind(x.Name)}, false)
	case intent.Summary:
		return in.show(screen.Screen{Kind: screen.Incident, Incident: x.Incident}, false)
	case intent.Watch:
		if x.Incident == nil {
			return in.toSummary().Do(false)
		}
		return in.show(screen.Screen{Kind: screen.Watch, Incident: *x.Incident}, false)
	case intent.EditStop:
		return in, in.editStop(x)
	case intent.DropStop:
		return in, in.dropStop(x)
	case intent.RestoreStops:
		return in, in.restoreStops(x)
	case intent.Variant: // Another cluster has other incidents.
		in.number = 0
	}
	return in, in.Session.Handle(r)
}

func (in Incident) Place() place.Place {
	p := in.Base.Place()
	p.Screen.Incident = in.number
	if in.run().Screen() == screen.Watch {
		p.Screen.Kind = screen.Watch
	}
	if in.Part.Entry().Logs != "" { // The talk has the file, and the part's number opens it.
		p.Open = intent.Opening{Show: p.Open.Show}
	}
	return p
}

func (in Incident) Stage() activity.Stage {
	stage := in.StageOf(in.run().Screen())
	stage.Scripted = len(in.Data().Stops) > 0
	return stage
}

func (in Incident) View(out *protocol.View) {
	in.Base.View(out)
	out.Incident, out.Editable = cmp.Or(in.number, in.run().MainIncident()), in.run().Editable() && in.shownStop() > 0
}
