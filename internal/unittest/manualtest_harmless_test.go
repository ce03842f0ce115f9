package unittest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/internal/testkit/manualtest"
)

// This is the negative control of the tests that use the list. Releases gave all of these links but the last three.
func TestLinksIntoRepairsAreCaughtInEveryFormat(t *testing.T) {
	for _, link := range []string{
		"https://etcd.io/docs/v3.5/op-guide/data_corruption/#restoring-a-corrupted-member",
		"https://etcd.io/docs/v3.5/op-guide/recovery/#snapshotting-the-keyspace",
		"https://etcd.io/docs/v3.5/op-guide/runtime-configuration/#replace-a-failed-machine",
		"https://kudu.apache.org/docs/administration.html#migrate_to_multi_master",
		"https://kudu.apache.org/docs/troubleshooting.html",
		"https://cassandra.apache.org/doc/latest/cassandra/managing/operating/repair.html",
		"https://developer.hashicorp.com/vault/docs/concepts/seal",
		"https://developer.hashicorp.com/vault/docs/concepts/seal#unsealing",
		"https://etcd.io/docs/v3.5/op-guide/maintenance/#defragmentation",
		"https://etcd.io/docs/v3.5/op-guide/maintenance/#space-quota",
		"https://cassandra.apache.org/doc/3.11/cassandra/operating/repair.html#usage-and-best-practices",
		"https://kudu.apache.org/releases/1.18.1/docs/administration.html#adding_tablet_servers",
		"https://kudu.apache.org/releases/1.18.1/docs/troubleshooting.html#req_hole_punching",
		"https://kudu.apache.org/releases/1.18.1/docs/administration.html#tablet_majority_down_recovery",
		"https://etcd.io/docs/v3.5/op-guide/failures/#failure-during-bootstrapping",
		"https://etcd.io/docs/v9.9/op-guide/maintenance/#snapshot-backup",
	} {
		for _, form := range []string{"%s", "See %s.", "delete nothing (%s)", `{"link":"%s"}`, "<td>%s</td>", "| %s |"} {
			assert.Equal(t, []string{link}, manualtest.Unlisted(fmt.Sprintf(form, link)))
		}
	}
}

func TestHarmlessLinksAndAddressesOfServersPass(t *testing.T) {
	assert.Empty(t, manualtest.Unlisted("See https://etcd.io/docs/v3.5/op-guide/maintenance/#snapshot-backup. (https://etcd.io/docs/)"))
	assert.Empty(t, manualtest.Links(`dial "https://m1.example.org:2380/version" and http://192.0.2.1/health`))
}
