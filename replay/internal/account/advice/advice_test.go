package advice

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/manual"
	"tabletop/internal/testkit/manualtest"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/report"
)

func named(names string) func(claim.Nodes) string { return func(claim.Nodes) string { return names } }

// crossed has the step for every problem, with every role, state of the groups and version.
var crossed = sync.OnceValue(func() map[situationKey]report.NextStep {
	all := map[situationKey]report.NextStep{}
	for problem := range claim.Problems {
		if NextStep(claim.Situation{Advice: claim.Advice(problem)}, named("m1")) == nil {
			continue
		}
		for _, role := range []claim.Role{claim.RoleUnknown, claim.RoleMaster, claim.RoleTabletServer} {
			for _, v := range slices.Concat(distinctVersions(), slices.Collect(maps.Keys(survivesFailedDefrag))) {
				for flags := range 8 {
					k := situationKey{problem, role, v, flags&1 != 0, flags&2 != 0, flags&4 != 0}
					all[k] = *NextStep(k.situation(), named("`m1`"))
				}
			}
		}
	}
	return all
})

type situationKey struct {
	problem                            claim.Kind
	role                               claim.Role
	version                            manual.Version
	noVoters, noTablets, forcedAlready bool
}

func (k situationKey) situation() claim.Situation {
	return claim.Situation{
		Advice: claim.Advice(k.problem), Role: k.role, Version: k.version,
		MayLackMajority: k.noVoters, TabletsLackMajority: k.noTablets, AfterForcedRepair: k.forcedAlready,
	}
}

// allSteps returns every step that NextStep can give.
func allSteps(t *testing.T) []report.NextStep {
	seen := map[report.NextStep]bool{}
	for _, step := range crossed() {
		seen[step] = true
	}
	require.NotEmpty(t, seen)
	return slices.SortedFunc(maps.Keys(seen), func(a, b report.NextStep) int {
		return cmp.Or(cmp.Compare(a.Text, b.Text), cmp.Compare(a.Link, b.Link))
	})
}

// readOnly lists the commands that change nothing, with their required arguments. Package realetcd tries etcdctl's.
var readOnly = regexp.MustCompile("^`(" + strings.Join([]string{
	`(ETCDCTL_API=3 )?etcdctl (alarm list|member list|endpoint (status|health|hashkv)) --endpoints=ENDPOINTS?( -w json)?`,
	`(ETCDCTL_API=3 )?etcdctl get KEY --consistency=s --endpoints=ENDPOINT`,
	`kudu (cluster ksck|table list) MASTERS`,
	`nodetool (status|status KEYSPACE|tpstats)`,
	`vault status -address=URL`,
	`openssl x509 -noout -dates -issuer -in PATH`,
	`(df|df -T|ls -la|namei -l) (DIRECTORY|PATH)`,
	`ps -e -o pid,stat,comm|ss -ltnp|free|iostat -xy 5 3|dmesg -T`,
	`chronyc tracking|ntptime|ntpdate -q SERVER`,
}, "|") + ")`$")

var (
	command = regexp.MustCompile("`[^`]*`")
	// action matches a verb that changes a cluster, with the two words before it and the one after it.
	action = regexp.MustCompile(`(?i)((?:\S+ ){0,2})\b(start|restart|stop|delete|remove|replace|restore|rebuild|compact|` +
		`defragment|disarm|add|bring|force|unseal|make|move|raise|set|follow the|change|drop|correct)\b( [\w-]+)?`)
	negatedBefore = regexp.MustCompile(`(?i)\b(not|cannot|dangerous to) $`)
	negatedAfter  = regexp.MustCompile(`^ (no|nothing|none)$`)
	// procedureTitle matches a title only where its precondition follows.
	procedureTitle = regexp.MustCompile(`The manual's "[^"]+"( \([^)]+\))? is only for \w`)
	asNoun         = regexp.MustCompile(`(?i)\b(a|no) $|-$`)
)

// changesIn returns the commands and instructions of a text that would change a cluster.
func changesIn(text string) (all []string) {
	for _, c := range command.FindAllString(text, -1) {
		if !readOnly.MatchString(c) {
			all = append(all, c)
		}
	}
	prose := strings.NewReplacer("--force-new-cluster", "FLAG", "auto-unseal", "FEATURE").Replace(text)
	prose = procedureTitle.ReplaceAllString(prose, "PROCEDURE")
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
	texts := map[string]bool{} // Most versions differ only in their link.
	for _, step := range allSteps(t) {
		texts[step.Text] = true
	}
	for text := range texts {
		assert.Empty(t, changesIn(text), text)
	}
}

// This is the negative control of the test above. Releases gave each of these instructions.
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

// The negative control of this test is in package manualtest.
func TestEveryLinkIsOnTheListOfHarmlessSections(t *testing.T) {
	for _, step := range allSteps(t) {
		assert.True(t, manualtest.IsHarmless(step.Link), step.Link)
		assert.Empty(t, manualtest.Links(step.Text))
	}
}

func TestAdviceFitsTheLoggedVersion(t *testing.T) {
	for _, c := range []struct {
		problem            claim.Kind
		version, says, not string
	}{
		{claim.NoSpace, "3.3.15", "`ETCDCTL_API=3 etcdctl alarm list", "dbSizeInUse"},
		{claim.NoSpace, "3.4.0", "dbSizeInUse", "ETCDCTL_API"},
		{claim.NoSpace, "", "Before etcd 3.4, etcdctl needs ETCDCTL_API=3", "`ETCDCTL_API"},
		{claim.Corrupt, "3.3.15", "Do not restore from a member whose data differs", "The manual's"},
		{claim.LacksMasters, "1.7.1", "open /masters", "ETCDCTL_API"},
		{claim.LacksMasters, "1.8.0", "ksck", "open /masters"},
		{claim.SomeTablets, "1.7.1", "ksck", "open /masters"},
	} {
		situation := claim.Situation{Advice: claim.Advice(c.problem), Version: manual.ParseVersion(c.version)}
		step := NextStep(situation, named("m1"))
		assert.Contains(t, step.Text, c.says, c.version)
		assert.NotContains(t, step.Text, c.not, c.version)
	}
}

func TestALostMajorityIsSaidToRecoverUnlessARepairWasForced(t *testing.T) {
	for _, problem := range []claim.Kind{claim.LacksVoters, claim.LacksMasters, claim.LacksMajority} {
		assert.Contains(t, NextStep(claim.Situation{Advice: claim.Advice(problem)}, named("m1")).Text, "can return with intact data")
	}
	forced := claim.Situation{Advice: claim.Advice(claim.LacksMajority), AfterForcedRepair: true}
	assert.NotContains(t, NextStep(forced, named("m1")).Text, "can return with intact data")
}

func TestOnlyTodaysWordingIsCurrent(t *testing.T) {
	for _, step := range testsize.Sample(allSteps(t), 100) {
		assert.True(t, IsCurrent(step), step.Text)
		step.Text = strings.Replace(step.Text+" Bring it back.", "'m1'", "m1. Start m1", 1)
		assert.False(t, IsCurrent(step), step.Text)
	}
	withProcedure := NextStep(claim.Situation{Advice: claim.Advice(claim.SlowDisk)}, named("m1. Replace the disk where m1"))
	assert.False(t, IsCurrent(*withProcedure))
}
