package replay

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"
	"sync"

	"tabletop/engine/trace"
	"tabletop/replay/history"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// log is one file, or one member of an archive, as a dialect has read it.
type log struct {
	path       string
	entry      *source.Entry
	dialect    fileDialect // nil for what no dialect knows
	sink       *text.Sink
	statements []text.Statement
	ids        []string // of the nodes whose lines it holds
	err        error
	history    *history.History // of clients, for a file that is one
	repeated   int              // how many of its lines only repeat others
	members    []history.Member // names of nodes, for a file that gives them
	trace      bool             // it is one that was written earlier
	places     []int32          // of a trace: the lines that are not empty
	// year is that of stamps without one, zone how far ahead of UTC stamps without one are.
	year                 int
	zone                 int64
	yearKnown, zoneKnown bool
	// rolls says that stamps without a year run over New Year; begins is the first of them, in year 0.
	rolls  bool
	begins int64
	// sole is the node that alone names itself in it, empty if none does or several do.
	sole string
	// setbacks are where its node's clock was set back, in order; behind is by how much it had been when the log began.
	setbacks []setback
	behind   int64
	attempt  bool // its process was started beside the running one of its node, and ended at once
}

// sampleSize is how much of a file is looked at to tell its dialect.
const sampleSize = 64 << 10

// sample returns the beginning of an entry up to the end of a line.
func sample(e *source.Entry) ([]byte, error) {
	b := make([]byte, sampleSize)
	n, err := e.ReadAt(b, 0)
	b = b[:n]
	if n == sampleSize {
		if i := bytes.LastIndexByte(b, '\n'); i >= 0 {
			b = b[:i+1]
		}
	}
	if n > 0 {
		err = nil
	}
	return b, err
}

// choose returns the dialect that knows most lines of a sample and how many, nil when none knows any.
func choose(dialects []fileDialect, sample []byte) (best fileDialect, most int) {
	for _, d := range dialects {
		if s := d.Score(sample); s > most {
			best, most = d, s
		}
	}
	return best, most
}

// unknown is the dialect of what cannot be read.
const unknown = "unknown"

// kind is the dialect of a log as reports name it.
func (l *log) kind() string {
	switch {
	case l.dialect != nil:
		return l.dialect.ID()
	case l.history != nil, l.members != nil:
		return "history"
	case l.trace:
		return "trace"
	}
	return unknown
}

// desk is what reading a log takes and leaves for the next one: to have new memory for each costs a tenth of the time.
type desk struct {
	window source.Window
	cache  any // of the dialect
}

