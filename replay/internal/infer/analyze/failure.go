package analyze

// Failure is an analyzer that panicked. Its findings may be missing; those of the others stand.
type Failure struct {
	Analyzer *Analyzer
	Cause    any // what it panicked with
}

// try runs an analyzer. A user in an outage needs the rest of the report more than a stack trace.
func (j *pass) try(a *Analyzer) (failure *Failure) {
	defer func() {
		if cause := recover(); cause != nil {
			failure = &Failure{Analyzer: a, Cause: cause}
		}
	}()
	a.run(j)
	return nil
}
