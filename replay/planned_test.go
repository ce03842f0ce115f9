package replay_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/replay/capturetest"
)

func TestAPlannedOperationExplainsTheHarmThatBeginsInIt(t *testing.T) {
	const s = 1_000_000
	local, peer := fmt.Sprintf(`,"local-member-id":%q`, member(0)), member(1)
	leads := zap(0, member(0)+" became leader at term 2") + zap(1, "published local member to cluster through raft", local, `,"local-member-attributes":"{Name:m0 ClientURLs:[]}"`) +
		zap(2, "peer became active", `,"peer-id":"`+peer+`"`)
	slow := func(from int64) (lines string) {
		for i := range int64(12) {
			lines += zapAt("warn", from+i*s/10, "apply request took too long", `,"took":"1.5s"`)
		}
		return lines
	}
	for words, operation := range map[string]string{
		"defragmented its database": zap(100*s, "starting defragment") + zap(100*s+s/5, "finished defragment"),
		"sent a snapshot to": zap(100*s, "sending database snapshot", `,"remote-peer-id":"`+peer+`"`) +
			zap(100*s+s/5, "sent database snapshot", `,"remote-peer-id":"`+peer+`"`),
		"was added to the cluster as a learner": zap(100*s, "added member", local, `,"added-peer-id":"`+peer+`","added-peer-is-learner":true`),
		"was removed from the cluster":          zap(100*s, "removed member", local, `,"removed-remote-peer-id":"`+peer+`"`),
	} {
		t.Run(words, func(t *testing.T) {
			caseRow{nil, []string{"These logs show no fault", "Planned: at 12:01:40", words}, nil}.check(t, []captured{{"m.log", []byte(leads + operation)}})

			r := read(t, []captured{{"m.log", []byte(leads + operation + slow(102*s))}}, options()).Report
			requireSoundIncidents(t, r)
			assert.Regexp(t, `^\[maintenance stated \w+\]$`, fmt.Sprint(causes(r)))
			assert.Regexp(t, words+`.* \(a planned operation\)`, r.Summary[0])

			caseRow{[]string{"unknown inferred m0"}, []string{"these logs do not show the cause"}, nil}.check(t, []captured{{"m.log", []byte(leads + operation + slow(160*s))}})
		})
	}
}

func TestAMemberThatStopsAsItIsRemovedWasMeantTo(t *testing.T) {
	const s = 1_000_000
	removes := captured{"a.log", []byte(zap(0, member(0)+" became leader at term 2") + zap(1, "peer became active", `,"peer-id":"`+member(1)+`"`) +
		zap(100*s, "removed member", `,"removed-remote-peer-id":"`+member(1)+`"`))}
	told := func(at int64) []captured {
		return []captured{removes, {"b.log", []byte(zap(2, member(1)+" became follower at term 2") +
			zapAt("warn", at, "server error", `,"error":"the member has been permanently removed from the cluster"`))}}
	}
	planned := caseRow{summary: []string{"No incident"}}.check(t, told(100*s+5))
	assert.Contains(t, planned.AtEnd[0].State, "B has been removed from the cluster")
	caseRow{[]string{"error stated B"}, []string{"B cannot run"}, nil}.check(t, told(900*s))
}

func TestARollingUpgradeNamesItsVersions(t *testing.T) {
	files := withoutHistory(logsOf(t, capturetest.Path(t, "cases/field/rolling-3.6")))
	assert.Contains(t, read(t, files, options()).Report.Summary[0], "A rolling restart: ")
	for i := range files {
		files[i].data = []byte(strings.Replace(string(files[i].data), `"etcd-version":"3.6.16"`, `"etcd-version":"3.5.21"`, 1))
	}
	assert.Contains(t, read(t, files, options()).Report.Summary[0], "A rolling upgrade from 3.5.21 to 3.6.16: ")
}
