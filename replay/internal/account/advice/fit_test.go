package advice_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/manual"
)

// needs says what a procedure requires. It is written from the manuals, and repeats the steps' own table on purpose: a
// new procedure must fail the test until somebody has read it.
type needs struct {
	voters       bool // A majority of etcd's members or Kudu's masters must run.
	tabletServer bool // It empties a server, which must be a tablet server whose tablets have a majority elsewhere.
	defragments  bool
	repairs      bool
}

var needsByTitle = map[string]needs{
	"Add a new member":             {voters: true},
	"Replace a failed machine":     {voters: true},
	"Restoring a corrupted member": {voters: true},
	"Defragmentation":              {voters: true, defragments: true},
	"Space quota":                  {voters: true, defragments: true},
	"Disaster recovery":            {},
	"Should I add a member before removing an unhealthy member?": {voters: true},

	"Rebuilding a Kudu Filesystem Layout":                                                       {voters: true, tabletServer: true},
	"Recovering from Disk Failure":                                                              {voters: true, tabletServer: true},
	"Recovering from a dead Kudu Master in a Multi-Master Deployment":                           {voters: true},
	"Bringing a tablet that has lost a majority of replicas back online":                        {voters: true},
	"Best Practices When Adding New Tablet Servers":                                             {voters: true},
	"Minimizing cluster disruption during temporary planned downtime of a single tablet server": {voters: true},

	"Migrating to Multiple Kudu Masters": {},
	"Changing the master hostnames":      {},
	"Recovering from Full Disks":         {},
	"Memory Limits":                      {},
	"NTP Clock Synchronization":          {},
	"Errors During Hole Punching Test":   {},

	"Repair":                {repairs: true},
	"Replacing a dead node": {},
	"Unsealing":             {},
}

// These words tell the bugs of defragmenting apart.
const (
	corruption    = "corrupt the database"
	wrongRevision = "wrong revision"
	crash         = "crashes if its defragmentation fails"
	snapshot      = "snapshot that arrives"
	powerCut      = "power cut"
)

// hazardsOfDefrag has the versions of etcd on both sides of each fix. It is written from the changelogs.
var hazardsOfDefrag = map[manual.Version][]string{
	{}:                              {crash, snapshot, powerCut},
	{Major: 3, Minor: 3, Patch: 18}: {corruption, crash, snapshot, powerCut},
	{Major: 3, Minor: 3, Patch: 19}: {crash, snapshot, powerCut},
	{Major: 3, Minor: 4, Patch: 3}:  {corruption, crash, snapshot, powerCut},
	{Major: 3, Minor: 4, Patch: 34}: {crash, snapshot, powerCut},
	{Major: 3, Minor: 4, Patch: 35}: {snapshot, powerCut},
	{Major: 3, Minor: 4, Patch: 38}: {powerCut},
	{Major: 3, Minor: 5, Patch: 5}:  {wrongRevision, crash, snapshot, powerCut},
	{Major: 3, Minor: 5, Patch: 16}: {crash, snapshot, powerCut},
	{Major: 3, Minor: 5, Patch: 17}: {snapshot, powerCut},
	{Major: 3, Minor: 5, Patch: 23}: {powerCut},
	{Major: 3, Minor: 5, Patch: 37}: nil,
	{Major: 3, Minor: 6, Patch: 4}:  {snapshot, powerCut},
	{Major: 3, Minor: 6, Patch: 5}:  {powerCut},
	{Major: 3, Minor: 6, Patch: 18}: nil,
	{Major: 3, Minor: 7, Patch: 4}:  {powerCut},
	{Major: 3, Minor: 7, Patch: 5}:  nil,
	{Major: 3, Minor: 8}:            nil,
}

var (
	titleInStep = regexp.MustCompile(`The manual's "([^"]+)"`)
	lostFilesOf = []claim.Kind{claim.NeedsMetadata, claim.DirectoryFailed, claim.CorruptSegment}
)

