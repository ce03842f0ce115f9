package callfile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strings"
	"unicode"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/jsonscan"
)

const (
	version   = 1
	mostNodes = 64
	// maxMicroseconds bounds the absolute value of all times. It keeps them within the years that a report can print,
	// and rejects nanoseconds since 1970.
	maxMicroseconds = 5e16
	headerForm      = `{"tabletop":"calls","version":1,"nodes":["s0","s1","s2"]}`
	byteOrder       = "\ufeff"
)

// Begins reports whether a text is the beginning of a file of calls, or of calls that lack their header.
func Begins(text []byte) bool {
	for line := range bytes.Lines(bytes.TrimPrefix(text, []byte(byteOrder))) {
		line = bytes.TrimSpace(line)
		if len(line) == 0 {
			continue
		}
		if !isObject(line) || !json.Valid(line) {
			return bytes.HasPrefix(line, []byte(`{"tabletop":"calls"`))
		}
		l := split(line)
		if string(jsonscan.Decoded(l.tabletop)) == "calls" || l.times[Sent] != nil && l.args != nil {
			return true
		}
		if l.at == nil && l.times[Handled] == nil && l.times[Returned] == nil {
			return false
		}
	}
	return false
}

// line holds the raw JSON values of one line's fields. A field that the line lacks is nil.
type line struct {
	tabletop, id, from, to, kind, args, reply, event, node, at []byte
	times                                                      [3][]byte
}

func split(text []byte) (l line) {
	for key, v := range members(text) {
		if isNull(v) {
			continue
		}
		switch string(key) {
		case "tabletop":
			l.tabletop = v
		case "id":
			l.id = v
		case "from":
			l.from = v
		case "to":
			l.to = v
		case "type":
			l.kind = v
		case "sent_us":
			l.times[Sent] = v
		case "handled_us":
			l.times[Handled] = v
		case "returned_us":
			l.times[Returned] = v
		case "args":
			l.args = v
		case "reply":
			l.reply = v
		case "event":
			l.event = v
		case "node":
			l.node = v
		case "at_us":
			l.at = v
		}
	}
	return l
}

type reader struct {
	File
	fields    map[string]string // fields holds the user's corrections of field names.
	names     []string          // names lists every node seen so far, because the header may come last.
	places    map[string]int    // places maps a node's name to its index in names.
	types     map[string]*Type
	byID      map[string]*Call
	all       []*Call
	lineOrder lineOrder
}

// lineOrder tracks whether the lines are written in the order of time. Only then is it known which times are missing
// from a file that is cut off.
type lineOrder struct {
	first, last           int64 // first and last are the earliest and the latest time in the previous line.
	lines                 int
	firstFalls, lastFalls int
}

func (o *lineOrder) add(first, last int64) {
	o.lines++
	if o.lines > 1 && first < o.first {
		o.firstFalls++
	}
	if o.lines > 1 && last < o.last {
		o.lastFalls++
	}
	o.first, o.last = first, last
}

// completeUntil returns the time before which no line is missing. If the lines are not in the order of time, it returns
// the lowest possible time.
func (o *lineOrder) completeUntil() int64 {
	if 4*min(o.firstFalls, o.lastFalls) > o.lines {
		return math.MinInt64
	}
	return o.first + 1
}

// Read parses a file of calls. The corrections map names in the Raft paper to names in the file, and override the
// corrections in the file's header. The error for a malformed line is a *trace.LineError. The calls share memory with
// the text, so the caller must not change it.
func Read(text []byte, corrections map[string]string) (*File, error) {
	r := &reader{places: map[string]int{}, types: map[string]*Type{}, byID: map[string]*Call{}, fields: map[string]string{}}
	r.CompleteUntil = Never
	text = bytes.TrimRight(bytes.TrimPrefix(text, []byte(byteOrder)), " \t\r\n")
	for raw := range bytes.Lines(text) {
		r.Lines++
		trimmed := bytes.TrimSpace(raw)
		var err error
		switch {
		case len(trimmed) == 0:
		case isObject(trimmed) && json.Valid(trimmed):
			err = r.line(trimmed)
		case raw[len(raw)-1] != '\n' && r.Lines > 1 && isObject(trimmed) && endsEarly(trimmed):
			r.CutLine, r.CompleteUntil = r.Lines, r.lineOrder.completeUntil()
		default:
			err = errors.New("expected one JSON object")
			if syntax := json.Unmarshal(trimmed, new(json.RawMessage)); syntax != nil {
				err = fmt.Errorf("%w: %w", err, syntax)
			}
		}
		if err != nil {
			return nil, &trace.LineError{Line: r.Lines, Err: err}
		}
	}
	if r.Nodes == nil {
		return nil, &trace.LineError{Line: 1, Err: errors.New("expected a header such as " + headerForm)}
	}
	for name, own := range corrections {
		if err := r.correct(name, own); err != nil {
			return nil, err
		}
	}
	if err := r.finish(); err != nil {
		return nil, err
	}
	return &r.File, nil
}

