package advice

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/report"
)

func named(names string) func(claim.Nodes) string { return func(claim.Nodes) string { return names } }

// allSteps returns every step that NextStep can give.
func allSteps(t *testing.T) (all []report.NextStep) {
	for _, steps := range stepsBySystem {
		for kind := range steps {
			for _, forced := range []bool{false, true} {
				step := NextStep(claim.Situation{Advice: claim.Advice(kind), AfterForcedRepair: forced}, named("`m1`"))
				require.NotNil(t, step)
				all = append(all, *step)
			}
		}
	}
	require.NotEmpty(t, all)
	return all
}

// readOnly lists the commands that change nothing, with their required arguments. Package realetcd tries etcdctl's.
var readOnly = regexp.MustCompile("^`(" + strings.Join([]string{
	`etcdctl (alarm list|member list|endpoint (status|health|hashkv)) --endpoints=ENDPOINTS?( -w json)?`,
	`etcdctl get KEY --consistency=s --endpoints=ENDPOINT`,
	`kudu (cluster ksck|table list) MASTERS`,
	`nodetool (status|status KEYSPACE|tpstats)`,
	`vault status -address=URL`,
	`(df|df -T|ls -la|namei -l) (DIRECTORY|PATH)`,
	`ps -e -o pid,stat,comm|ss -ltnp|free|iostat -x|dmesg -T`,
	`chronyc tracking|ntptime|ntpdate -q SERVER`,
}, "|") + ")`$")

var (
	command = regexp.MustCompile("`[^`]*`")
	// action matches a verb that changes a cluster, with the two words before it and the one after it.
	action = regexp.MustCompile(`(?i)((?:\S+ ){0,2})\b(start|restart|stop|delete|remove|replace|restore|rebuild|compact|` +
		`defragment|disarm|add|bring|force|unseal|make|move|raise|set|follow the|change|drop|correct)\b( [\w-]+)?`)
	negatedBefore = regexp.MustCompile(`(?i)\b(not|cannot|dangerous to) $`)
	negatedAfter  = regexp.MustCompile(`^ (no|nothing|none)$`)
	asNoun        = regexp.MustCompile(`(?i)\b(a|no) $|-$`)
)

// changesIn returns the commands and instructions of a text that would change a cluster.
func changesIn(text string) (all []string) {
	for _, c := range command.FindAllString(text, -1) {
		if !readOnly.MatchString(c) {
			all = append(all, c)
		}
	}
	prose := strings.NewReplacer("--force-new-cluster", "FLAG", "auto-unseal", "FEATURE").Replace(text)
	for _, m := range action.FindAllStringSubmatch(prose, -1) {
		before, after := m[1], m[3]
		isWarning := negatedBefore.MatchString(before) || negatedAfter.MatchString(after)
		if !isWarning && !asNoun.MatchString(before) {
			all = append(all, m[0])
		}
	}
	return all
}

func TestNoStepChangesAnything(t *testing.T) {
	for _, step := range allSteps(t) {
		assert.Empty(t, changesIn(step.Text), step.Text)
	}
}

// This is the unsafe twin of the test above. Releases gave each of these instructions.
func TestEarlierProceduresCountAsChanges(t *testing.T) {
	for _, text := range []string{
		"Bring it back, or add a tablet server.",
		"Then compact, defragment one member at a time, and disarm the alarm.",
		"If a majority still runs and agrees, replace only the member that differs from it.",
		"Writes fail until you run `etcdctl alarm disarm --endpoints=ENDPOINTS`.",
		"If a member still answers, also run `etcdctl snapshot save FILE --endpoints=ENDPOINT`.",
		"The last resort is to restore the newest snapshot into new directories for all members.",
		"If tables are missing, stop the masters and keep a copy of every master's directories.",
		"Delete nothing. Start m1 with the list that it last ran with.",
		"If not, follow the procedure for a dead master.",
	} {
		assert.NotEmpty(t, changesIn(text), text)
	}
}

func TestEachStepBeginsWithACommandAndHasALink(t *testing.T) {
	for _, step := range allSteps(t) {
		assert.Regexp(t, "^Run `", step.Text)
		assert.Regexp(t, "^https://", step.Link)
		assert.NotContains(t, step.Text, "{")
	}
}

func TestOnlyTodaysWordingIsCurrent(t *testing.T) {
	for _, step := range allSteps(t) {
		assert.True(t, IsCurrent(step), step.Text)
		step.Text = strings.Replace(step.Text+" Bring it back.", "'m1'", "m1. Start m1", 1)
		assert.False(t, IsCurrent(step), step.Text)
	}
	withProcedure := NextStep(claim.Situation{Advice: claim.Advice(claim.SlowDisk)}, named("m1. Replace the disk where m1"))
	assert.False(t, IsCurrent(*withProcedure))
}
