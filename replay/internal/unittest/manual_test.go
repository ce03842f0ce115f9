package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/replay/manual"
)

func TestTheFrontPageIsThatOfTheLoggedVersion(t *testing.T) {
	for _, c := range []struct {
		manual        *manual.Manual
		version, want string
	}{
		{manual.Etcd, "3.3.15", "https://etcd.io/docs/v3.3/"},
		{manual.Etcd, "3.6.0-rc.1", "https://etcd.io/docs/v3.6/"},
		{manual.Etcd, "3.0.17", "https://etcd.io/docs/"},
		{manual.Etcd, "", "https://etcd.io/docs/"},
		{manual.Kudu, "1.10.0-cdh6.3.2", "https://kudu.apache.org/releases/1.10.0/docs/"},
		{manual.Kudu, "1.17.1", "https://kudu.apache.org/releases/1.17.1/docs/"},
		{manual.Kudu, "1.15.7", "https://kudu.apache.org/releases/1.15.0/docs/"},
		{manual.Kudu, "1.99.0", "https://kudu.apache.org/releases/"},
		{manual.Cassandra, "4.1.3", "https://cassandra.apache.org/doc/4.1/"},
		{manual.Cassandra, "64-Bit Server VM/11.0.24", "https://cassandra.apache.org/doc/latest/"},
	} {
		assert.Equal(t, c.want, c.manual.Link(manual.ParseVersion(c.version)), c.version)
	}
}

func TestASectionIsLinkedOnlyInEditionsThatHaveIt(t *testing.T) {
	section := manual.Section{Manual: manual.Etcd, Path: "new/#a", Since: "3.5"}
	assert.Equal(t, "https://etcd.io/docs/v3.6/new/#a", section.Link(manual.ParseVersion("3.6.4")))
	assert.Equal(t, "https://etcd.io/docs/v3.5/new/#a", section.Link(manual.Version{}))
	assert.Equal(t, "https://etcd.io/docs/v3.4/", section.Link(manual.ParseVersion("3.4.30")))
	section.Earlier = "old/#a"
	assert.Equal(t, "https://etcd.io/docs/v3.4/old/#a", section.Link(manual.ParseVersion("3.4.30")))
}

func TestAProcedureIsMentionedOnlyIfTheManualMayHaveIt(t *testing.T) {
	assert.Empty(t, manual.AddMasters.Mention(manual.ParseVersion("1.0.0")))
	assert.Contains(t, manual.AddMasters.Mention(manual.ParseVersion("1.0.1")), "is only for a healthy cluster")
	assert.Contains(t, manual.AddMasters.Mention(manual.Version{}), "is only for a healthy cluster")
}