// endsEarly reports whether a text is valid JSON whose end is missing.
func endsEarly(text []byte) bool {
	return errors.Is(json.NewDecoder(bytes.NewReader(text)).Decode(new(json.RawMessage)), io.ErrUnexpectedEOF)
}

func (r *reader) line(text []byte) error {
	switch l := split(text); {
	case l.tabletop != nil:
		return r.header(text)
	case l.event != nil:
		return r.event(&l)
	default:
		return r.call(&l)
	}
}

func (r *reader) header(text []byte) error {
	var h struct {
		Tabletop string
		Version  json.RawMessage
		Nodes    []json.RawMessage
		Fields   map[string]string
		Test     json.RawMessage
	}
	err := json.Unmarshal(text, &h)
	switch given, _ := number(h.Version); {
	case err != nil || h.Tabletop != "calls":
		return errors.New("expected a header such as " + headerForm)
	case r.Nodes != nil:
		return errors.New("a second header: expected one run in a file")
	case given != version:
		return fmt.Errorf("expected version %d, found %s", version, shortened(h.Version))
	case len(h.Nodes) == 0 || len(h.Nodes) > mostNodes:
		return fmt.Errorf("expected 1 to %d nodes, found %d", mostNodes, len(h.Nodes))
	}
	if r.Test, err = readTest(h.Test); err != nil {
		return err
	}
	for _, v := range h.Nodes {
		name := string(jsonscan.Decoded(v))
		odd := func(c rune) bool { return unicode.IsSpace(c) || !unicode.IsPrint(c) || c == unicode.ReplacementChar }
		if name == "" || slices.Contains(r.Nodes, name) || strings.ContainsFunc(name, odd) {
			return fmt.Errorf("node %q: expected a name without spaces that no other node has", name)
		}
		r.Nodes = append(r.Nodes, name)
	}
	for _, name := range sorting.Sorted(maps.Keys(h.Fields)) {
		if err := r.correct(name, h.Fields[name]); err != nil {
			return err
		}
	}
	return nil
}

func (r *reader) correct(name, own string) error {
	known, err := PaperName(name)
	r.fields[known] = own
	return err
}

// node returns the index of a node's name in r.names, and adds the name if it is new. It returns -1 for a missing name.
func (r *reader) node(v []byte) int {
	if v == nil {
		return -1
	}
	place, ok := r.places[string(jsonscan.Decoded(v))]
	if !ok {
		place, r.names = len(r.names), append(r.names, string(jsonscan.Decoded(v)))
		r.places[r.names[place]] = place
	}
	return place
}

func microseconds(field string, v []byte) (int64, error) {
	us, ok := number(v)
	if !ok || us > maxMicroseconds || us < -maxMicroseconds {
		return 0, fmt.Errorf("%s: expected microseconds, found %s", field, shortened(v))
	}
	return us, nil
}

func shortened(v []byte) string {
	const most = 40
	if len(v) > most {
		return strings.ToValidUTF8(string(v[:most]), "") + "…"
	}
	return cmp.Or(string(v), "nothing")
}

func (r *reader) event(l *line) (err error) {
	e := Event{Kind: EventKind(jsonscan.Decoded(l.event)), Line: r.Lines}
	switch e.Kind {
	case Start, Crash:
		e.Node, e.Peer = r.node(l.node), r.node(l.node)
		if e.Node < 0 {
			return fmt.Errorf("%s: expected a node", e.Kind)
		}
	case Cut, Heal:
		e.Node, e.Peer = r.node(l.from), r.node(l.to)
		if e.Node < 0 || e.Peer < 0 {
			return fmt.Errorf("%s: expected from and to", e.Kind)
		}
	default:
		return fmt.Errorf("event: expected start, crash, cut or heal, found %s", shortened(l.event))
	}
	e.At, err = microseconds("at_us", l.at)
	r.Events = append(r.Events, e)
	r.lineOrder.add(e.At, e.At)
	return err
}

