package sim

// subjects holds the streams into which the stream of one purpose is split.
type subjects struct {
	origin  uint64
	streams map[uint64]*Stream // only looked up, so the order of the map decides nothing
}

// SeparateDraws gives each subject of a purpose its own random numbers, such as each kind of message on a link. Moving one
// event then changes no draw of an unrelated one. It must be called before the first stream is made.
func (k *Kernel) SeparateDraws() { k.separatesDraws = true }

// For returns the stream of one subject, which the caller numbers. Unless draws are separate, all subjects share s.
func (s *Stream) For(subject uint64) *Stream {
	if s.separate == nil {
		return s
	}
	return s.separate.streamOf(subject)
}

func (all *subjects) streamOf(subject uint64) *Stream {
	stream := all.streams[subject]
	if stream != nil {
		return stream
	}
	if all.streams == nil {
		all.streams = map[uint64]*Stream{}
	}
	state := all.stateOf(subject)
	stream = &Stream{state: state, separate: &subjects{origin: state}}
	all.streams[subject] = stream
	return stream
}

func (all *subjects) stateOf(subject uint64) uint64 { return mix(all.origin ^ mix(subject+1)) }

// Assign puts a thing into one of n places. Things take turns by their serial number, which depends on all that came before
// them. So where draws are separate, the place follows from the seed and the subject alone.
func (s *Stream) Assign(serial, subject uint64, n int) int {
	if s.separate != nil {
		serial = s.separate.stateOf(subject)
	}
	return int(serial % uint64(n))
}
