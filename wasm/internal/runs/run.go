// Package runs holds the runs that the page can show, and the tree of branches that a user's commands make of them.
// A run is scripted, live, imported, recorded or a drill. The package does not know how a run is drawn.
package runs

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/render/slide"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/narration"
	"tabletop/wasm/internal/protocol"
)

// Run is the current branch, ready to be played: a *Scripted, *Live, *Imported, *Recorded or *Drill.
type Run interface {
	Data() *Content
	// Simulation returns the run as one that takes commands, or why it takes none.
	Simulation() (Simulation, error)
	// Subject returns the event that a stop's caption was made from, NoEvent for a stop of a script.
	Subject(stop int) trace.EventID
	// Operations lists what clients have asked for. CountOperations also says how many of those the checks have a model for.
	Operations() []scenes.OperationReport
	CountOperations() (all, checkable int)
	// DescribePlace and DescribeLesson fill in the fields that depend on the mode. The others are set already.
	DescribePlace(*protocol.State, *player.Player)
	DescribeLesson(*protocol.Lesson)
}

// Simulation is a run that takes commands.
type Simulation interface {
	// Script returns the scripted run that this one is or continues.
	Script() *Scripted
	// ContinueAt returns a live branch that leaves the run at a cursor, and an engine that stands there.
	ContinueAt(live.Cursor) (*LiveBranch, *live.Run)
}

// Content is what runs of all modes have. Its methods are those of a run with a script.
type Content struct {
	*scenes.Run
	Opening  string     // the caption before the first stop
	File     string     // the name of an imported run
	ViewName string     // stands above a picture that does not show all that happened
	FromLogs bool       // the trace was made from logs, perhaps by an earlier import
	HidesEnd bool       // the lanes show only what the viewer has seen, so as not to tell how a lesson ends
	Horizon  trace.Time // where tape and lanes of a live run end; 0 for a run with an end of its own
	SetUp    SetUp      // of a sandbox; zero for any other run
	Logs     LogNotes
	Grounds  []slide.Grounds // of each stop of logs
	Solved   trace.EventID   // the end of the step that met a challenge's goal, 0 for none
	Solver   trace.NodeID    // that took that step

	Narrator *narration.Narrator // nil unless the run is live

	Summary       scenes.Report          // as `run --json` prints it
	Illegal       map[trace.EventID]bool // the answers that contradict an acknowledged operation
	CaveatTexts   []string               // go beside the verdict
	FindingList   []protocol.Finding
	FindingEvents []trace.EventID // where a step by finding goes
}

// SetUp is the part of a sandbox's script that has run before the user took over.
type SetUp struct {
	Until   trace.Time
	Actions int // how many actions of the journal belong to it
}

// newContent describes a run that has been checked.
func newContent(run *scenes.Run) Content {
	r := Content{Run: run, Opening: strings.TrimSuffix(run.Variant.Text, ".") + ".", CaveatTexts: texts(run.Caveats)}
	r.Summary = run.Report()
	r.listFindings()
	return r
}

func (r *Content) Data() *Content { return r }

// Growing reports whether the run is live, so that its trace gets longer as it is played.
func (r *Content) Growing() bool { return r.Horizon > 0 }

func (r *Content) Operations() []scenes.OperationReport { return r.Summary.Operations }

func (r *Content) CountOperations() (all, checkable int) {
	return len(r.Summary.Operations), check.Checkable(r.Trace)
}

func (r *Content) Subject(int) trace.EventID { return trace.NoEvent }

func (r *Content) DescribePlace(out *protocol.State, p *player.Player) {
	r.describeStop(out, p, r.betweenStops(out))
}

func (r *Content) DescribeLesson(out *protocol.Lesson) { out.Axis = axis(*out) }

