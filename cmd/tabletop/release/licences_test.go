package main

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheLicencesOfCommandPageAndFonts(t *testing.T) {
	text, err := thirdPartyLicences("../../..", "linux", "amd64")
	require.NoError(t, err)
	for _, heading := range []string{
		"==== Go: LICENSE", "==== go.etcd.io/raft/v3 ", "==== github.com/hajimehoshi/ebiten/v2 ",
		"licenses/ftl.txt", "==== Fonts: inter-OFL.txt",
	} {
		assert.True(t, bytes.Contains(text, []byte(heading)), heading)
	}
	assert.False(t, bytes.Contains(text, []byte("==== github.com/chromedp")), "only tests use it")
}

func TestAWorkWithoutALicenceStopsTheRelease(t *testing.T) {
	err := writeLicences(&bytes.Buffer{}, licensed{name: "example", dir: t.TempDir()})
	assert.ErrorContains(t, err, "example has no licence file")
}