func (r *reader) call(l *line) error {
	c := r.byID[string(jsonscan.Decoded(l.id))]
	if c == nil {
		c = &Call{From: -1, To: -1, Sent: Never, Handled: Never, Returned: Never, Line: r.Lines, ReplyLine: r.Lines}
		r.all = append(r.all, c)
		if len(jsonscan.Decoded(l.id)) > 0 {
			r.byID[string(jsonscan.Decoded(l.id))] = c
		}
	}
	agrees := merge(&c.From, r.node(l.from), -1) && merge(&c.To, r.node(l.to), -1) && merge(&c.Type, r.typeOf(l.kind), nil)
	first, last := Never, -Never
	for p, at := range []*int64{&c.Sent, &c.Handled, &c.Returned} {
		if l.times[p] == nil {
			continue
		}
		us, err := microseconds([...]string{"sent_us", "handled_us", "returned_us"}[p], l.times[p])
		if err != nil {
			return err
		}
		agrees, first, last = agrees && merge(at, us, Never), min(first, us), max(last, us)
	}
	switch {
	case !agrees:
		return fmt.Errorf("call %s has other nodes, times or another type in line %d: "+
			"expected an id of its own for each call", shortened(l.id), c.Line)
	case l.args != nil && !isObject(l.args):
		return fmt.Errorf("args: expected an object, found %s", shortened(l.args))
	case l.reply != nil && !isObject(l.reply):
		return fmt.Errorf("reply: expected an object, found %s", shortened(l.reply))
	case first != Never:
		r.lineOrder.add(first, last)
	}
	r.AtReceivers = r.AtReceivers || l.times[Handled] != nil && l.times[Returned] == nil
	if l.args != nil {
		c.args, c.Line = l.args, r.Lines
	}
	if l.reply != nil {
		c.reply, c.ReplyLine = l.reply, r.Lines
	}
	return nil
}

// merge combines one value of a call that is recorded in several lines. It stores given in *have if that is still
// unset, which the value none stands for. It returns false if both are set and they differ.
func merge[T comparable](have *T, given, none T) bool {
	if *have == none {
		*have = given
	}
	return given == none || given == *have
}

func (r *reader) typeOf(v []byte) *Type {
	if v == nil {
		return nil
	}
	t := r.types[string(jsonscan.Decoded(v))]
	if t == nil {
		t = newType(string(jsonscan.Decoded(v)))
		r.types[t.Name] = t
	}
	return t
}

// finish does the work that needs all lines: it matches the field names, decodes the calls and sorts them.
func (r *reader) finish() error {
	r.byID = nil
	// The incomplete last line may have been the one that says when a call was sent.
	if r.CutLine > 0 {
		r.all = slices.DeleteFunc(r.all, func(c *Call) bool { return c.Sent == Never })
	}
	for _, c := range r.all {
		if err := c.complete(); err != nil {
			return &trace.LineError{Line: c.Line, Err: err}
		}
		c.Type.collectKeys(c)
	}
	for _, name := range sorting.Sorted(maps.Keys(r.types)) {
		r.types[name].match(r.fields)
		r.Types = append(r.Types, r.types[name])
	}
	for _, c := range r.all {
		if t := c.Type; t.Kind == Other {
			betweenNodes := slices.Contains(r.Nodes, r.names[c.From]) && slices.Contains(r.Nodes, r.names[c.To])
			t.Internal = t.Internal || c.From != c.To && betweenNodes
			continue
		}
		if c.args == nil {
			r.CompleteUntil = min(r.CompleteUntil, c.Sent)
			continue
		}
		if err := cmp.Or(r.resolve(c.Line, &c.From, &c.To), c.Type.decode(c)); err != nil {
			return err
		}
		r.Calls = append(r.Calls, c)
	}
	r.noteUnused()
	sorting.SortStableFunc(r.Calls, func(a, b *Call) int {
		if a.Sent != b.Sent {
			return cmp.Compare(a.Sent, b.Sent)
		}
		return cmp.Or(cmp.Compare(a.Handled, b.Handled), cmp.Compare(a.Returned, b.Returned), a.From-b.From, a.To-b.To)
	})
	r.countFromOne()
	if err := r.sortEvents(); err != nil {
		return err
	}
	r.markBlocked()
	return nil
}

