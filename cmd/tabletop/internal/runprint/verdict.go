package runprint

import (
	"fmt"
	"io"

	"tabletop/cmd/tabletop/internal/escape"
)

// Caveats prints the assumptions behind a linearizability verdict, or the reasons why it is unknown.
func Caveats[C fmt.Stringer](w io.Writer, caveats []C) {
	for _, c := range caveats {
		escape.Fprintf(w, "  %s\n", c.String())
	}
}

// Verdict returns "yes", "no", or "unknown" for nil, as the result of the linearizability check.
func Verdict(ok *bool) string {
	switch {
	case ok == nil:
		return "unknown"
	case *ok:
		return "yes"
	}
	return "no"
}
