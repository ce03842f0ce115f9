package client

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/internal/catalog"
	"tabletop/engine/internal/kudu/node"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
)

// recorder writes what the page and the checks see of a client: its operations, cells, annotations and reasons. Nothing
// that the client does depends on it, so a reader of the protocol can skip every call to it.
type recorder struct {
	node.Recorder
	client *Client
}

// annotateTimeout records where an operation was stuck when it timed out: finding the leading master, asking that
// master, or asking a tablet. A client that cannot reach a tablet keeps asking a master where the tablet is. That still
// counts as stuck at the tablet, as long as the client can find the master.
func (rec *recorder) annotateTimeout(o *operation) {
	c := rec.client
	if !rec.Trace.Detailed() {
		return
	}
	unfinished := vocab.Unfinished{Step: vocab.AskingMaster}
	switch {
	case o.leader == 0 && o.step.server == "" && !o.found:
		unfinished.Step = vocab.FindingMaster
	case len(o.parts) > 0:
		unfinished = vocab.Unfinished{Step: vocab.AskingTablet, Tablet: c.Env.Tablets.Peek(o.parts[0].location.Tablet)}
	}
	rec.Trace.Annotate(c.ID, 0, unfinished)
}

// annotateLeader records which server the client's cache now names as the leader of the operation's tablet, so that it
// can be drawn. It records nothing if that leader is unchanged.
func (rec *recorder) annotateLeader(o *operation) {
	c := rec.client
	if len(o.parts) == 0 || !rec.Trace.Detailed() {
		return
	}
	if t := o.parts[0].location; t.Leader != t.annotated {
		t.annotated = t.Leader
		rec.Trace.Annotate(c.ID, 0, vocab.CachedLeader{Tablet: c.Env.Tablets.Peek(t.Tablet), Leader: t.Leader})
	}
}

// annotateAttempt records for the picture where a workload's write has been sent.
func (rec *recorder) annotateAttempt(o *operation) {
	c := rec.client
	if o.Tablet == 0 || !rec.Trace.Detailed() {
		return
	}
	attempt := vocab.WriteAttempt{Invoke: o.invoke}
	if o.step.server != "" && len(o.parts) > 0 {
		attempt.Server, attempt.Tablet = c.Env.Servers[o.step.server], c.Env.Tablets.Peek(o.parts[0].location.Tablet)
	}
	if o.step.server == "" {
		attempt.Master = o.leader
	}
	rec.Trace.Annotate(c.ID, 0, attempt)
}

func (rec *recorder) showLocations(table string, tablets []catalog.Location) {
	if rec.Trace.Outline() {
		return
	}
	var leaders []string
	for _, t := range tablets {
		leaders = append(leaders, cmp.Or(t.Leader, vocab.Unknown))
	}
	sorting.Sort(leaders)
	leaders = slices.Compact(leaders)
	text := strings.Join(leaders, " ")
	if len(leaders) > 5 {
		text = fmt.Sprintf("%d servers", len(leaders))
	}
	rec.Trace.SetCell(rec.client.ID, 0, trace.Memory, vocab.Locations.Key(table), label.Locations{Leaders: text}.String())
}

func (rec *recorder) explainResult(end trace.EventID, o *operation, server trace.NodeID) {
	if !rec.Trace.Detailed() {
		return
	}
	heard := []trace.EventID{o.heard}
	switch {
	case server != 0:
		rec.Trace.Explain(end, heard, "The client takes the answer of %s as final.", rec.Trace.Info(server).Name)
	case rec.client.result == configurationError:
		rec.Trace.Explain(end, heard, "None of the masters that the client was given leads, and it asks no others.")
	default:
		waited := "No master said that it leads."
		if o.attempts > 0 {
			waited = fmt.Sprintf("It sent “%s” and got no final answer.", o.step.name)
		}
		rec.Trace.Explain(end, heard, "The client gives up after %s. %s",
			trace.Duration(cmp.Or(o.Within, OperationTimeout)), waited)
	}
}

func (rec *recorder) invoked(o *operation, cause trace.EventID) trace.EventID {
	c := rec.client
	invoke := trace.Event{At: c.Process.Now(), Kind: trace.Invoke, Node: c.ID, Index: o.number, Cause: cause,
		Term: uint32(o.Tablet)}
	if o.TimeOut {
		invoke.Digest = trace.MayTimeOut
	}
	event := rec.Trace.EmitText(invoke, o.Text)
	if o.Routine != nil && rec.Trace.Detailed() {
		rec.Trace.Annotate(c.ID, 0, *o.Routine)
	}
	return event
}

func (rec *recorder) sent(o *operation) {
	rec.annotateLeader(o)
	rec.annotateAttempt(o)
}

func (rec *recorder) returned(o *operation, result string, server trace.NodeID) {
	c := rec.client
	end := rec.Trace.EmitText(trace.Event{At: c.Process.Now(), Kind: trace.Return, Node: c.ID, Peer: server, Index: o.number,
		Digest: uint64(o.attempts), Cause: o.invoke}, result)
	if result == vocab.ResultTimedOut {
		rec.annotateLeader(o)
		rec.annotateTimeout(o)
	}
	rec.explainResult(end, o, server)
}

func (rec *recorder) showLeader(leader trace.NodeID) {
	rec.Trace.SetCell(rec.client.ID, 0, trace.Memory, vocab.KeyLeader, rec.client.Env.NameOf(leader))
}

func (rec *recorder) hideLocations(table string) {
	rec.Trace.RemoveCell(rec.client.ID, 0, trace.Memory, vocab.Locations.Key(table))
}

func (rec *recorder) workloadStopped() {
	rec.Trace.Annotate(rec.client.ID, 0, vocab.WorkloadStopped{})
}
