package replay_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// reports is a master's line about a tablet of which a server has the only replica.
func reports(at int, server string) string {
	return fmt.Sprintf("I20261121 12:00:%02d.000000 15468 catalog_manager.cc:5331] T cda9ecda6e5a4fdba8d5d0abc29cd8b9 P %s reported cstate "+
		"change: term changed from 0 to 1, leader changed from <none> to %[2]s (127.0.0.21). New cstate: current_term: 1 leader_uuid: "+
		"%[2]q committed_config { opid_index: -1 OBSOLETE_local: true peers { permanent_uuid: %[2]q member_type: VOTER last_known_addr "+
		"{ host: \"127.0.0.21\" port: 7050 } } }\n", at, server)
}

// A tablet server that has no log belongs to the master that writes of it, also where the lines in which it registered have
// been rotated away, and where no line names the master.
func TestServersBelongToTheirMaster(t *testing.T) {
	master, server, other := uuid(0), uuid(1), uuid(2)
	for _, x := range []struct {
		what, log string
		nodes     int
	}{
		{"one that names itself", becomes(1, master, 1) + reports(2, server) + reports(3, other), 3},
		{"one that is not named", reports(2, server) + reports(3, other), 3},
	} {
		r := read(t, []captured{{"master", []byte(x.log)}}, options()).Report
		require.Len(t, r.Nodes, x.nodes, x.what)
		require.Equal(t, 1, r.Clusters, x.what)
	}
	two := read(t, []captured{{"a", []byte(becomes(1, nodeA, 1) + reports(2, server))}, {"b", []byte(becomes(1, nodeB, 1) + reports(2, other))}}, options()).Report
	require.Equal(t, 2, two.Clusters)
}

// What is found in one cluster's logs does not depend on another's that are read with them: what is under way when its logs
// end has not lasted until the other's end.
func TestClustersAreJudgedByThemselves(t *testing.T) {
	etcd := capturedBelow(t, accidentsDir)
	ring := eachLog(capturedBelow(t, ringDir), func(c captured) []captured {
		if c.name == "n5.log" {
			c.data = append(c.data, "INFO  [main] 2026-11-21 19:20:00,000 StorageService.java:2027 - JOINING: Starting to bootstrap\n"...)
		}
		return []captured{c}
	})
	told := func(all ...captured) (texts []string) {
		for _, f := range read(t, all, options()).Report.Findings {
			texts = append(texts, f.Kind+" "+f.From+" "+f.To+" "+f.Text)
		}
		return texts
	}
	alone := append(told(ring...), told(etcd...)...)
	require.NotEmpty(t, alone)
	require.ElementsMatch(t, alone, told(append(below("ring", ring), below("etcd", etcd)...)...))
}

func below(dir string, all []captured) (out []captured) {
	for _, c := range all {
		out = append(out, captured{dir + "/" + c.name, c.data})
	}
	return out
}
