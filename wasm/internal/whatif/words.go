package whatif

import (
	"fmt"
	"strings"

	"tabletop/assets/prose"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/service"
	"tabletop/wasm/internal/protocol"
)

// Describe puts the result into words.
func (t *Trial) Describe() *protocol.WhatIf {
	out := &protocol.WhatIf{Counting: t.Counting(), Note: "One run can be luck, so other seeds are being tried…"}
	out.Sentence = strings.ToUpper(t.Change.Label[:1]) + t.Change.Label[1:] + ", " + t.outcome() + "."
	if !out.Counting {
		count, of := t.agreeing()
		out.Note = fmt.Sprintf("%d of %d other seeds agree.", count, of)
		if 2*count <= of {
			out.Note += " So this result may be luck."
		}
	}
	out.Note = strings.TrimSpace(out.Note + " " + t.aboutElections())
	if t.wasGivenLeader {
		out.Note += " The changed cluster had no leader yet, so it was given one before your first fault."
	}
	if t.refused > 0 {
		out.Note += fmt.Sprintf(" %s could not be repeated.", trace.Counted(t.refused, "action"))
	}
	return out
}

func (t *Trial) outcome() string {
	before, after := t.before.costs[t.Kind], t.after.costs[t.Kind]
	requests := t.Requests()
	switch {
	case t.measure == wrongAnswers:
		return fmt.Sprintf("clients get %s instead of %d", trace.Counted(len(t.after.wrong), "wrong answer"), len(t.before.wrong))
	case t.measure == weakness:
		return fmt.Sprintf("a tablet lacks a replica for %s instead of %s", t.after.weakened, t.before.weakened)
	case t.measure == elections:
		return fmt.Sprintf("the same faults lead to %s instead of %d", trace.Counted(t.after.elections, "election"), t.before.elections)
	case t.measure == latency:
		return fmt.Sprintf("the faults cost about the same, but %s typically take %s instead of %s", requests,
			trace.Duration(t.after.medians[t.Kind]), trace.Duration(t.before.medians[t.Kind]))
	case t.measure == stopping:
		return requests + " " + contrast(service.StoppedWords, after.stopped(), before.stopped(), "did not stop")
	case t.measure == failures:
		return fmt.Sprintf("%d of %s %s instead of %d", after.Failed, t.definiteRequests(), service.FailedWords, before.Failed)
	case t.measure == waiting:
		return requests + " " + contrast(service.WaitedWords, after.waited(), before.waited(), "did not wait")
	case after.Failed == 0 && after.Clauses() == nil:
		return "no request has to wait, as before"
	case after.Clauses() == nil:
		return fmt.Sprintf("the faults cost about the same: %d of %s %s", after.Failed, t.definiteRequests(), service.FailedWords)
	}
	return fmt.Sprintf("the faults cost about the same: %s %s, and %s", requests, prose.And(after.Clauses()), after.Failures())
}

// contrast returns a clause such as "stopped for 5 s instead of 1.2 s". Without is the clause for a time of 0.
func contrast(words string, after, before stoppage, without string) string {
	switch {
	case after.length == 0:
		return fmt.Sprintf("%s, where they had %s %s", without, words, before)
	case before.length == 0:
		return fmt.Sprintf("%s %s, instead of not at all", words, after)
	}
	return fmt.Sprintf("%s %s instead of %s", words, after, before)
}

func (t *Trial) definiteRequests() string {
	if t.Kind.Routine {
		return "the " + t.Requests()
	}
	return t.Requests()
}

// aboutElections says how the elections differ, which the timeline does not show. It returns "" if they are alike.
func (t *Trial) aboutElections() string {
	before, after := stoppage{length: t.before.failover}, stoppage{length: t.after.failover}
	switch {
	case t.measure == elections:
		return ""
	case t.after.elections != t.before.elections:
		return fmt.Sprintf("The changed run has %s instead of %d.", trace.Counted(t.after.elections, "election"), t.before.elections)
	case after.String() == before.String(), t.after.failedAt != t.before.failedAt:
		return ""
	}
	text := fmt.Sprintf("The next leader is elected after %s instead of %s", after, before)
	if t.costMeasure(t.Kind) == unchanged && t.after.timedOut && t.before.timedOut {
		return text + ", but in both runs the client waits for a request to time out."
	}
	return text + "."
}

func (s stoppage) String() string {
	length := service.Figure(s.length)
	if s.lasts {
		return "at least " + length
	}
	return length
}

// Requests names the requests that are compared.
func (t *Trial) Requests() string {
	name := "writes"
	switch {
	case t.Kind.Tablet != 0:
		return fmt.Sprintf("writes to tablet %d", t.Kind.Tablet)
	case t.Kind.Verb == label.Open:
		return "table opens"
	case t.Kind.Reads:
		name = "reads"
	}
	if !t.Kind.Routine {
		return "your " + name
	}
	return name
}
