package runs

// HasChronicle reports whether the Learn layout draws the run from the chronicle of its logs.
func (r *Content) HasChronicle() bool { return len(r.Trace.Header.Chronicles) > 0 }

// HasStory reports whether Step leads through the story of an incident.
func (r *Content) HasStory() bool { return r.HasChronicle() && r.Trace.Header.Lesson != nil }