// misfits returns the reasons for which a step does not fit a situation.
func misfits(k situationKey, text string) (all []string) {
	flag := func(wrong bool, reason string) {
		if wrong {
			all = append(all, reason)
		}
	}
	says := func(words string) bool { return strings.Contains(text, words) }
	mayBeMaster := k.role != claim.RoleTabletServer
	if slices.Contains(lostFilesOf, k.problem) {
		flag(mayBeMaster && !says("Start no master with empty directories"), "no warning of an empty master")
		flag(mayBeMaster && says("anew by itself"), "a master is not copied anew")
		flag(k.role != claim.RoleMaster && says("dead Kudu Master"), "not known to be a master")
	}
	flag(k.problem == claim.LearnerNotReady && says("removing"), "a learner only needs time")
	flag(k.problem == claim.RemovalRefused && (says("Adding") || says("The manual's")), "suggests the refused removal")
	flag(k.problem == claim.ToldRemoved && says("The manual's"), "may still be a member")

	title := titleInStep.FindStringSubmatch(text)
	if title == nil {
		return all
	}
	n, known := needsByTitle[title[1]]
	flag(!known, "unread procedure")
	flag(n.voters && k.noVoters, "no majority of the voters")
	flag(n.tabletServer && mayBeMaster, "empties what may be a master")
	flag(n.tabletServer && k.noTablets, "no majority of a tablet")
	if n.defragments {
		flag(!says("every member's data directory"), "room on one member only")
		flag(!says("have caught up"), "a member may be catching up")
		hazards, listed := hazardsOfDefrag[k.version]
		for _, hazard := range []string{corruption, wrongRevision, crash, snapshot, powerCut} {
			flag(listed && slices.Contains(hazards, hazard) != says(hazard), "wrong about: "+hazard)
		}
	}
	if n.repairs {
		flag(!says("full repair"), "no full repair")
		flag((k.version.Major < 4) != says("flood"), "wrong about the streams")
	}
	return all
}

func TestEveryStepFitsEveryRoleMajorityAndVersion(t *testing.T) {
	titles := map[string]bool{}
	for k, step := range crossed() {
		if reasons := misfits(k, step.Text); len(reasons) > 0 {
			require.Empty(t, reasons, "%+v: %s", k, step.Text)
		}
		if title := titleInStep.FindStringSubmatch(step.Text); title != nil {
			titles[title[1]] = true
		}
	}
	assert.Len(t, titles, len(needsByTitle), "each procedure is named where it fits")
}

// This is the negative control of the test above. Each step is right for its own situation, and is judged in another.
func TestAStepForAnotherSituationIsCaught(t *testing.T) {
	ofTabletServer := situationKey{problem: claim.NeedsMetadata, role: claim.RoleTabletServer}
	ofMaster := situationKey{problem: claim.NeedsMetadata, role: claim.RoleMaster}
	defrag := situationKey{problem: claim.DefragFailed, version: manual.ParseVersion("3.5.17")}
	corrupt := situationKey{problem: claim.RingFileCorrupt, version: manual.ParseVersion("4.0")}
	for _, c := range []struct {
		own, other situationKey
		reason     string
	}{
		{ofTabletServer, ofMaster, "empties what may be a master"},
		{ofTabletServer, situationKey{problem: claim.NeedsMetadata}, "no warning of an empty master"},
		{ofTabletServer, situationKey{role: claim.RoleTabletServer, noTablets: true}, "no majority of a tablet"},
		{ofMaster, situationKey{role: claim.RoleMaster, noVoters: true}, "no majority of the voters"},
		{ofMaster, ofTabletServer, "not known to be a master"},
		{defrag, situationKey{version: manual.ParseVersion("3.5.16")}, "wrong about: " + crash},
		{corrupt, situationKey{version: manual.ParseVersion("3.11")}, "wrong about the streams"},
		{situationKey{problem: claim.ChangeRefused}, situationKey{problem: claim.LearnerNotReady}, "a learner only needs time"},
		{situationKey{problem: claim.ChangeRefused}, situationKey{problem: claim.RemovalRefused}, "suggests the refused removal"},
		{situationKey{problem: claim.Removed}, situationKey{problem: claim.ToldRemoved}, "may still be a member"},
	} {
		text := crossed()[c.own].Text
		assert.Empty(t, misfits(c.own, text), text)
		assert.Contains(t, misfits(c.other, text), c.reason, text)
	}
}
