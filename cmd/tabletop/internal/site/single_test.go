package site

import (
	"crypto/sha256"
	"encoding/base64"
	"maps"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSourcesWithCRLFGiveAPageThatMayRunItsScripts(t *testing.T) {
	withCRLF := strings.NewReplacer("\n", "\r\n").Replace
	original := singleScript
	t.Cleanup(func() { singleScript = original })
	singleScript = withCRLF(original)
	p := *testPage(t)
	p.Files = maps.Clone(p.Files)
	p.Files["index.html"] = []byte(withCRLF(string(p.Files["index.html"])))

	page, err := (&single{Page: &p}).page(Opening{})
	require.NoError(t, err)

	asParsed := strings.ReplaceAll(page, "\r\n", "\n")
	policy := regexp.MustCompile(`content="default-src [^"]*"`).FindString(asParsed)
	scripts := regexp.MustCompile(`(?s)<script (?:data-hash|type="module")[^>]*>(.*?)</script>`).FindAllStringSubmatch(asParsed, -1)
	require.Len(t, scripts, 2)
	for _, script := range scripts {
		sum := sha256.Sum256([]byte(script[1]))
		assert.Contains(t, policy, base64.StdEncoding.EncodeToString(sum[:]))
	}
}
