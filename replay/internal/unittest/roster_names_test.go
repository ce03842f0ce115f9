package unittest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/read/roster"
)

func TestNamesForIds(t *testing.T) {
	const id, tablet = "57cd36bdc6624b698d77adb52b7dc2eb", "4fe6f222fe6f404fa36d44d5bd522665"
	c := &roster.Roster{Nodes: []roster.Node{{Name: "m3"}, {Name: "m1"}, {Name: "n1"}},
		Index: map[string]roster.NodeIndex{id: 0, "8211f1d0f64f3269": 1, "/10.0.0.1:7000": 2}}
	for words, want := range map[string]string{
		"":                            "",
		"stops":                       "stops",
		"already voted for " + id:     "already voted for m3",
		id + ", " + id + " and " + id: "m3, m3 and m3",
		"failed to dial 8211f1d0f64f3269 on stream":                       "failed to dial m1 on stream",
		"failed to dial 8211f1d0f64f3260 on stream":                       "failed to dial 8211f1d0f64f3260 on stream",
		"marks /10.0.0.1:7000":                                            "marks n1",
		"tablet " + tablet + " (table users [id=" + tablet + "]) deleted": "tablet 4fe6 (table users) deleted",
		"table users [id=" + tablet + "]":                                 "table users",
		"session " + id + "-" + tablet + " ends":                          "session " + id + "-" + tablet + " ends",
		"x" + id + " " + tablet + "x":                                     "x" + id + " " + tablet + "x",
		"create tmp." + tablet:                                            "create tmp." + tablet,
		"the deadbeefdeadbeef of Käufe":                                   "the deadbeefdeadbeef of Käufe",
	} {
		require.Equal(t, want, c.WithNames(words))
	}
}
