package scenes

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// show is a line "show", which chooses a stop's picture in some variants or in all.
type show struct {
	variants []string
	query.Show
	lanes, inbox bool
}

// loop is a line "loop", which shows a program's current line in some variants or in all.
type loop struct {
	variants []string
	*query.Loop
}

const mostShown = 9 // the maximum number of nodes in one line "show"

// shown holds a stop's query.Focus in arrays instead of slices, so that the exported type Stop stays comparable.
type shown struct {
	diagram query.Diagram
	tablet  string
	style   query.ValuesStyle
	view    query.TabletsView
	nodes   [mostShown]trace.NodeID
	count   int
	lanes   bool
	closeUp bool

	subjects     [mostSubjects]query.Subject
	subjectCount int
	// moreSubjects has those beyond the array, such as the many replicas that a stop of logs can point at.
	moreSubjects, played *[]query.Subject
	dim, inbox           bool
	omit                 query.Omitted
	names                *query.Names
	theme                *query.Theme
	loop                 *query.Loop
	waiting              *[]trace.WaitingRequest
	unmentioned          *[]trace.NodeID
	answers              *[]trace.EventID
	// drawn is the event that the stop's picture shows. The player may halt some events later, because each stop needs
	// an event of its own (see StopEvents). moved is the number of those events.
	drawn, moved trace.EventID
}

// Focus returns what the stop's picture shows and emphasizes. The first of its nodes is Stop.Node.
func (s Stop) Focus() query.Focus {
	f := query.Focus{
		Diagram: s.shown.diagram, Tablet: s.shown.tablet, ValuesStyle: s.shown.style, View: s.shown.view, CloseUp: s.shown.closeUp,
		Nodes: s.shown.nodes[:s.shown.count], Subjects: s.shown.subjects[:s.shown.subjectCount],
		Dim: s.shown.dim, Inbox: s.shown.inbox, Omit: s.shown.omit, Names: s.shown.names, Moved: s.shown.moved,
		Theme: s.shown.theme, Loop: s.shown.loop,
	}
	if s.shown.moreSubjects != nil {
		f.Subjects = slices.Concat(f.Subjects, *s.shown.moreSubjects)
	}
	if s.shown.played != nil {
		f.Played = *s.shown.played
	}
	if s.shown.waiting != nil {
		f.Waiting = *s.shown.waiting
	}
	if s.shown.unmentioned != nil {
		f.Unmentioned = *s.shown.unmentioned
	}
	if s.shown.answers != nil {
		f.Answers = *s.shown.answers
	}
	return f
}

// Lanes reports whether the stop is about timing, so that even the Learn layout shows the lanes of events.
func (s Stop) Lanes() bool { return s.shown.lanes }

// noteMoves records in each stop how many events lie between the one that its picture shows and the one at which the
// player halts for it (see StopEvents).
func (r *Run) noteMoves() {
	for i, event := range r.StopEvents() {
		r.Stops[i].shown.moved = event - r.Stops[i].shown.drawn
	}
}

func (s *Stop) setFocus(f query.Focus, lanes bool) {
	s.shown = shown{
		diagram: f.Diagram, tablet: f.Tablet, style: f.ValuesStyle, view: f.View, closeUp: f.CloseUp,
		drawn: s.Event, lanes: lanes, dim: f.Dim, inbox: f.Inbox, omit: f.Omit, names: f.Names, theme: f.Theme, loop: f.Loop,
	}
	if len(f.Waiting) > 0 {
		s.shown.waiting = new(f.Waiting)
	}
	s.shown.count = copy(s.shown.nodes[:], f.Nodes)
	s.Node = s.shown.nodes[0]
}

func (p *parser) show(l line, text string) error {
	if p.last == nil {
		return p.errorf(l.at, "show: there is no stop above it")
	}
	text, lanes := strings.CutSuffix(text, " with lanes")
	text, inbox := strings.CutSuffix(text, " with inbox")
	s, err := query.ParseShow(text)
	if err == nil && inbox && s.Diagram != query.BeliefsDiagram {
		err = fmt.Errorf("%q: want beliefs before with inbox", text)
	}
	if len(s.Nodes) > mostShown {
		err = fmt.Errorf("want at most %d nodes", mostShown)
	}
	for _, node := range s.Nodes {
		if err == nil {
			err = p.known(node)
		}
	}
	if err != nil {
		return p.errorf(l.at, "show: %s", err)
	}
	p.last.shows = append(p.last.shows, show{l.variants, s, lanes, inbox})
	return nil
}

func (p *parser) loop(l line, text string) error {
	if p.last == nil {
		return errors.New("there is no stop above it")
	}
	parsed, err := query.ParseLoop(text, p.lastLoop)
	p.lastLoop = cmp.Or(parsed, p.lastLoop)
	p.last.loops = append(p.last.loops, loop{l.variants, parsed})
	return err
}

// without parses a line "without", which lists the details that the lesson's pictures leave out.
func (p *parser) without(at int, text string) error {
	for word := range strings.FieldsSeq(text) {
		omit, ok := map[string]query.Omitted{
			"timeouts": query.OmitTimeouts, "versions": query.OmitVersions, "ring": query.OmitRing,
			"votes": query.OmitVotes, "servers": query.OmitServers, "catalog": query.OmitCatalog, "unread": query.OmitUnread,
		}[word]
		if !ok {
			return p.errorf(at, "without %q: want timeouts, versions, ring, votes, servers, catalog or unread", word)
		}
		p.scene.omit |= omit
	}
	return nil
}

// Omitted returns what all pictures of the scene leave out.
func (s *Scene) Omitted() query.Omitted { return s.omit }

// focus returns what a stop's picture shows. The last line "show" that applies to the variant decides. If that line
// names no node, the picture focuses on the node that the stop's conditions are about.
func (s *Scene) focus(at *stop, variant string, resolve func(string) (trace.NodeID, error)) (f query.Focus, lanes bool) {
	for _, show := range at.shows {
		if (line{variants: show.variants}).in(variant) {
			lanes = show.lanes
			f = show.Resolve(func(name string) trace.NodeID {
				id, _ := resolve(name) // 0 if no node has the role now
				return id
			})
			f.Inbox = show.inbox
		}
	}
	f.Omit, f.Names, f.Theme = s.omit, s.names, &s.theme
	for _, l := range at.loops {
		if (line{variants: l.variants}).in(variant) {
			f.Loop = l.Loop
		}
	}
	f.Dim = slices.ContainsFunc(at.dims, func(variants []string) bool { return (line{variants: variants}).in(variant) })
	if len(f.Nodes) > 0 {
		return f, lanes
	}
	if about := s.about(at.conditions, resolve); about != 0 {
		f.Nodes = []trace.NodeID{about}
	}
	return f, lanes
}