// describeStop tells the stop last reached. An event that was stepped to behind it has a sentence of its own.
func (r *Content) describeStop(out *protocol.State, p *player.Player, between bool) {
	out.Step, out.Steps, out.Between, out.Caption = p.StopNumber(), len(r.Stops), between, r.Opening
	if between {
		out.Caption = view.Sentence(r.Trace, protocol.EventID(out.Event))
	} else if out.Step > 0 {
		out.Caption, out.Lines = CaptionOf(r.Stops[out.Step-1]), r.linesOf(out.Step)
	}
	for _, stop := range slices.Backward(r.Stops[:out.Step]) {
		if stop.Node != 0 { // a stop that names nobody goes on with the node before
			out.About = r.Trace.Node(stop.Node).ID
			break
		}
	}
}

// betweenStops reports whether an event is shown that is no stop: where a step shorter than from stop to stop has led to, or what
// a command given by hand did.
func (r *Content) betweenStops(st *protocol.State) bool {
	if st.Beside != nil && st.Unit == player.UnitStop.String() {
		return false // the other run may have a stop there
	}
	restsAtEvent := st.Event > 0 && st.AtUs == st.EventAtUs && !st.Playing && !st.AtEnd
	return restsAtEvent && !slices.Contains(r.StopEvents(), protocol.EventID(st.Event))
}

// listFindings derives from the run's findings what the page shows of them. A step by finding goes to where the run has shown it.
func (r *Content) listFindings() {
	r.Illegal = check.Illegal(r.Trace, r.Findings)
	r.FindingList, r.FindingEvents = []protocol.Finding{}, nil
	for _, f := range r.Findings {
		j := protocol.Finding{Kind: f.Kind, Title: check.Title(f.Kind), Text: f.Text, FromUs: f.From, ToUs: f.To, AtUs: f.From,
			Alarm: r.alarming(f), Refs: []string{}}
		j.Rank = check.Rank(j.Kind, j.Alarm)
		if len(f.Events) > 0 {
			last := f.Events[len(f.Events)-1]
			j.AtUs, j.Event = r.Trace.TimeOf(last), protocol.EventNumber(last)
			r.FindingEvents = append(r.FindingEvents, last)
		}
		r.FindingList = append(r.FindingList, j)
	}
	slices.Sort(r.FindingEvents)
	r.FindingEvents = slices.Compact(r.FindingEvents)
}

// alarming tells what went wrong from the circumstances in which it did.
func (r *Content) alarming(f check.Finding) bool {
	circumstances := []string{check.DualLeader, check.StaleLeader, check.BurntTerm}
	if !check.Contradicts(f.Kind) {
		return !slices.Contains(circumstances, f.Kind)
	}
	for _, e := range slices.Backward(f.Events) {
		if r.Trace.Events[e].Kind == trace.Return {
			return r.Illegal[e]
		}
	}
	return false
}

// CaptionOf is what a stop says: its caption, or what happened instead.
func CaptionOf(stop scenes.Stop) string {
	if !stop.Occurred {
		return stop.Instead
	}
	return stop.Caption
}

// StopTimes returns when a run reaches its stops.
func StopTimes(run *scenes.Run) []trace.Time {
	var times []trace.Time
	for _, e := range run.StopEvents() {
		times = append(times, run.Trace.TimeOf(e))
	}
	return times
}

func texts[T fmt.Stringer](all []T) []string {
	out := []string{}
	for _, v := range all {
		out = append(out, v.String())
	}
	return out
}

// axis returns the scale that stage, tape and lanes share.
func axis(l protocol.Lesson) []protocol.Knot {
	var stops []trace.Time
	for _, stop := range l.Stops {
		stops = append(stops, stop.AtUs)
	}
	scale := view.NewAxis(l.EndUs, stops, 0, 1)
	times := append([]trace.Time{0, max(1, l.EndUs)}, stops...)
	slices.Sort(times)
	knots := []protocol.Knot{}
	for _, at := range slices.Compact(times) {
		knots = append(knots, protocol.Knot{AtUs: at, X: scale.X(at)})
	}
	return knots
}
