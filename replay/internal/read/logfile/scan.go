package logfile

import (
	"cmp"
	"errors"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync"

	"tabletop/replay/history"
	"tabletop/replay/internal/read/ksck"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// Log is one file, or one member of an archive, as a dialect has read it.
type Log struct {
	Path         string
	Entry        *source.Entry
	Dialect      Dialect // nil for what no dialect knows
	Sink         *text.Sink
	Statements   []text.Statement
	IDs          []string // of the nodes whose lines it holds
	Err          error
	History      *history.History // of clients, for a file that is one
	Jepsen       bool             // it is Jepsen's; History is nil for the checker's result and for a KeyCopy
	JepsenValid  *bool            // the verdict of the checker's result, nil for none
	KeyCopy      bool             // it is skipped, since it only repeats one key of a Jepsen history
	Repeated     int              // how many of its lines only repeat others
	Legend       []history.Member // the letters that a ticket has for nodes
	Members      []history.Member // names of nodes, for a file that gives them
	unrecognized bool             // it is text, of which no dialect knows a line
	foreign      []section        // of other programs, which the dialect does not get
	IsKsck       bool
	Ksck         *ksck.Report // nil if it is none, or names no table
	Trace        bool         // it is one that was written earlier
	Calls        bool         // it is a file of calls, which is read alone as a Trace is
	TraceLines   []int32      // of a trace: the lines that are not empty
	// year is that of stamps without one, zone how far ahead of UTC stamps without one are.
	year                 int
	zone                 int64
	YearKnown, ZoneKnown bool
	// rolls says that stamps without a year run over New Year; begins is the first of them, in year 0.
	rolls  bool
	begins int64
	// SoleWriter is the node that alone names itself in it, empty if none does or several do.
	SoleWriter         string
	OneTopic, Filtered bool // see markFiltered
	// BackSteps are where its node's clock was set back, in order; behind is by how much it had been when the log began.
	BackSteps     []BackStep
	behind        int64
	SecondProcess bool // its process was started beside the running one of its node, and ended at once
}

// Unknown is the dialect of what cannot be read.
const Unknown = "unknown"

// Kind is the dialect of a log as reports name it.
func (l *Log) Kind() string {
	switch {
	case l.Dialect != nil:
		return l.Dialect.ID()
	case l.Jepsen:
		return "jepsen"
	case l.History != nil, l.Members != nil:
		return "history"
	case l.IsKsck:
		return "ksck"
	case l.Calls:
		return "calls"
	case l.Trace:
		return "trace"
	}
	return Unknown
}

// scratch is what reading a log takes and leaves for the next one: to have new memory for each costs a tenth of the time.
type scratch struct {
	window source.Window
	cache  any // of the dialect
}

// scan reads the logs with their dialects, as many side by side as there are workers.
func (r *reader) scan() {
	turns, progress := r.turns(), r.progress()
	read := func() {
		var d scratch
		for turn := range turns {
			for _, l := range turn {
				l.scan(r.Options, &d, progress)
			}
		}
	}
	var wait sync.WaitGroup
	for range r.Workers - 1 {
		wait.Go(read)
	}
	read()
	wait.Wait()
}

// turns returns the logs to read, those of one stream together: to read them side by side would unpack it for each.
func (r *reader) turns() <-chan []*Log {
	var all [][]*Log
	for _, l := range r.logs {
		if l.Dialect == nil {
			continue
		}
		if last := len(all) - 1; last >= 0 && l.Entry.Shares(all[last][0].Entry) {
			all[last] = append(all[last], l)
		} else {
			all = append(all, []*Log{l})
		}
	}
	slices.SortStableFunc(all, func(a, b []*Log) int { // the biggest first, so that none is left for one worker at the end
		return cmp.Compare(uint64(b[0].Entry.Size), uint64(a[0].Entry.Size)) // -1, a stream whose end was not seen, is big
	})
	turns := make(chan []*Log, len(all))
	for _, turn := range all {
		turns <- turn
	}
	close(turns)
	return turns
}

// progress returns what is to be called with how many bytes more were read, by any worker.
func (r *reader) progress() func(int64) {
	var done, all int64
	for _, l := range r.logs {
		all += max(l.Entry.Size, 0)
	}
	var mu sync.Mutex
	return func(n int64) {
		mu.Lock()
		defer mu.Unlock()
		if done += n; r.Progress != nil {
			r.Progress(done, max(all, done))
		}
	}
}

// scan reads a log with its dialect.
func (l *Log) scan(o Options, d *scratch, progress func(int64)) {
	l.Sink.Brief, l.Sink.Cache = true, d.cache
	err := l.Entry.Scan(o.RegionSize, &d.window, func(p source.Piece) {
		l.parse(p)
		l.Sink.Keys, l.Sink.Statements = expect(l.Sink.Keys, p, l.Entry.Size, 1<<22), expect(l.Sink.Statements, p, l.Entry.Size, 0)
		progress(int64(p.Own))
	})
	d.cache, l.Sink.Cache = l.Sink.Cache, nil
	if err != nil {
		l.Err, d.cache = err, nil // the dialect may have been broken off
	}
	l.Sink.Profile = profileOf(l.Dialect, l.Sink.Profile, o.Fallback)
	l.Sink.Exact = l.Sink.Exact && !l.Sink.Coarse
	if l.Statements, l.Sink.Statements = l.Sink.Statements, nil; cap(l.Statements) > len(l.Statements)+len(l.Statements)/2 {
		l.Statements = slices.Clone(l.Statements)
	}
	l.rename()
	l.classify()
}

// complete has each system add to its logs what only other lines tell.
func (r *reader) complete() {
	bySystem := map[string][]*text.Sink{}
	for _, l := range r.logs {
		if l.Profile().Complete != nil {
			l.Sink.Statements, bySystem[l.Profile().System] = l.Statements, append(bySystem[l.Profile().System], l.Sink)
		}
	}
	for _, set := range RotationSets(r.logs) {
		for k := 1; k < len(set); k++ {
			if l, before := r.logs[set[k]], r.logs[set[k-1]]; l.Profile().Complete != nil && l.Kind() == before.Kind() {
				l.Sink.Previous = before.Sink
			}
		}
	}
	for _, sinks := range bySystem {
		sinks[0].Profile.Complete(sinks)
	}
	for _, l := range r.logs {
		if l.Profile().Complete != nil {
			l.Statements, l.Sink.Statements = l.Sink.Statements, nil
		}
	}
}

// classify gives reasons to the statements that have none yet.
func (l *Log) classify() {
	own := l.Profile().Classify
	for i := range l.Statements {
		st := &l.Statements[i]
		if st.Reason == text.NoReason && own != nil {
			own(st)
		}
		if st.Reason == text.NoReason {
			st.Reason = text.CommonReason(st)
		}
	}
}

// rename gives nodes that have a name within the log alone the one by which all others call them.
func (l *Log) rename() {
	called := map[string]string{}
	for i := range l.Statements {
		if st := &l.Statements[i]; st.Kind == text.Alias {
			called[st.Node] = st.Peer
		}
	}
	for i := range l.Statements {
		st := &l.Statements[i]
		if id, ok := called[st.Node]; ok {
			st.Node = id
		}
		if id, ok := called[st.Peer]; ok && st.Kind == text.Discards { // the line of a test, which calls nodes by their numbers
			st.Peer = id
		}
	}
}

// expect returns a list of what was read so far with room for that of the whole log, when the room for another region is running out:
// to make room by and by would leave several times as much garbage. It makes room for no more than most, or eight times what there is:
// the rest may be a hole of a terabyte.
func expect[T any](read []T, p source.Piece, size int64, most int) []T {
	done := p.Offset + int64(p.Own)
	perByte := float64(len(read)) / float64(done)
	if float64(cap(read)-len(read)) >= perByte*float64(min(size-done, int64(p.Own))) || done == 0 {
		return read
	}
	return append(make([]T, 0, int(min(1.05*perByte*float64(size), float64(max(most, 8*len(read)))))), read...)
}

// Profile returns what is known of the system that wrote a log, nothing where no dialect knows it.
func (l *Log) Profile() *text.Profile { return &l.Sink.Profile }

func (r *reader) open(files []source.File) {
	var entries []source.Entry
	entries, r.skipped = source.Open(files, r.Source)
	for i := range entries {
		l := &Log{Path: entries[i].Path, Entry: &entries[i], Sink: r.Sink()}
		b, err := sample(l.Entry, 0)
		if l.Err = err; errors.Is(err, io.EOF) && len(b) == 0 {
			l.Err = ErrEmpty
		} else if err == nil {
			r.identify(l, b)
		}
		r.logs = append(r.logs, l)
	}
}

// ErrEmpty is that of a file without a line.
var ErrEmpty = errors.New("it is empty")

// errNotAlone says why a trace is left out: its nodes are named, its clocks repaired, it has been judged already.
var errNotAlone = errors.New("is a trace: only one is read at a time, and none together with logs")

var errCallsNotAlone = errors.New("is a file of calls: only one is read at a time, and none together with logs")

// Sink returns an empty sink for a log of which some stamps may have no zone.
func (o Options) Sink() *text.Sink {
	s := text.NewSink()
	s.Zone, s.ZoneKnown = o.Zone, o.ZoneKnown
	return s
}

// Ref is a line of a log, log -1 for none.
type Ref struct{ Log, Line int32 }

// Dialect reads one form of log. Package replay documents it.
type Dialect interface {
	ID() string
	Score(sample []byte) int
	Parse(r text.Region, s *text.Sink)
}

// Options are those of package replay that concern single files.
type Options struct {
	Year                int
	Zone                int64
	ZoneKnown           bool
	RegionSize, Workers int
	Dialects            []Dialect
	Fallback            []text.Profile // for dialects that set none
	Source              source.Options
	Progress            func(done, all int64)
}

// reader is the reading of a set of files.
type reader struct {
	Options
	logs    []*Log
	skipped []source.Skipped
}

// Open unpacks files and tells what each is, in an order that does not depend on how they were given. It reads histories and
// lists of members whole.
func Open(files []source.File, o Options) ([]*Log, []source.Skipped) {
	r := reader{Options: o}
	r.open(files)
	shareDialects(r.logs)
	skipKeyCopies(r.logs)
	preferHistories(r.logs)
	separateJepsen(r.logs)
	markMaelstrom(r.logs)
	return r.logs, r.skipped
}

// Parse has each dialect read its logs, gives all stamps their year and zone, and sorts the logs by their first lines.
func Parse(logs []*Log, o Options) {
	r := reader{Options: o, logs: logs}
	r.scan()
	r.skipOtherContainers()
	r.complete()
	r.stamps()
	markFiltered(logs)
}

// profileOf returns the profile that a dialect has set, else the fallback's for the system that its ID names, with all timeouts.
func profileOf(d Dialect, set text.Profile, fallback []text.Profile) text.Profile {
	system, _, _ := strings.Cut(d.ID(), "-")
	if i := slices.IndexFunc(fallback, func(p text.Profile) bool { return p.System == system }); i >= 0 && reflect.ValueOf(set).IsZero() {
		set = fallback[i]
	}
	set.System = cmp.Or(set.System, system)
	for _, p := range fallback {
		set.Timeouts = set.Timeouts.Or(p.Timeouts)
	}
	return set
}
