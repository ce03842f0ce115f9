//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAFileOfCallsOpensAsALessonOnItsBrokenRule(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../../../../replay/calls/testdata/log-matching.ndjson")
	require.NoError(t, err)
	p := learner(t, "#scene=keeping-copies", 1280, 720)
	require.Empty(t, p.do(fmt.Sprintf(`{type: "open", files: [{name: "calls.ndjson", text: %q}]}`,
		strings.Replace(string(text), "x=1", "<b>x</b>", 1))))
	p.sees("#caption", "with the command <b>x</b>.")
	p.sees("#note", "inferred from the calls")
	p.click("#step")
	p.sees("#caption", "with another command")
	p.sees("#note", "Log Matching: two logs")
	p.until(`document.querySelector("#step").disabled && location.hash.includes("at=2")`)
	p.click("#taught")
	p.until(`tabletop.state().scene === "raft-replication"`)
	p.run(execute(`history.back()`))
	p.sees("#caption", "with another command")
	p.quiet()
}
