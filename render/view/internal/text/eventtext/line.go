package eventtext

import (
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/frame/viewmodel"
)

// This file words the lines of a chronicle.

var lineLabels = map[chronicle.EventKind]string{
	chronicle.Campaign:    "vote for me",
	chronicle.VoteRequest: "vote for me",
	chronicle.Vote:        "vote",
	chronicle.Refusal:     "refuses: old term",
	chronicle.HigherTerm:  "higher term",
	chronicle.Copy:        "copy",
	chronicle.Hints:       "hints",
	chronicle.TimedOut:    "request timed out",
	chronicle.Dropped:     "drops messages",
}

// Line returns the label of the arrow or the tag that stands for a line.
func Line(c *chronicle.Chronicle, e *chronicle.Event) string {
	switch words := lineLabels[e.Kind]; {
	case e.Kind == chronicle.FailedCall, e.Kind == chronicle.Remark, e.Kind == chronicle.TimedOut && e.Words != "":
		return e.Words
	case e.Kind == chronicle.MarkedUp && e.To != 0:
		return "sees " + c.Names([]chronicle.NodeRef{e.To}) + " as up"
	case e.Kind.IsOfClient() && e.Inferred:
		return e.Result + ", sender inferred"
	case e.Kind.IsOfClient():
		return e.Result
	case e.Kind == chronicle.Report:
		return c.Node(e.From).Name + ": full report"
	case e.Kind == chronicle.Registration:
		return c.Node(e.From).Name + " registers"
	case e.Kind == chronicle.VoteRequest:
		return words + chronicle.TermSuffix(" in term ", e.Term)
	default:
		return words + chronicle.TermSuffix(" ", e.Term)
	}
}

// LoggedAnswer returns the wordings for how a client's request has ended, the longest first.
func LoggedAnswer(f *viewmodel.Frame, e *chronicle.Event) []string {
	asked := label.ParseOperation(e.Words)
	if told, ok := Conclusion(f.Traits, asked, e.Result); ok && e.Kind != chronicle.NoAnswer {
		return []string{told[:len(told)-len(".")]}
	}
	switch {
	case e.Words == "":
		return []string{e.Result}
	case e.Result == vocab.ResultNotFound && asked.Object != "":
		return []string{"there is no " + asked.Object, e.Result}
	case e.Result == vocab.ResultOK && asked.Verb == label.Create:
		return []string{asked.Object + " is created", e.Result}
	}
	return []string{e.Words + ": " + e.Result, e.Result}
}
