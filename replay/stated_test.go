package replay_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAnyReasonForNotReachingAPeerIsTold(t *testing.T) {
	const lookup = "dial tcp: lookup etcd-2 on 192.0.2.53:53: no such host"
	peer := fmt.Sprintf(`,"local-member-id":%q,"remote-peer-id":%q`, member(0), member(1))
	failed := func(why string, seconds ...int64) (lines string) {
		for _, s := range seconds {
			lines += zapAt("warn", s*1e6, "prober detected unhealthy status", peer, fmt.Sprintf(`,"error":%q`, why))
		}
		return lines
	}
	active := func(second int64) string { return zap(second*1e6, "peer became active", peer) }
	for name, c := range map[string]struct {
		log  string
		want []string
	}{
		"for a while": {active(1) + failed(lookup, 5, 10, 15) + active(60),
			[]string{"A could not reach B for at least 10 s: no such host"}},
		"never reached":         {failed(lookup, 5), []string{"A could not reach B: no such host"}},
		"for a moment":          {failed(lookup, 5, 6) + active(7), nil},
		"heard from in between": {failed(lookup, 5) + active(7) + failed(lookup, 30) + active(31), nil},
		"only no answer":        {failed("dial tcp 192.0.2.2:2380: i/o timeout", 5, 10, 15), nil},
	} {
		assert.Equal(t, c.want, texts(read(t, []captured{{"m.log", []byte(c.log)}}, options()).Report, "peer-error"), name)
	}
}

func TestALogOfOneErrorIsAFinding(t *testing.T) {
	log := func(warning string, others int) []captured {
		var lines string
		for i := range int64(10) {
			lines += zapAt("warn", i*1e6, warning)
		}
		for i := range int64(others) {
			lines += zap(10e6+i, "compacted")
		}
		return []captured{{"m1.log", []byte(lines)}}
	}
	r := read(t, log("failed to purge snap file: permission denied", 3), options()).Report
	require.Equal(t, []string{"most of the log of m1 is one error, 10 times within 9 s: failed to purge snap file: permission denied"},
		texts(r, "repeated-error"))
	assert.Contains(t, summaryOf(r), "permission denied")
	assert.NotContains(t, summaryOf(r), "Tabletop cannot tell")
	assert.Empty(t, read(t, log("failed to purge snap file: permission denied", 30), options()).Report.Findings, "a small part of the log")
	assert.Empty(t, read(t, log("simple token is not cryptographically signed", 3), options()).Report.Findings, "only advice")
}

func TestTheEndOfALongErrorIsKept(t *testing.T) {
	layers := strings.Repeat("could not open the store of member 7: ", 12)
	for name, log := range map[string]string{
		"etcd": zapAt("fatal", 0, "failed to start", `,"error":"`+layers+`disk quota exceeded"`),
		"Kudu": "F20261121 13:00:00.000000 7 master_main.cc:42] " + layers + "disk quota exceeded\n",
		"Cassandra": "ERROR [main] 2024-03-05 09:00:01,000 CassandraDaemon.java:1 - Exception encountered during startup\n" +
			"java.lang.RuntimeException: " + layers + "\n\tat a.B.c(B.java:1)\n" +
			"Caused by: java.io.IOException: disk quota exceeded\n\tat a.B.d(B.java:2)\n",
	} {
		r := read(t, []captured{{"m.log", []byte(log)}}, options()).Report
		assert.Contains(t, summaryOf(r), "disk quota exceeded", name)
		assert.Len(t, texts(r, "fatal-error"), 1, name)
	}
}

func TestTheMemberWithAnotherClusterIDIsNamed(t *testing.T) {
	var logs []captured
	for i, peer := range []int{2, 2, 0} {
		fields := fmt.Sprintf(`,"remote-peer-id":%q,"error":"cluster ID mismatch"`, member(peer))
		logs = append(logs, captured{fmt.Sprintf("%d.log", i), []byte(newRaft(i) + zapAt("warn", 5e6, "request cluster ID mismatch") +
			zapAt("warn", 6e6, "request sent was ignored by remote peer due to cluster ID mismatch", fields))})
	}
	r := read(t, logs, options()).Report
	require.Equal(t, []string{"C had another cluster id than A and B, and they refused each other"}, texts(r, "cluster-mismatch"))
	assert.Equal(t, []string{member(2)}, r.Findings[0].Nodes)
	assert.Empty(t, r.Warnings)
}
