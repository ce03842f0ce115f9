// Package tabletop carries the sources of the page, so that an installed command can build it without a checkout.
package tabletop

import (
	"embed"
	"io/fs"
)

//go:embed go.mod go.sum index.html assets engine incident internal render replay scenes wasm
var sources embed.FS

// Sources returns the files that the page is built from, laid out as in the repository.
func Sources() fs.FS { return sources }
