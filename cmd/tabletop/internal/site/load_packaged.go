//go:build packaged

package site

import (
	"bytes"
	"context"
	_ "embed"
	"encoding/gob"
	"io"
)

// The release command supplies page.gob through `go build -overlay`, so the checkout does not contain it.
//
//go:embed page.gob
var packaged []byte

// Start returns the page inside the binary.
func Start(context.Context, io.Writer) (*Page, error) {
	var p Page
	return &p, gob.NewDecoder(bytes.NewReader(packaged)).Decode(&p)
}
