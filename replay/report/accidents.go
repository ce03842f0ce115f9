package report

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// Accident is a pause or a restart in words, for the summaries of terminal and page.
type Accident struct {
	Kind string `json:"kind"` // pause, restart or end
	Node string `json:"node"`
	At   string `json:"at"`
	What string `json:"what"` // m2 was paused for about 4.37 s
	Why  string `json:"why"`  // how that is known, empty where nothing was inferred
	Off  string `json:"off"`  // by how much its ends may be off, empty where that is not known or nothing
}

// Accidents tells which nodes stood still and which started anew, by time.
func (r *Report) Accidents() []Accident {
	names := map[string]string{}
	for _, n := range r.Nodes {
		names[n.ID] = n.Name
	}
	all := []Accident{}
	for _, p := range r.Pauses {
		name := cmp.Or(names[p.Node], p.Node)
		all = append(all, Accident{"pause", p.Node, p.From, name + p.length(), p.evidence(), p.ends()})
	}
	for _, s := range r.Restarts {
		a := Accident{"restart", s.Node, s.At, cmp.Or(names[s.Node], s.Node) + " restarted", "", ""}
		if s.Abrupt {
			a.Why = "its previous process did not log a shutdown"
		}
		if s.LastWords != "" {
			a.Why = "its previous process exited with an error: " + s.LastWords
		}
		if s.Unheard {
			a.Why = "other nodes knew its previous process, whose log is missing"
		}
		if s.Earlier {
			a.What = cmp.Or(names[s.Node], s.Node) + " had restarted"
			a.Why = "the first lines of its new process are missing"
		}
		all = append(all, a)
	}
	for _, e := range r.Ends {
		ended, why := " stopped running", "it did not log a shutdown; others lost their connections to it and did not hear of it again (inferred)"
		switch {
		case e.Unlogged && e.Abrupt && e.LastWords == "":
			all = append(all, Accident{"end", e.Node, e.At, cmp.Or(names[e.Node], e.Node) + " was not heard from again", "others lost their connections to it, and no log of it covers that time", ""})
			continue
		case e.LastWords != "":
			why = "it exited with an error: " + e.LastWords
		case e.Drained:
			ended, why = " was drained", ""
		case !e.Abrupt:
			ended, why = " shut down", ""
		}
		all = append(all, Accident{"end", e.Node, e.At, cmp.Or(names[e.Node], e.Node) + ended + " and did not start again", why, ""})
	}
	sorting.SortStableFunc(all, func(a, b Accident) int { return strings.Compare(a.At, b.At) })
	return all
}

// length says for how long a node was paused, with no more than is known.
func (p Pause) length() string {
	was := " was paused "
	if p.Doubtful {
		was = " may have been paused "
	}
	if !p.FromKnown {
		was += "from the start "
	}
	if p.To == nil {
		return was + "until the end"
	}
	if _, ok := p.lasted(); !ok {
		return was + "until " + *p.To
	}
	if was += "for " + p.Length(); p.GC {
		was += ", in a garbage collection"
	}
	if p.Killed {
		was += ", until it was killed"
	}
	return was
}

// Length writes how long a pause lasted that has ended, with how well that is known.
func (p Pause) Length() string {
	d, ok := p.lasted()
	if !ok {
		return "an unknown time"
	}
	off, known := p.off()
	return check.Roughly(trace.Time(d), off, known, p.AtLeast)
}

// lasted returns the length of a pause that ended, in microseconds; false over a New Year of which nobody knows the year.
func (p Pause) lasted() (int64, bool) {
	from, err1 := time.Parse(time.RFC3339Nano, p.From)
	to, err2 := time.Parse(time.RFC3339Nano, *p.To)
	return to.Sub(from).Microseconds(), err1 == nil && err2 == nil && !to.Before(from)
}

// off returns by how much the length of a pause may be off, if that is known.
func (p Pause) off() (trace.Time, bool) {
	if p.FromBoundUS == nil || p.ToBoundUS == nil {
		return 0, false
	}
	return trace.Time(*p.FromBoundUS + *p.ToBoundUS), true
}

// evidence says how a pause is known. A run states its own.
func (p Pause) evidence() string {
	off, known := p.off()
	if known && off == 0 {
		return ""
	}
	text := "it was silent"
	switch p.Evidence {
	case ByStatement:
		text = "its own log says so"
	case ByLateness:
		text = "it was silent, then logged that something was late"
		if p.Whole {
			text = "its whole cluster was silent, then logged that everything was late"
		}
	}
	if p.Witnesses > 0 {
		text += "; " + trace.Counted(p.Witnesses, "other node") + " noticed"
	}
	if p.Evidence == ByStatement {
		return text
	}
	return text + " (inferred)"
}

func (p Pause) ends() string {
	if off, known := p.off(); !known || off == 0 {
		return ""
	}
	start := "start ± %s, end ± %s"
	if d, ok := p.lasted(); p.AtLeast || ok && d < *p.FromBoundUS {
		start = "start up to %s earlier, end ± %s" // and not behind its end
	}
	return fmt.Sprintf(start, trace.Duration(trace.Time(*p.FromBoundUS)), trace.Duration(trace.Time(*p.ToBoundUS)))
}

// Length writes how long a node was down, with how well that is known.
func (d Downtime) Length() string {
	switch {
	case d.AtLeastUS > 0:
		return check.Roughly(d.AtLeastUS, 0, true, d.AtLeastUS != d.AtMostUS)
	case d.AtMostUS > 0:
		return "at most " + trace.Duration(d.AtMostUS)
	}
	return "an unknown time"
}
