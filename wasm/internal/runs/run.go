// Package runs holds the runs that the page can show, and the tree of branches that a user's commands make of them.
// A run is scripted, live, imported, recorded or a drill. The package does not know how a run is drawn.
package runs

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/render/slide"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/narration"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/whatif"
)

// Run is the current branch, ready to be played: a *Scripted, *Live, *Imported, *Recorded or *Drill.
type Run interface {
	Data() *Content
	// Simulation returns the run if it takes commands, and otherwise an error that says why it does not.
	Simulation() (Simulation, error)
	// Subject returns the event that the caption of the stop with the given index describes. Only the stops that a live
	// run's narrator has added have such an event. For other stops it returns NoEvent.
	Subject(stop int) trace.EventID
	// Operations lists the clients' operations. CountOperations counts them, and those that the checker has a model
	// for.
	Operations() []scenes.OperationReport
	CountOperations() (all, checkable int)
	// DescribePlace and DescribeLesson fill in the fields that depend on the kind of run. The caller has set the
	// others.
	DescribePlace(*protocol.State, *player.Player)
	DescribeLesson(*protocol.Lesson)
}

// Simulation is a run that takes commands.
type Simulation interface {
	// Script returns the scripted run that this one is or continues.
	Script() *Scripted
	// ContinueAt returns a live branch that leaves the run at a cursor, and an engine at that position.
	ContinueAt(live.Cursor) (*LiveBranch, *live.Run)
}

// Content is the data that all kinds of run share. Its methods implement Run for a scripted run, and other kinds
// override them.
type Content struct {
	*scenes.Run
	WhatIf *whatif.Trial // the run with a changed setting that the timeline compares; nil for none

	Opening string // the caption before the first stop
	File    string // the name of an imported run
	// ViewName is a heading for a picture that hides some of what happened, such as the drill's "Operator's view".
	ViewName string
	FromLogs bool       // whether the trace was made from logs, perhaps by an earlier import
	HidesEnd bool       // whether the lanes hide what the viewer has not seen, to keep the ending secret
	Horizon  trace.Time // where the timeline and lanes of a live run end; 0 for any other run
	SetUp    SetUp      // zero unless the run is a sandbox
	Logs     LogNotes
	Grounds  []slide.Grounds // for each stop, its log lines and the user's edits
	Solved   trace.EventID   // the end of the step that met a challenge's goal, 0 for none
	Solver   trace.NodeID    // the node that took the step which met the goal

	Narrator *narration.Narrator // nil unless the run is live
	Attempt  *Attempt            // nil unless the run has a learner's own moves in place of the one that a task asks for

	Summary       scenes.Report          // the report that `run --json` prints
	Illegal       map[trace.EventID]bool // the answers that contradict an acknowledged operation
	CaveatTexts   []string               // the caveats that are shown beside the verdict
	FindingList   []protocol.Finding
	FindingEvents []trace.EventID // the events that stepping by finding goes to
}

// SetUp is the part of a sandbox's script that has run before the user took over.
type SetUp struct {
	Until   trace.Time
	Actions int // how many actions of the journal belong to the setup
}

// newContent builds the content of a run whose checks have already run.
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

// WatchOf returns the sentence that is shown during the step to the stop at a position. If it is empty, the stop's
// caption is shown from the start.
func (r *Content) WatchOf(position int) string {
	if stop := r.Stops[position-1]; stop.Occurred {
		return stop.Watch
	}
	return ""
}

func (r *Content) DescribeLesson(out *protocol.Lesson) { out.Axis = axis(*out) }

// describeStop writes the last stop that the player has reached, and its caption, into out. If between is true, the
// player rests between two stops, and the caption describes the current event instead.
func (r *Content) describeStop(out *protocol.State, p *player.Player, between bool) {
	out.Position, out.Between, out.Caption = p.StopReached(), between, r.Opening
	out.Step, out.Steps, out.InSight = r.Reached(out.Position), r.Reached(len(r.Stops)), r.Reached(out.PositionInSight)
	if between {
		out.Caption = view.Sentence(r.Trace, protocol.EventID(out.Event))
	} else if out.Position > 0 {
		out.Caption, out.Lines = CaptionOf(r.Stops[out.Position-1]), r.linesOf(out.Position)
	}
	for _, stop := range slices.Backward(r.Stops[:out.Position]) {
		if stop.Node != 0 { // A stop that names no node keeps the node of an earlier stop.
			out.About = r.Trace.Node(stop.Node).ID
			break
		}
	}
}

// betweenStops reports whether the player rests at an event that is not a stop. That happens after a step by a smaller
// unit, and after a command of the user's.
func (r *Content) betweenStops(st *protocol.State) bool {
	if st.Beside != nil && st.Unit == player.UnitStop.String() {
		return false // The run that is shown beside this one may have a stop at this time.
	}
	atEvent := st.Event > 0 && st.AtUs == st.EventAtUs
	isInStep := st.PositionInSight > 0 && protocol.EventID(st.Event) < r.StopEvents()[st.PositionInSight-1]
	restsAtEvent := atEvent && !st.Playing && !st.AtEnd && !isInStep
	return restsAtEvent && !slices.Contains(r.StopEvents(), protocol.EventID(st.Event))
}

// listFindings converts the run's findings for the page. Stepping by finding goes to the last event of each finding's
// evidence.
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
	sorting.Sort(r.FindingEvents)
	r.FindingEvents = slices.Compact(r.FindingEvents)
}

// alarming reports whether a finding is a failure, and not only a circumstance such as a stale leader.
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

// CaptionOf returns a stop's caption. If the stop did not occur, it returns what happened instead.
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

// axis returns the time scale that the stage, the timeline and the lanes share.
func axis(l protocol.Lesson) []protocol.Knot {
	var stops []trace.Time
	for _, stop := range l.Stops {
		stops = append(stops, stop.AtUs)
	}
	scale := view.NewAxis(l.EndUs, stops)
	times := append([]trace.Time{0, max(1, l.EndUs)}, stops...)
	sorting.Sort(times)
	knots := []protocol.Knot{}
	for _, at := range slices.Compact(times) {
		knots = append(knots, protocol.Knot{AtUs: at, X: scale.X(at)})
	}
	return knots
}
