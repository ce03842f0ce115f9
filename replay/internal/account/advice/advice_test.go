package advice

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/report"
)

// stepsWithin returns every step that NextStep gives for any subset of the given conditions.
func stepsWithin(t *testing.T, most claim.Conditions) map[report.NextStep]bool {
	all := map[report.NextStep]bool{}
	for kind := range claim.Kinds {
		if planFor(kind) == nil {
			continue
		}
		for shown := range claim.AllConditions + 1 {
			if !most.Has(shown) {
				continue
			}
			step := NextStep(claim.Situation{Advice: claim.Advice(kind), Shown: shown}, "`m1`")
			require.NotNil(t, step, "every situation has a step")
			all[*step] = true
		}
	}
	require.NotEmpty(t, all)
	return all
}

// harmless matches links to documentation sections that neither discard data nor change the membership. Read a section
// before you add it here.
var harmless = regexp.MustCompile(`(#(ksck|disk_full_recovery|directory_configuration|memory_limits|ntp|` +
	`req_hole_punching|disk_issues|_changing_the_master_hostnames|space-quota|defragmentation|snapshot-backup|` +
	`snapshotting-the-keyspace|majority-failure|network-partition|disks|member)|` +
	`/(troubleshooting|repair|reading_logs)\.html|/seal|raft\.github\.io/)$`)

func riskySteps(t *testing.T, most claim.Conditions) (all []report.NextStep) {
	for step := range stepsWithin(t, most) {
		if !harmless.MatchString(step.Link) || strings.Contains(step.Text, "procedure") {
			all = append(all, step)
		}
	}
	return all
}

func TestNoProcedureWithoutItsPreconditions(t *testing.T) {
	assert.Empty(t, riskySteps(t, 0), "logs that do not tell")
	assert.Empty(t, riskySteps(t, claim.SingleVoter|claim.RunsAgain|claim.MajorityLost), "a single node")
	assert.Empty(t, riskySteps(t, claim.MajorityLost|claim.MajorityAgrees), "a lost majority")
	withMajority := riskySteps(t, claim.MajorityRuns|claim.MajorityAgrees)
	assert.NotEmpty(t, withMajority)
	for _, step := range withMajority {
		assert.Contains(t, strings.ToLower(step.Text), "keep a copy")
	}
}

func TestAWithheldProcedureGivesWayToDeletingNothing(t *testing.T) {
	for kind := range claim.Kinds {
		if p := planFor(kind); p != nil && len(p.remedies) > 1 {
			step := NextStep(claim.Situation{Advice: claim.Advice(kind)}, "")
			assert.Contains(t, strings.ToLower(step.Text), "delete nothing")
		}
	}
}

// readOnlyCommands matches the commands that change nothing, including their required arguments.
const readOnlyCommands = `etcdctl (alarm list|member list|endpoint (status|health)) --endpoints=ENDPOINTS?( -w json)?|` +
	`etcdctl endpoint hashkv --endpoints=ENDPOINTS --rev=REVISION|etcdctl get KEY --consistency=s --endpoints=ENDPOINT|` +
	`kudu (cluster ksck|table list) MASTERS|nodetool status( KEYSPACE)?|vault status -address=URL|` +
	`(df|df -T|ls -la|namei -l) (DIRECTORY|PATH)|ps -e -o pid,stat,comm|ss -ltnp|chronyc tracking|ntptime|` +
	`ntpdate -q SERVER|free|iostat -x|dmesg -T|nodetool tpstats`

func TestEachStepLooksFirstAndHasWholeCommands(t *testing.T) {
	const writingCommands = `etcdctl snapshot save FILE --endpoints=ENDPOINT|nodetool repair --full|` +
		`etcdctl alarm disarm --endpoints=ENDPOINTS|kudu master unsafe_rebuild --fs_wal_dir=NEW_DIRECTORY TSERVER\.\.\.`
	for step := range stepsWithin(t, claim.AllConditions) {
		assert.Regexp(t, "^Run `("+readOnlyCommands+")`", step.Text)
		for _, command := range regexp.MustCompile("`[^`]*`").FindAllString(step.Text, -1) {
			assert.Regexp(t, "^`("+readOnlyCommands+"|"+writingCommands+")`$", command)
		}
		assert.NotContains(t, step.Text, nodesPlaceholder)
		assert.True(t, IsCurrent(step), step.Text)
	}
}

// change matches the words with which a step has the operator start a node, or alter a cluster's data or members.
var change = regexp.MustCompile(`(?i)\b(bring (\w+ )*back\b[^,]|bring it back|start (\{nodes\}|it|only)|restore|rebuild|` +
	`follow the|then compact|disarm|unseal it|replace only|set --)`)

func changesBeforeCopying(text string) bool {
	beforeCopy, _, _ := strings.Cut(strings.ToLower(text), "keep a copy")
	return change.MatchString(beforeCopy)
}

func TestACopyComesBeforeAnyChange(t *testing.T) {
	assert.True(t, changesBeforeCopying("Bring back {nodes}. If its data is lost, keep a copy of the others'."))
	for kind := range claim.Kinds {
		p := planFor(kind)
		if p == nil {
			continue
		}
		for _, r := range p.remedies {
			othersHaveTheData := slices.Contains(r.page.safeIf, claim.TabletsAvailable)
			assert.True(t, othersHaveTheData || !changesBeforeCopying(r.text), r.text)
		}
	}
}
