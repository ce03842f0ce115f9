//go:build packaged

package site

import (
	"bytes"
	"context"
	_ "embed"
	"encoding/gob"
	"io"
)

// The release command supplies this file through `go build -overlay`, so it never lies in the checkout.
//
//go:embed page.gob
var packaged []byte

// Start returns the page inside the binary.
func Start(context.Context, io.Writer) (*Page, error) {
	var p Page
	return &p, gob.NewDecoder(bytes.NewReader(packaged)).Decode(&p)
}
