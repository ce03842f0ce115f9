package replay_test

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/replay/report"
)

const (
	nextStepDir    = "testdata/next-step/"
	deadMasterLink = "#_recovering_from_a_dead_kudu_master"
)

// allAdvice returns the summary of a report, and every next step that it has anywhere.
func allAdvice(r report.Report) string {
	all := slices.Clone(r.Summary)
	add := func(step *report.NextStep) {
		if step != nil {
			all = append(all, step.Text, step.Link)
		}
	}
	for _, n := range r.Incidents {
		add(n.NextStep)
	}
	for _, end := range r.AtEnd {
		add(end.NextStep)
	}
	for _, line := range r.GraveLines {
		add(line.NextStep)
	}
	return strings.Join(all, "\n")
}

func TestTheNextStepFitsWhatTheLogsShow(t *testing.T) {
	t.Parallel()
	const noRebuild = "!unsafe_rebuild"
	const noReplacement = "!" + deadMasterLink
	for name, c := range map[string]struct {
		folder   string
		without  string // matches the files that are left out
		from, to string // an expression, and what replaces it in every log
		says     []string
	}{
		"the only master":   {folder: "only-master", says: []string{"delete nothing", "unsafe_rebuild", "loses the cryptographic keys", noReplacement}},
		"one of three":      {folder: "one-of-three", says: []string{deadMasterLink, "Bring back C if", "every master's directories", "!second catalog"}},
		"only its own log":  {folder: "one-of-three", without: "m[12]", says: []string{"do not show that a majority", noReplacement}},
		"a lost majority":   {folder: "two-of-three", says: []string{"without a majority, so delete nothing", noReplacement, noRebuild, "!#_removing"}},
		"a cut cluster ID":  {folder: "one-of-three", from: `(Loaded cluster ID: \w{9})\w+`, to: "$1", says: []string{"!second catalog"}},
		"two new masters":   {folder: "two-new-masters", says: []string{"the original one is on A", "Delete nothing", noRebuild, noReplacement}},
		"an unseen catalog": {folder: "one-of-three", without: "m3", says: []string{"the same catalog as", "!only copy", noRebuild, noReplacement}},
		"no cluster IDs":    {folder: "two-new-masters", from: `.*cluster ID.*\n`, says: []string{"delete nothing", noReplacement}},
		"an old catalog": {
			folder: "two-new-masters", from: "Generated new (cluster ID: dfb6)", to: "Loaded $1",
			says: []string{"the original one is on A", noReplacement},
		},

		"more masters":                    {folder: "one-to-three", says: []string{"one at a time", "#migrate_to_multi_master", "!host names"}},
		"fewer masters":                   {folder: "short-list", says: []string{"fewer masters", "#_removing_kudu_masters", "!#migrate"}},
		"fewer masters, and no other log": {folder: "short-list", without: "m[12]", says: []string{"delete nothing", "!#_removing", "!#migrate"}},
		"other masters": {
			folder: "one-to-three", from: `on-disk master list \(.*?\)`, to: "on-disk master list (a:7051, b:7051, c:7051)",
			says: []string{"#_changing_the_master_hostnames", "!#migrate"},
		},
		"more than two masters": {
			folder: "one-to-three", from: `on-disk master list \(`, to: "${0}a:7051, ",
			says: []string{"start no new master", "!#migrate"},
		},

		"a port is taken":  {folder: "port-taken", says: []string{"failed to start, as its port is taken", "ss -ltnp"}},
		"it is so twice":   {folder: "port-taken-twice", says: []string{"failed to start twice", "ss -ltnp"}},
		"without warnings": {folder: "port-taken", from: `W2026.*\n`, says: []string{"failed to start"}},
		"the process goes on": {
			folder: "port-taken", from: `98\)\n`, to: "${0}I20260305 10:00:02.000000  4100 kserver.cc:163] Thread pool size limit: 3276\n",
			says: []string{"!failed to start"},
		},
		"the warning goes on": {folder: "port-taken", from: "NODE NAME", to: "it says:", says: []string{"!failed to start"}},

		"a corrupt SSTable": {folder: "corrupt-sstable", says: []string{"nodetool repair --full", "delete nothing", "!#replacing"}},

		"a full disk": {folder: "../../" + recorded + "trials/kudu/disk-full", says: []string{"Then start t3 again"}},
		"a full disk, and the server runs on": {
			folder: "../../" + recorded + "trials/kudu/disk-full", without: `m\d|t[124]|ksck|FATAL|stderr`, from: `(?s)\nF\d{4}.*`, to: "\n",
			says: []string{"Make room", "!Then start"},
		},
		"a failed disk": {folder: "../../" + recorded + "trials/kudu/disk-failed", says: []string{"#disk_failure_recovery"}},
		"a failed disk, and unknown tables": {
			folder: "../../" + recorded + "trials/kudu/disk-failed", without: `m\d|ksck`,
			says: []string{"delete nothing", "!#disk_failure_recovery"},
		},
		"two emptied disks":               {folder: "two-emptied", says: []string{"right disks are mounted", "#tablet_majority_down_recovery"}},
		"corruption among unknown voters": {folder: "../advice/etcd-leader-corrupt", says: []string{"delete nothing", "!data_corruption"}},
		"corruption, and a majority agrees": {
			folder: "../advice/etcd-leader-corrupt", from: `(.*) became (?:leader|follower) at term 2(.*\n)`,
			to:   "$1 switched to configuration voters=(11646767826930344353 12876550765177647794 14106333703424951235)$2$0",
			says: []string{"data_corruption/#replace-member", "--rev=REVISION"},
		},
		"etcd with a majority":   {folder: "../views/9330-all", says: []string{"#replace-a-failed-machine"}},
		"etcd without one":       {folder: "../views/8123-all", says: []string{"delete nothing", "!runtime-configuration"}},
		"a removed member's log": {folder: "../views/8123-one-m3", says: []string{"delete nothing", "!runtime-configuration"}},
		"a member that is back":  {folder: "../views/9373-all", says: []string{"running, so delete nothing", "!runtime-configuration"}},
	} {
		t.Run(name, func(t *testing.T) {
			logs := logsOf(t, nextStepDir+c.folder)
			if c.without != "" {
				logs = slices.DeleteFunc(logs, func(f captured) bool { return regexp.MustCompile(c.without).MatchString(f.name) })
			}
			if c.from != "" {
				from := regexp.MustCompile(c.from)
				require.True(t, slices.ContainsFunc(logs, func(f captured) bool { return from.Match(f.data) }))
				logs = rewritten(logs, func(log []byte) []byte { return from.ReplaceAll(log, []byte(c.to)) })
			}
			assertSays(t, allAdvice(read(t, logs, options()).Report), c.says)
		})
	}
}

