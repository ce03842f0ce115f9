package main

import (
	"os"
	"strings"
	"testing"

	"tabletop/internal/testkit/capturetest"

	"github.com/stretchr/testify/assert"
)

func TestAPipeGetsTheBriefAndFullAddsEverything(t *testing.T) {
	const logs = "../../scenes/recorded/kudu-3266-recorded"
	_, all, _ := call("replay", logs, "--full")
	_, short, _ := call("replay", logs)
	_, asked, _ := call("replay", logs, "--brief")
	assert.Equal(t, asked, short)
	opening, _, _ := strings.Cut(short, "What the nodes logged") // The brief may drop quotations to fit a screen.
	assert.True(t, strings.HasPrefix(all, opening))
	assert.NotContains(t, short, "Findings")
	assert.NotContains(t, all, "\x1b")
	assert.Equal(t, 1, strings.Count(all, "not-found-after-create: "))
	assert.Contains(t, all, "the first of 12 like it")

	_, other, _ := call("replay", logs, "--brief", "--incident", "1")
	assert.Contains(t, other, "Cause         The leader m3")
	for _, wrong := range [][]string{{"--incident", "4"}, {"--incident", "0"}, {"--brief", "--full"}} {
		status, _, _ := call("replay", logs, wrong[0], wrong[1])
		assert.Equal(t, exitUsage, status, wrong)
	}
}

func TestATicketNeedsNoIncident(t *testing.T) {
	harmless := capturetest.CaseLogs(t, "healthy/a-few-slightly-slow-requests")
	status, ticket, _ := call("export", harmless, "--to", "ticket", "--out", "-")
	assert.Zero(t, status)
	assert.Contains(t, ticket, "No incident")
}

func TestAPathIsQuotedForTheShell(t *testing.T) {
	for _, c := range []struct{ goos, path, want string }{
		{"linux", "logs/m1", "logs/m1"},
		{"linux", `Zoë's logs\m1`, `'Zoë'\''s logs\m1'`},
		{"windows", `C:\logs\m1`, `C:\logs\m1`},
		{"windows", `Zoë's logs\m1`, `"Zoë's logs\m1"`},
		{"windows", `my logs\`, `"my logs\\"`},
		{"windows", `a,b`, `"a,b"`},
	} {
		assert.Equal(t, c.want, quoteArgument(c.path, c.goos), c.goos)
	}
}

func TestTheManualShowsTheBrief(t *testing.T) {
	page, err := os.ReadFile("../../docs/incidents.md")
	assert.NoError(t, err)
	_, short, _ := call("replay", "../../scenes/recorded/kudu-3266-recorded", "--brief")
	blocks := strings.Split(strings.ReplaceAll(string(page), "\r", ""), "```\n")
	if assert.Len(t, blocks, 3) {
		assert.Contains(t, blocks[1], "What the nodes logged")
		assert.Equal(t, blocks[1], short[:min(len(blocks[1]), len(short))])
	}
}