// scan reads the logs with their dialects, as many side by side as there are workers.
func (r *reader) scan() {
	turns, progress := r.turns(), r.progress()
	read := func() {
		var d desk
		for turn := range turns {
			for _, l := range turn {
				l.scan(r.readOptions, &d, progress)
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
func (r *reader) turns() <-chan []*log {
	var all [][]*log
	for _, l := range r.logs {
		if l.dialect == nil {
			continue
		}
		if last := len(all) - 1; last >= 0 && l.entry.Shares(all[last][0].entry) {
			all[last] = append(all[last], l)
		} else {
			all = append(all, []*log{l})
		}
	}
	slices.SortStableFunc(all, func(a, b []*log) int { // the biggest first, so that none is left for one worker at the end
		return cmp.Compare(uint64(b[0].entry.Size), uint64(a[0].entry.Size)) // -1, a stream whose end was not seen, is big
	})
	turns := make(chan []*log, len(all))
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
		all += max(l.entry.Size, 0)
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
func (l *log) scan(o readOptions, d *desk, progress func(int64)) {
	l.sink.Brief, l.sink.Cache = true, d.cache
	err := l.entry.Scan(o.RegionSize, &d.window, func(p source.Piece) {
		l.sink.Begin(p.Offset)
		l.dialect.Parse(p.Region, l.sink)
		l.expect(p)
		progress(int64(p.Own))
	})
	d.cache, l.sink.Cache = l.sink.Cache, nil
	if err != nil {
		l.err, d.cache = err, nil // the dialect may have been broken off
	}
	l.sink.Profile = profileOf(l.dialect, l.sink.Profile, o.Fallback)
	l.sink.Exact = l.sink.Exact && !l.sink.Coarse
	l.statements, l.sink.Statements = slices.Clone(l.sink.Statements), nil // they grew into room for a quarter more
	l.rename()
}

// rename gives nodes that have a name within the log alone the one by which all others call them.
func (l *log) rename() {
	called := map[string]string{}
	for i := range l.statements {
		if st := &l.statements[i]; st.Kind == text.Alias {
			called[st.Node] = st.Peer
		}
	}
	for i := range l.statements {
		st := &l.statements[i]
		if id, ok := called[st.Node]; ok {
			st.Node = id
		}
		if id, ok := called[st.Peer]; ok && st.Kind == text.Discards { // the line of a test, which calls nodes by their numbers
			st.Peer = id
		}
	}
}

// expect makes room for the lines of the whole log, by how many there were so far, when that for another region is running out: to
// make room by and by would leave as much garbage again.
func (l *log) expect(p source.Piece) {
	keys := l.sink.Keys
	perByte := float64(len(keys)) / float64(p.Offset+int64(p.Own))
	left := l.entry.Size - p.Offset - int64(p.Own)
	if float64(cap(keys)-len(keys)) < perByte*float64(min(left, int64(p.Own))) {
		most := max(1<<22, 4*len(keys)) // the rest may be a hole of a terabyte
		l.sink.Keys = append(make([]uint64, 0, int(min(1.125*perByte*float64(l.entry.Size), float64(most)))), keys...)
	}
}

// profile returns what is known of the system that wrote a log, nothing where no dialect knows it.
func (l *log) profile() *text.Profile { return &l.sink.Profile }

// profileOf returns the profile that a dialect has set, else the fallback's for the system that its ID names.
func profileOf(d fileDialect, set text.Profile, fallback []text.Profile) text.Profile {
	if set != (text.Profile{}) {
		return set
	}
	set.System, _, _ = strings.Cut(d.ID(), "-")
	if i := slices.IndexFunc(fallback, func(p text.Profile) bool { return p.System == set.System }); i >= 0 {
		return fallback[i]
	}
	return set
}

func (r *reader) open(files []source.File) {
	var entries []source.Entry
	entries, r.skipped = source.Open(files, r.Source)
	for i := range entries {
		l := &log{path: entries[i].Path, entry: &entries[i], sink: r.sink()}
		b, err := sample(l.entry)
		if l.err = err; errors.Is(err, io.EOF) && len(b) == 0 {
			l.err = errEmpty
		} else if err == nil {
			r.tell(l, b)
		}
		r.logs = append(r.logs, l)
	}
}

// tell finds out what a log is by what is in it.
func (r *reader) tell(l *log, sample []byte) {
	var known int
	l.dialect, known = choose(r.Dialects, sample)
	if trace.Begins(sample) {
		l.dialect, l.trace, l.err = nil, true, errNotAlone
	} else if history.Score(sample) > known {
		l.dialect = nil
		h, err := history.Read(l.path, io.NewSectionReader(l.entry, 0, max(l.entry.Size, 1<<40)))
		l.history, l.err = &h, err
	} else if members, ok := asMembers(l.entry, sample); ok && known == 0 {
		l.members = members
	}
}

var errEmpty = errors.New("it is empty")

// errNotAlone says why a trace is left out: its nodes are named, its clocks repaired, it has been judged already.
var errNotAlone = errors.New("is a trace: only one is read at a time, and none together with logs")

// sink returns an empty sink for a log of which some stamps may have no zone.
func (o readOptions) sink() *text.Sink {
	s := text.NewSink()
	s.Zone, s.ZoneKnown = o.Zone, o.ZoneKnown
	return s
}

// ref is a line of a log, log -1 for none.
type ref struct{ log, line int32 }

// fileDialect reads one form of log. Package replay documents it.
type fileDialect interface {
	ID() string
	Score(sample []byte) int
	Parse(r text.Region, s *text.Sink)
}

// readOptions are those of package replay that concern single files.
type readOptions struct {
	Year                int
	Zone                int64
	ZoneKnown           bool
	RegionSize, Workers int
	Dialects            []fileDialect
	Fallback            []text.Profile // for dialects that set none
	Source              source.Options
	Progress            func(done, all int64)
}

// reader is the reading of a set of files.
type reader struct {
	readOptions
	logs    []*log
	skipped []source.Skipped
}

// openLogs unpacks files and tells what each is, in an order that does not depend on how they were given. It reads histories and
// lists of members whole.
func openLogs(files []source.File, o readOptions) ([]*log, []source.Skipped) {
	r := reader{readOptions: o}
	r.open(files)
	return r.logs, r.skipped
}

// parseLogs has each dialect read its logs, gives all stamps their year and zone, and sorts the logs by their first lines.
func parseLogs(logs []*log, o readOptions) {
	r := reader{readOptions: o, logs: logs}
	r.scan()
	r.stamps()
}