// The account of the worst incident is what the brief, the ticket and the page show first.
func TestTheFirstAccountOfEtcdHasAStepThatFits(t *testing.T) {
	t.Parallel()
	const noProcedure, noStep = "!runtime-configuration", "!Run `"
	leftOut := []string{"left out m2 and m3, which may have later writes", "delete nothing", noProcedure}
	twoClusters := []string{"unknown who leads", "two clusters", "delete nothing", "!one more failure", noProcedure}
	for input, says := range map[string][]string{
		"healthy":  {" leads", noStep},
		"single":   {"m1 leads", noStep},
		"one-down": {"one more failure", "Bring back m3", "#replace-a-failed-machine"},
		"removed":  {"m3 has been removed", "!may have writes", noStep},

		"stale-follower":    leftOut,
		"stale-follower/m1": leftOut,
		"stale-forced":      leftOut,
		"forced-plain":      leftOut,
		"forced-rejoined":   {"m1 leads", "!later writes", noProcedure},

		"own-plain":    twoClusters,
		"own-down":     twoClusters,
		"own-down/m3":  twoClusters,
		"own-rejoined": {"!two clusters", "!No node leads", noStep},

		"wiped-paused":  {"No node leads", "!one more failure", "delete nothing"},
		"single-wal":    {"damaged files", "delete nothing", "!bring it back", "!refused writes"},
		"removed/m3":    {"cannot come back", "delete nothing", "!bring back"},
		"two-stopped":   {"was no leader", "delete nothing"},
		"add-unstarted": {"No node leads", "was just added", "Delete nothing"},
	} {
		t.Run(input, func(t *testing.T) {
			folder, member, _ := strings.Cut(input, "/")
			ofOthers := func(f captured) bool { return !strings.Contains(f.name, member) }
			r := read(t, slices.DeleteFunc(logsOf(t, nextStepDir+"etcd/"+folder), ofOthers), options()).Report
			first := r.QuietAccount(0)
			if len(r.Incidents) > 0 {
				first = r.Account(r.Ranked()[0])
			}
			told := []string{first.Headline, r.AtEnd[0].State}
			if first.NextStep != nil {
				told = append(told, first.NextStep.Text, first.NextStep.Link)
			}
			assertSays(t, strings.Join(told, "\n"), says)
			if slices.Contains(says, noProcedure) {
				assertSays(t, allAdvice(r), []string{noProcedure})
			}
		})
	}
}

func TestStoppingAMajorityJustBeforeTheLogsEndIsNoOutage(t *testing.T) {
	later := regexp.MustCompile(`.*T09:09:[1-5].*\n`)
	logs := rewritten(logsOf(t, nextStepDir+"etcd/two-stopped"), func(log []byte) []byte { return later.ReplaceAll(log, nil) })
	assertSays(t, allAdvice(read(t, logs, options()).Report), []string{"shut down", "!was no leader"})
}

func TestAnOnlyMemberWithIntactFilesIsBroughtBack(t *testing.T) {
	logs := rewritten(logsOf(t, nextStepDir+"etcd/single-wal"), func(log []byte) []byte {
		return bytes.ReplaceAll(log, []byte("walpb: crc mismatch"), []byte("bind: address already in use"))
	})
	assertSays(t, allAdvice(read(t, logs, options()).Report), []string{"bring it back with that data", "!damaged"})
}

func TestWithdrawnAdviceLosesItsLinkEverywhere(t *testing.T) {
	m := read(t, logsOf(t, nextStepDir+"one-of-three"), options())
	reread := func() string {
		var file bytes.Buffer
		require.NoError(t, trace.Write(&file, m.Trace))
		return allAdvice(read(t, []captured{{"trace.ndjson", file.Bytes()}}, options()).Report)
	}
	assert.Contains(t, reread(), deadMasterLink)
	m.Trace.Header.Report = bytes.ReplaceAll(m.Trace.Header.Report, []byte("ksck MASTERS"), []byte("ksck"))
	assertSays(t, reread(), []string{"withdrawn", "!dead master", "!" + deadMasterLink})
}
