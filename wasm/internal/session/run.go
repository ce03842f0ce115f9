package session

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
	"tabletop/wasm/internal/protocol"
)

// run is the current branch, ready to be played: a *scriptedRun, a *liveRun, or one made from files, an *importedRun or a *recordedRun.
type run interface {
	data() *runData
	// simulation returns the run as one that takes commands, or why it takes none.
	simulation() (simulation, error)
	// subject returns the event that a stop's caption was made from, NoEvent for a stop of a script.
	subject(stop int) trace.EventID
	// describePlace and describeLesson fill in the fields that depend on the mode. The others are set already.
	describePlace(*protocol.State, *player.Player)
	describeLesson(*protocol.Lesson)
}

// simulation is a run that takes commands.
type simulation interface {
	// script returns the scripted run that this one is or continues.
	script() *scriptedRun
	// continueAt returns a live branch that leaves the run at a cursor, and an engine that stands there.
	continueAt(live.Cursor) (*liveBranch, *live.Run)
}

// runData is what runs of all modes have. Its methods are those of a run with a script.
type runData struct {
	*scenes.Run
	opening  string     // the caption before the first stop
	file     string     // the name of an imported run
	viewName string     // stands above a picture that does not show all that happened
	fromLogs bool       // the trace was made from logs, perhaps by an earlier import
	hidesEnd bool       // the lanes show only what the viewer has seen, so as not to tell how a lesson ends
	horizon  trace.Time // where tape and lanes of a live run end; 0 for a run with an end of its own
	logs     logNotes
	grounds  []slide.Grounds // of each stop of logs
	solved   trace.EventID   // the end of the step that met a challenge's goal, 0 for none
	solver   trace.NodeID    // that took that step

	report        scenes.Report          // as `run --json` prints it
	illegal       map[trace.EventID]bool // the answers that contradict an acknowledged operation
	caveats       []string               // go beside the verdict
	findingList   []protocol.Finding
	findingEvents []trace.EventID // where a step by finding goes
}

// newRunData describes a run that has been checked.
func newRunData(run *scenes.Run) runData {
	r := runData{Run: run, opening: strings.TrimSuffix(run.Variant.Text, ".") + ".", caveats: texts(run.Caveats)}
	r.listFindings()
	return r
}

func (r *runData) data() *runData { return r }

func (r *runData) growing() bool { return r.horizon > 0 }

func (r *runData) subject(int) trace.EventID { return trace.NoEvent }

func (r *runData) describePlace(out *protocol.State, p *player.Player) {
	r.describeStop(out, p, r.betweenStops(out))
}

func (r *runData) describeLesson(out *protocol.Lesson) { out.Axis = axis(*out) }

// describeStop tells the stop last reached. An event that was stepped to behind it has a sentence of its own.
func (r *runData) describeStop(out *protocol.State, p *player.Player, between bool) {
	out.Step, out.Steps, out.Between, out.Caption = p.StopNumber(), len(r.Stops), between, r.opening
	if between {
		out.Caption = view.Sentence(r.Trace, numbered(out.Event))
	} else if out.Step > 0 {
		out.Caption, out.Lines = told(r.Stops[out.Step-1]), r.linesOf(out.Step)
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
func (r *runData) betweenStops(st *protocol.State) bool {
	if st.Beside != nil && st.Unit == player.UnitStop.String() {
		return false // the other run may have a stop there
	}
	return st.Event > 0 && st.AtUs == st.EventAtUs && !st.Playing && !st.AtEnd && !slices.Contains(r.StopEvents(), numbered(st.Event))
}

// listFindings derives from the run's findings what the page shows of them. A step by finding goes to where the run has shown it.
func (r *runData) listFindings() {
	r.report, r.illegal = r.Report(), check.Illegal(r.Trace, r.Findings)
	r.findingList, r.findingEvents = []protocol.Finding{}, nil
	for _, f := range r.Findings {
		j := protocol.Finding{Kind: f.Kind, Title: check.Title(f.Kind), Text: f.Text, FromUs: f.From, ToUs: f.To, AtUs: f.From,
			Alarm: r.alarming(f), Refs: []string{}}
		j.Rank = check.Rank(j.Kind, j.Alarm)
		if len(f.Events) > 0 {
			last := f.Events[len(f.Events)-1]
			j.AtUs, j.Event = r.Trace.TimeOf(last), ordinal(last)
			r.findingEvents = append(r.findingEvents, last)
		}
		r.findingList = append(r.findingList, j)
	}
	slices.Sort(r.findingEvents)
	r.findingEvents = slices.Compact(r.findingEvents)
}

// alarming tells what went wrong from the circumstances in which it did.
func (r *runData) alarming(f check.Finding) bool {
	circumstances := []string{check.DualLeader, check.StaleLeader, check.BurntTerm}
	if !check.Contradicts(f.Kind) {
		return !slices.Contains(circumstances, f.Kind)
	}
	for _, e := range slices.Backward(f.Events) {
		if r.Trace.Events[e].Kind == trace.Return {
			return r.illegal[e]
		}
	}
	return false
}

// told is what a stop says: its caption, or what happened instead.
func told(stop scenes.Stop) string {
	if !stop.Occurred {
		return stop.Instead
	}
	return stop.Caption
}

// timesOf returns when a run reaches its stops.
func timesOf(run *scenes.Run) []trace.Time {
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

// ordinal counts events as the page does: the first one is 1, and 0 is the start.
func ordinal(e trace.EventID) int { return int(e) + 1 }

// numbered returns the event that has a number.
func numbered(n int) trace.EventID { return trace.EventID(n - 1) }
