package advice_test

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

	"tabletop/internal/testkit/manualtest"
	"tabletop/replay/internal/account/advice"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/withdrawn"
	"tabletop/replay/manual"
	"tabletop/replay/report"
)

func named(names string) func(claim.Nodes) string { return func(claim.Nodes) string { return names } }

// crossed has the step for every problem, with every role, state of the groups and version.
var crossed = sync.OnceValue(func() map[situationKey]report.NextStep {
	all := map[situationKey]report.NextStep{}
	for problem := range claim.Problems {
		if advice.NextStep(claim.Situation{Advice: claim.Advice(problem)}, named("m1")) == nil {
			continue
		}
		for _, role := range []claim.Role{claim.RoleUnknown, claim.RoleMaster, claim.RoleTabletServer} {
			for _, v := range versions() {
				for flags := range 16 {
					k := situationKey{problem, role, v, flags&1 != 0, flags&2 != 0, flags&4 != 0, flags&8 != 0}
					all[k] = *advice.NextStep(k.situation(), named("`m1`"))
				}
			}
		}
	}
	return all
})

// versions returns enough versions to get every wording of every step: the editions of the manuals, those before and after
// all editions, and the patch releases around each fix.
func versions() []manual.Version {
	return slices.Concat([]manual.Version{{Minor: 1}, {Major: 999}}, slices.Collect(maps.Keys(hazardsOfDefrag)),
		manual.Etcd.Editions, manual.Kudu.Editions, manual.Cassandra.Editions)
}

type situationKey struct {
	problem                            claim.Kind
	role                               claim.Role
	version                            manual.Version
	noVoters, noTablets, forcedAlready bool
	alone                              bool
}

func (k situationKey) situation() claim.Situation {
	return claim.Situation{
		Advice: claim.Advice(k.problem), Role: k.role, Version: k.version,
		MayLackMajority: k.noVoters, TabletsLackMajority: k.noTablets, AfterForcedRepair: k.forcedAlready, Alone: k.alone,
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
	`nodetool (status|status KEYSPACE|tpstats|info)`,
	`vault status -address=URL`,
	`openssl x509 -noout -dates -issuer -in PATH`,
	`(df|df -T|ls -la|namei -l) (DIRECTORY|PATH)`,
	`ps -e -o pid,stat,comm|ss -ltnp|free|iostat -xy 5 3|dmesg -T`,
	`chronyc tracking|ntptime|ntpdate -q SERVER`,
}, "|") + ")`$")

var command = regexp.MustCompile("`[^`]*`")

// changesIn returns the commands and instructions of a text that would change a cluster.
func changesIn(text string) []string {
	return slices.Concat(slices.DeleteFunc(command.FindAllString(text, -1), readOnly.MatchString), withdrawn.Changes(text))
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
		step := advice.NextStep(situation, named("m1"))
		assert.Contains(t, step.Text, c.says, c.version)
		assert.NotContains(t, step.Text, c.not, c.version)
	}
}

func TestALostMajorityIsSaidToRecoverUnlessARepairWasForced(t *testing.T) {
	for _, problem := range []claim.Kind{claim.LacksVoters, claim.LacksMasters, claim.LacksMajority} {
		assert.Contains(t, advice.NextStep(claim.Situation{Advice: claim.Advice(problem)}, named("m1")).Text, "can return with intact data")
	}
	forced := claim.Situation{Advice: claim.Advice(claim.LacksMajority), AfterForcedRepair: true}
	assert.NotContains(t, advice.NextStep(forced, named("m1")).Text, "can return with intact data")
}
