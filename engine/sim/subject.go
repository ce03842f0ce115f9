package sim

// subjects splits one random stream into independent streams, one for each user of random numbers, such as a kind of
// message. The number that identifies such a user is called a subject.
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

// Assign picks one of n slots for an item, such as a thread for a connection. Normally it goes round-robin by the
// item's serial number, so one extra item shifts all later ones. After SeparateDraws, the slot depends only on the seed
// and on subject, a number that identifies the item.
func (s *Stream) Assign(serial, subject uint64, n int) int {
	if s.separate != nil {
		serial = s.separate.stateOf(subject)
	}
	return int(serial % uint64(n))
}
