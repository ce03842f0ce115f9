package replay

import (
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/pause"
	"tabletop/replay/internal/infer/verify"
	"tabletop/replay/source"
)

func init() { runAnalyzers = analyze.Run }

func withAnalyzers(analyzers []*analyze.Analyzer) rules {
	by := allRules()
	by.analyzers = analyzers
	return by
}

// ReadByRules is Read with some of the rules for pauses and causes.
func ReadByRules(files []source.File, o Options, pauses []pause.Rule, causes []cause.Rule) (*Import, error) {
	return read(files, o, rules{pauses: pauses, causes: causes, analyzers: analyze.All()}, analyze.Run)
}

// ReadWith is Read with some of the analyzers.
func ReadWith(files []source.File, o Options, analyzers []*analyze.Analyzer) (*Import, error) {
	return read(files, o, withAnalyzers(analyzers), analyze.Run)
}

// ReadAsForUsers is ReadWith as it is outside of tests.
func ReadAsForUsers(files []source.File, o Options, analyzers []*analyze.Analyzer) (*Import, error) {
	return read(files, o, withAnalyzers(analyzers), analyze.RunRecovering)
}

// ReadPlanted is Read with a look at the checker and the faults, which it may change, before the findings are made.
func ReadPlanted(files []source.File, o Options, plant func(*verify.Checker, []cause.Fault)) (*Import, error) {
	return read(files, o, allRules(), func(in analyze.Input, analyzers []*analyze.Analyzer) analyze.Result {
		plant(in.Checker, in.Causes.Faults)
		return analyze.Run(in, analyzers)
	})
}
