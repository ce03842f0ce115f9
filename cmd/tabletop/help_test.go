package main

import (
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// helpText returns the help that a command line prints, with its lines joined.
func helpText(t *testing.T, args ...string) string {
	t.Helper()
	status, stdout, stderr := call(args...)
	require.Equal(t, exitOK, status, "%v: %s", args, stderr)
	require.Empty(t, stderr, args)
	for line := range strings.Lines(stdout) {
		assert.LessOrEqual(t, len([]rune(line)), helpWidth+1, line)
	}
	return strings.Join(strings.Fields(stdout), " ")
}

func TestHelpDescribesEveryFlag(t *testing.T) {
	for _, c := range newRoot(streams{}).Commands() {
		if c.Name() == "help" {
			continue
		}
		help := helpText(t, c.Name(), "--help")
		assert.Contains(t, help, "Usage: tabletop "+c.Name())
		assert.NotRegexp(t, `\[=|default false`, help, "a switch stands alone")
		assert.Equal(t, help, helpText(t, c.Name(), "-h"))
		assert.Equal(t, help, helpText(t, "help", c.Name()))
		c.Flags().VisitAll(func(f *pflag.Flag) {
			argument, description := pflag.UnquoteUsage(f)
			assert.GreaterOrEqual(t, len(strings.Fields(description)), 3, "--%s needs a description", f.Name)
			if argument != "" {
				assert.Contains(t, f.Usage, "`"+argument+"`", "--%s must name its argument", f.Name)
			}
			assert.Equal(t, !f.Hidden, strings.Contains(help, description), f.Name)
		})
	}
}

func TestHelpShowsGroupsArgumentsAndDefaults(t *testing.T) {
	for _, test := range []struct{ args, says string }{
		{"help", "Read your own cluster: replay Report"},
		{"help", "Teach and share: export"},
		{"help bundle", "tabletop bundle --out DIR"},
		{"help bundle", "--force replace"},
		{"help hunt", "--seeds N run N seeds (default 1000)"},
		{"help view", `(default "127.0.0.1:8080")`},
		{"run kudu-3266 --seed 1 --help", "(default: the scene's seed) --set"},
		{"--open --help", "tabletop [command] --help"},
	} {
		assert.Contains(t, helpText(t, strings.Fields(test.args)...), test.says, test.args)
	}
	assert.NotContains(t, helpText(t, "help", "export"), "-1")
	assert.Equal(t, helpText(t, "version"), helpText(t, "--version"))
}

func TestHelpExplainsEveryExportFormat(t *testing.T) {
	help := helpText(t, "help", "export")
	for _, name := range formNames() {
		assert.Regexp(t, `\b`+name+`(, \w+)?: `, help)
	}
}

func TestInternalFlagsAreNotSuggested(t *testing.T) {
	_, _, stderr := call("hunt", "--nonsense")
	assert.Contains(t, stderr, "--seeds")
	assert.NotContains(t, stderr, "--part")
}

func TestHelpForAnUnknownCommandIsWrongUsage(t *testing.T) {
	status, stdout, stderr := call("help", "nope")
	assert.Equal(t, exitUsage, status)
	assert.Empty(t, stdout)
	assert.Contains(t, stderr, `unknown subcommand "nope"; valid: serve`)
}

func TestTheShellCompletesTheIDsOfScenes(t *testing.T) {
	status, script, _ := call("completion", "bash")
	assert.Zero(t, status)
	assert.Contains(t, script, "__complete")
	_, forms, _ := call("__complete", "export", "--to", "")
	assert.Contains(t, forms, "\nhandout\n")
	for _, command := range []string{"view", "scenes", "run", "hunt", "explore", "export"} {
		_, offered, _ := call("__complete", command, "soft-")
		assert.Regexp(t, `^soft-state\t\S`, offered, command)
		assert.NotContains(t, offered, "kudu-3266")
	}
}