func (r *reader) markBlocked() {
	cut, waiting, calls := map[[2]int]bool{}, map[[2]int][]*Call{}, r.Calls
	sentBefore := func(at int64) {
		for ; len(calls) > 0 && calls[0].Sent < at; calls = calls[1:] {
			c, link := calls[0], [2]int{calls[0].From, calls[0].To}
			c.Blocked = c.Handled == Never && !c.answered && cut[link]
			if c.Blocked {
				c.Healed, waiting[link] = Never, append(waiting[link], c)
			}
		}
	}
	for _, e := range r.Events {
		sentBefore(e.At)
		switch link := [2]int{e.Node, e.Peer}; e.Kind {
		case Cut:
			cut[link] = true
		case Heal:
			for _, c := range waiting[link] {
				c.Healed = e.At
			}
			cut[link], waiting[link] = false, nil
		}
	}
	sentBefore(Never)
}

// complete validates a call after all of its lines are read, and fills in a missing time of handling.
func (c *Call) complete() error {
	if c.From < 0 || c.To < 0 || c.Type == nil || c.Sent == Never {
		return errors.New("expected a call with from, to, type and sent_us, or an event")
	}
	c.answered = c.reply != nil
	// A call that only its sender has recorded has no time of handling.
	if c.Handled == Never {
		c.Handled = c.Returned
	}
	if c.Handled == Never {
		c.reply = nil
	}
	if c.Handled < c.Sent || c.Returned < c.Handled {
		return errors.New("expected sent_us, handled_us and returned_us in this order, by one clock")
	}
	return nil
}

// resolve converts indexes in r.names to indexes in the header's list of nodes.
func (r *reader) resolve(line int, nodes ...*int) error {
	for _, n := range nodes {
		name := r.names[*n]
		*n = slices.Index(r.Nodes, name)
		if *n < 0 {
			return &trace.LineError{Line: line,
				Err: fmt.Errorf("node %q: expected one of the header's: %s", name, strings.Join(r.Nodes, ", "))}
		}
	}
	return nil
}

func (r *reader) sortEvents() error {
	for i := range r.Events {
		e := &r.Events[i]
		if err := r.resolve(e.Line, &e.Node, &e.Peer); err != nil {
			return err
		}
	}
	// At equal times a crash comes before a start, and a cut before a heal, whatever the order of the lines.
	sorting.SortFunc(r.Events, func(a, b Event) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Kind, b.Kind), a.Node-b.Node, a.Peer-b.Peer)
	})
	r.processes = make([][]Event, len(r.Nodes))
	for _, e := range r.Events {
		if e.Kind == Start || e.Kind == Crash {
			r.processes[e.Node] = append(r.processes[e.Node], e)
		}
	}
	return nil
}

// countFromOne adds 1 to all log indexes if the file numbers entries from 0. It assumes that numbering if some call
// sends entries with prevLogIndex -1, and no call sends entries with prevLogIndex 0 and prevLogTerm 0.
//
// Commit indexes are raised only if some call has the commit index -1. Otherwise they may be counts of entries, which
// are already right. Leaving them is safe, because a commit index that is too low causes no false finding.
func (r *reader) countFromOne() {
	r.Shifted = slices.ContainsFunc(r.Calls, func(c *Call) bool { return c.Last.Index == -1 && len(c.Entries) > 0 }) &&
		!slices.ContainsFunc(r.Calls, func(c *Call) bool { return c.Last == EntryID{} && len(c.Entries) > 0 })
	commits := r.Shifted && slices.ContainsFunc(r.Calls, func(c *Call) bool { return c.Commit == -1 })
	for _, c := range r.Calls {
		if r.Shifted {
			c.Last.Index++
			for i := range c.Entries {
				c.Entries[i].Index++
			}
		} else if c.Last.Index == -1 && len(c.Entries) > 0 {
			c.Entries, c.IndexesUnknown = nil, true
		}
		if commits && c.Type.Has(LeaderCommit) {
			c.Commit++
		}
		c.Last.Index, c.Commit = max(0, c.Last.Index), max(0, c.Commit)
		if c.Last.Term == 0 && r.Shifted && len(c.Entries) == 0 {
			c.Last.Index = 0
		}
	}
}
