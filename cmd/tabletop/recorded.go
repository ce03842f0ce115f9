package main

import (
	"tabletop/cmd/tabletop/internal/material"
	"tabletop/cmd/tabletop/internal/runprint"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/report"
	"tabletop/scenes"
)

// recordedReport is what `run --json` prints for a recorded scene: what replay prints, and how the scene was met.
type recordedReport struct {
	Scene        string                  `json:"scene"`
	Variant      string                  `json:"variant"`
	Seed         uint64                  `json:"seed"`
	Settings     map[string]string       `json:"settings"`
	Verdict      string                  `json:"verdict"`
	Outcome      check.Outcome           `json:"outcome"`
	Expectations []scenes.ExpectReport   `json:"expectations"`
	Stops        []scenes.StopReport     `json:"stops"`
	Questions    []scenes.QuestionReport `json:"questions"`
	SimUS        trace.Time              `json:"sim_us"`
	report.Report
}

func reportRecorded(sc *scenes.Scene, f runFlags, s streams) error {
	o := f.options
	if o.Seed != 0 || len(o.Settings) > 0 {
		return usagef("run: %s is recorded: it has no seed and no settings", sc.ID)
	}
	if _, err := sc.Variant(o.Variant); err != nil {
		return asUsage(err)
	}
	lesson, err := material.Play(sc, o)
	if err != nil {
		return asUsage(err)
	}
	run, imported := lesson.Run, lesson.Import
	if err := f.trace.write(imported.Trace); err != nil {
		return err
	}
	if f.asJSON {
		r := run.Report()
		err = printJSON(s.out, recordedReport{Scene: r.Scene, Variant: r.Variant, Seed: r.Seed, Settings: r.Settings, Verdict: r.Verdict,
			Outcome: r.Outcome, Expectations: r.Expectations, Stops: r.Stops, Questions: r.Questions,
			SimUS: r.SimUS, Report: imported.Report})
	} else {
		runprint.Run(s.out, run)
	}
	if err == nil && !run.AsDocumented {
		return deviation{}
	}
	return err
}
