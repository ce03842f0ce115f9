package unittest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/workerproto"
	"tabletop/wasm/internal/library"
	"tabletop/wasm/internal/protocol"
)

func sceneFile(name, id string) protocol.File {
	text := "-- scene --\nid " + id + "\ntitle T\nsystem etcd\n-- cluster --\nmembers A B C\n" +
		"-- variants --\ndefault clean linearizable As it is.\n-- script --\nwait 1s\n"
	return protocol.File{Name: name, Text: text}
}

func TestAnOfferedSceneReplacesNothingAndCanBeWithdrawn(t *testing.T) {
	l := library.New()
	builtIn := len(l.Entries())
	assert.ErrorContains(t, l.Offer([]protocol.File{sceneFile("a.scene", "kudu-3266")}), "already a scene with the id")
	require.NoError(t, l.Offer([]protocol.File{sceneFile("a.scene", "mine")}))
	assert.Len(t, l.Entries(), builtIn+1)
	assert.Len(t, l.OwnTexts(), 1)

	l.Withdraw()
	assert.Len(t, l.Entries(), builtIn)
	_, err := l.Find("mine")
	assert.ErrorContains(t, err, `unknown scene "mine"`)
}

func TestAnOpenedFileReplacesTheSceneWithItsID(t *testing.T) {
	l := library.New()
	builtIn := len(l.Entries())
	added, err := l.Add(sceneFile("a.scene", "kudu-3266"))
	require.NoError(t, err)
	assert.Len(t, l.Entries(), builtIn)
	assert.Equal(t, "a.scene", l.FileOf(added))

	found, err := l.FindInFile("kudu-3266", "a.scene")
	require.NoError(t, err)
	assert.Same(t, added, found)
	_, err = l.FindInFile("kudu-3266", "b.scene")
	assert.ErrorContains(t, err, "open b.scene again")
}

func TestOnlyTheLastTwoImportsAndKeptOnesAreHeld(t *testing.T) {
	const text = `{"format":"tabletop-trace","version":1,"nodes":[{"id":"A","kind":"member"}]}` + "\n"
	const recorded = "kudu-3266-recorded"
	l := library.New()
	receive := func() int {
		number, err := l.Receive(workerproto.Logs{}, strings.NewReader(text))
		require.NoError(t, err)
		return number
	}
	assert.True(t, l.LacksLogs(recorded))
	first := receive()
	require.NoError(t, l.Keep(recorded, first))
	second, third := receive(), receive()

	for number, isHeld := range map[int]bool{first: false, second: true, third: true} {
		_, err := l.OpenLogs(number, "")
		assert.Equal(t, isHeld, err == nil, "import %d", number)
	}
	assert.Error(t, l.Keep("other", first))
	assert.False(t, l.LacksLogs(recorded))
	assert.NotNil(t, l.LogsOf(recorded))
}
