package main

import (
	"fmt"
	"io"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/incident"
)

// writeScene writes an incident as a scene file. Who is who goes to the terminal only, so that the file can be shared.
func writeScene(w io.Writer, x *exported) error {
	in, err := x.incident()
	if err != nil {
		return fmt.Errorf("export: %w", err)
	}
	var progress func(done, all int)
	if isTerminal(x.progress) {
		progress = func(done, all int) {
			if fmt.Fprintf(x.progress, "\rseed %d of %d", done, all); done == all {
				fmt.Fprint(x.progress, "\r\033[K")
			}
		}
	}
	r, err := in.Rehearse(incident.Seeds, progress)
	if err != nil {
		return fmt.Errorf("export: %w", err)
	}
	if _, err := io.WriteString(w, r.Text); err != nil {
		return err
	}
	say(x.progress, "%s\nFit: %s\nCures: %s\n", in.WhoIsWho(), r.Fit.String(), r.Fit.Advice())
	if r.Fit.Shown > 0 {
		say(x.progress, "    tabletop hunt FILE --sweep variant=%s\n", strings.Join(r.Variants, ","))
	}
	return nil
}

func (x *exported) incident() (*incident.Incident, error) {
	if x.logs == nil {
		return incident.Find(x.trace, check.Findings(x.trace), incident.Options{})
	}
	if x.since != nil && x.until != nil && *x.since > *x.until {
		return nil, usagef("--since is later than --until")
	}
	since := func(wall *int64) *trace.Time {
		if wall == nil {
			return nil
		}
		return new(trace.Time(*wall - x.logs.Origin))
	}
	return incident.OfLogs(x.logs, x.cluster, incident.Options{Since: since(x.since), Until: since(x.until)})
}
