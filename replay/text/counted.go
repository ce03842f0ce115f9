package text

// In an overloaded cluster, most log lines report yet another slow request. Making a statement, a fact and a trace
// event for each would take most of an import's time and memory. So beyond a limit, we keep only their times and
// durations.

// CountedRequest is a compact record of a slow request, which is stored instead of a full Statement.
type CountedRequest struct {
	// Like is the index in Sink.Statements of an earlier slow request with the same writer and the same kind of
	// message.
	Like int32
	Line int32
	// After is the time from the statement Like to this request's line, in microseconds.
	After  int64
	Length int64
}

// KeptRequests is the number of slow requests in a log that always become statements. Later ones may be stored as a
// CountedRequest.
const KeptRequests = 1000

// keptEvery is the interval, in microseconds, at which a slow request becomes a full statement even beyond
// KeptRequests. That way the trace shows how long the slowness lasted.
const keptEvery = 30_000_000

// slowRequests remembers, for each kind of warning, the last slow request that became a full statement.
type slowRequests struct {
	kept int
	last map[int]keptRequest // The keys are indexes into Sink.Warnings.
}

type keptRequest struct{ index, era int }

// CountSlow tries to record the current line as a CountedRequest, which is cheaper than a statement. The line must
// already have been passed to Warn. If CountSlow returns false, the dialect must add a Slow statement next. The first
// slow request after a change of the node's state always needs a statement.
func (s *Sink) CountSlow(at int64, line int, length int64) bool {
	r, w := &s.slow, &s.warnings
	line += s.before
	if !s.Brief || s.memory == nil || w.line != line+1 {
		return false
	}
	if k, ok := r.last[w.at]; ok && r.kept >= KeptRequests && k.era == s.memory.era && k.index < len(s.Statements) {
		if like := &s.Statements[k.index]; like.Kind == Slow && like.Blur == 0 && like.At <= at && at-like.At < keptEvery {
			s.Counted = append(doubled(s.Counted), CountedRequest{int32(k.index), int32(line), at - like.At, length})
			return true
		}
	}
	if r.last == nil {
		r.last = map[int]keptRequest{}
	}
	r.kept, r.last[w.at] = r.kept+1, keptRequest{len(s.Statements), s.memory.era}
	return false
}

// doubled doubles the capacity of a slice if it is full. On its own, append grows a long slice by only a quarter, and
// so copies each element about five times.
func doubled[T any](list []T) []T {
	if len(list) < cap(list) {
		return list
	}
	return append(make([]T, 0, 2*len(list)+1), list...)
}
