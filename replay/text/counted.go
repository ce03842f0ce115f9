package text

// On a bad day most lines of a log say that another request was slow. A statement for each, with its fact and its event, would take
// most of an import's time and memory, and tell no more than their number and their durations do.

// CountedRequest is a slow request that made no statement of its own.
type CountedRequest struct {
	Like   int32 // the place in Statements of the one before it, which has the same writer and template
	Line   int32
	After  int64 // how much later than that one it was written, in microseconds
	Length int64
}

// KeptRequests is how many slow requests of a log make statements before any is only counted.
const KeptRequests = 1000

// keptEvery is after how many microseconds a slow request makes a statement again, so that a trace shows when they went on.
const keptEvery = 30_000_000

// slowRequests remembers the last slow request of each warning that made a statement.
type slowRequests struct {
	kept int
	last map[int]keptRequest // by the place in Sink.Warnings
}

type keptRequest struct{ place, era int }

// CountSlow counts the line at hand, which has been passed to Warn, as a slow request and reports whether that is enough. If not, the
// dialect must state it next. Each change of what a node believes lets one more request make a statement.
func (s *Sink) CountSlow(at int64, line int, length int64) bool {
	r, w := &s.slow, &s.warnings
	if line += s.before; !s.Brief || s.memory == nil || w.line != line+1 {
		return false
	}
	if k, ok := r.last[w.at]; ok && r.kept >= KeptRequests && k.era == s.memory.era && k.place < len(s.Statements) {
		if like := &s.Statements[k.place]; like.Kind == Slow && like.Blur == 0 && like.At <= at && at-like.At < keptEvery {
			s.Counted = append(doubled(s.Counted), CountedRequest{int32(k.place), int32(line), at - like.At, length})
			return true
		}
	}
	if r.last == nil {
		r.last = map[int]keptRequest{}
	}
	r.kept, r.last[w.at] = r.kept+1, keptRequest{len(s.Statements), s.memory.era}
	return false
}

// doubled makes room for one more in a list. Append alone would grow a long one by a quarter, and copy each item five times.
func doubled[T any](list []T) []T {
	if len(list) < cap(list) {
		return list
	}
	return append(make([]T, 0, 2*len(list)+1), list...)
}
