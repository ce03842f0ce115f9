package analyze

// Failure records that an analyzer panicked. Its findings may be incomplete, but the other analyzers are not affected.
type Failure struct {
	Analyzer *Analyzer
	Cause    any // Cause is the value that was passed to panic.
}

// try runs an analyzer and recovers if it panics. A user in an outage needs the rest of the report more than a stack
// trace.
func (j *pass) try(a *Analyzer) (failure *Failure) {
	defer func() {
		if cause := recover(); cause != nil {
			failure = &Failure{Analyzer: a, Cause: cause}
		}
	}()
	a.run(j)
	return nil
}
