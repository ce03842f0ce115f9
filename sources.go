// Package tabletop carries the sources of the page, so that an installed command can build it without a checkout.
package tabletop

import (
	"embed"
	"io/fs"
)

// A pattern cannot match folders of any depth, so each folder has one for each depth at which it has Go files. The tests
// come along, because a pattern cannot exclude them. A test of wasmbuild names any file that is missing.
//
//go:embed go.mod go.sum index.html wasm/page
//go:embed assets/*.go assets/*/*.go
//go:embed engine/*.go engine/*/*.go engine/*/*/*.go engine/*/*/*/*.go
//go:embed internal/*/*.go internal/*/*/*.go
//go:embed render/*/*.go render/*/*/*.go render/*/*/*/*.go render/*/*/*/*/*.go render/*/*/*/*/*/*.go
//go:embed replay/*.go replay/*/*.go replay/*/*/*.go replay/*/*/*/*.go
//go:embed scenes/*.go scenes/*/*.go scenes/*/*/*.go
//go:embed wasm/*.go wasm/*/*.go wasm/*/*/*.go
//go:embed assets/fonts/*.ttf assets/fonts/*.txt scenes/lessons scenes/recorded/*/* scenes/glossary.txt
//go:embed internal/export/*/*.css internal/export/*/*.scene internal/teaching/class/*.json internal/teaching/archive/*/*.scene
var sources embed.FS

// Sources returns the files that the page is built from, laid out as in the repository.
func Sources() fs.FS { return sources }
