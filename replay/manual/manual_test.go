package manual

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheFrontPageIsThatOfTheLoggedVersion(t *testing.T) {
	for _, c := range []struct {
		manual        *Manual
		version, want string
	}{
		{Etcd, "3.3.15", "https://etcd.io/docs/v3.3/"},
		{Etcd, "3.6.0-rc.1", "https://etcd.io/docs/v3.6/"},
		{Etcd, "3.0.17", "https://etcd.io/docs/"},
		{Etcd, "", "https://etcd.io/docs/"},
		{Kudu, "1.10.0-cdh6.3.2", "https://kudu.apache.org/releases/1.10.0/docs/"},
		{Kudu, "1.17.1", "https://kudu.apache.org/releases/1.17.1/docs/"},
		{Kudu, "1.15.7", "https://kudu.apache.org/releases/1.15.0/docs/"},
		{Kudu, "1.99.0", "https://kudu.apache.org/releases/"},
		{Cassandra, "4.1.3", "https://cassandra.apache.org/doc/4.1/"},
		{Cassandra, "64-Bit Server VM/11.0.24", "https://cassandra.apache.org/doc/latest/"},
	} {
		assert.Equal(t, c.want, c.manual.Link(ParseVersion(c.version)), c.version)
	}
}

func TestASectionIsLinkedOnlyInEditionsThatHaveIt(t *testing.T) {
	section := Section{Manual: Etcd, Path: "new/#a", Since: "3.5"}
	assert.Equal(t, "https://etcd.io/docs/v3.6/new/#a", section.Link(ParseVersion("3.6.4")))
	assert.Equal(t, "https://etcd.io/docs/v3.5/new/#a", section.Link(Version{}))
	assert.Equal(t, "https://etcd.io/docs/v3.4/", section.Link(ParseVersion("3.4.30")))
	section.Earlier = "old/#a"
	assert.Equal(t, "https://etcd.io/docs/v3.4/old/#a", section.Link(ParseVersion("3.4.30")))
}

func TestAProcedureIsMentionedOnlyIfTheManualMayHaveIt(t *testing.T) {
	assert.Empty(t, AddMasters.Mention(ParseVersion("1.0.0")))
	assert.Contains(t, AddMasters.Mention(ParseVersion("1.0.1")), "is only for a healthy cluster")
	assert.Contains(t, AddMasters.Mention(Version{}), "is only for a healthy cluster")
}
