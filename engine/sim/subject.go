package sim

// subjects splits one random stream into independent streams, one for each subject. A subject is a number for something
// that draws, such as a kind of message.
type subjects struct {
	origin  uint64
	streams map[uint64]*Stream // This map is never iterated, so its order cannot affect a run.
}

// SeparateDraws gives each subject of a stream its own random numbers, for example each kind of message on a link.
// Moving one event then does not change the draws of unrelated events. It must be called before the first stream is
// made.
func (k *Kernel) SeparateDraws() { k.separatesDraws = true }

// For returns the stream of one subject, whose number the caller chooses. Without SeparateDraws it returns s itself for
// every subject.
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

// Assign picks one of n slots for an item, such as a thread for a connection. Normally items are assigned round-robin
// by their serial number, which depends on all earlier items. With separate draws that dependence is unwanted, so the
// slot follows from the seed and the subject alone.
func (s *Stream) Assign(serial, subject uint64, n int) int {
	if s.separate != nil {
		serial = s.separate.stateOf(subject)
	}
	return int(serial % uint64(n))
}
