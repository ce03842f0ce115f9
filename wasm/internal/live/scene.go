package live

import (
	"fmt"
	"strings"

	"tabletop/engine"
	"tabletop/scenes"
)

// Scene writes a run, live or scripted, as a scene file that reproduces it. The page opens it as a sandbox at the same present.
func Scene(run *scenes.Run) string {
	var out strings.Builder
	line := func(words ...any) { fmt.Fprintln(&out, words...) }
	c, id := run.Config, strings.TrimSuffix(run.Scene.ID, "-saved")
	line("# tabletop run FILE gives the trace", run.Hash)
	line("-- scene --")
	line("id     ", id+"-saved")
	line("title  ", "Saved from", id)
	line("system ", c.System)
	line("seed   ", run.Seed)
	line("mode    sandbox")
	line("\n-- cluster --")
	system, _ := engine.FindSystem(c.System) // it has run
	for _, kind := range system.Kinds {
		if ids := c.Of(kind.Name); len(ids) > 0 {
			line(kind.Name, strings.Join(ids, " "))
		}
	}
	verdict := "linearizable"
	if run.Linearizable != nil && !*run.Linearizable {
		verdict = "not-linearizable"
	}
	line("\n-- variants --")
	line("default", run.Outcome, verdict, "As it was saved.")
	line("\n-- settings --")
	for _, k := range system.Settings {
		line(strings.TrimSpace(k.Key + " " + system.Value(c.Settings, k.Key)))
	}
	line("\n-- script --")
	for _, a := range run.Journal {
		line("until", a.Position)
		line(a.Command)
	}
	line("until", run.End)
	return out.String()
}
