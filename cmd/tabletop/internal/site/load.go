//go:build !packaged

package site

import (
	"context"
	"io"
	"os"

	"tabletop"
	"tabletop/cmd/tabletop/internal/wasmbuild"
)

// Load builds the page from the checkout that the command runs in, or else from the sources in the binary.
func Load(ctx context.Context, progress io.Writer) (*Page, error) {
	builder, sources := wasmbuild.New(progress), tabletop.Sources()
	if builder.Checkout != "" {
		sources = os.DirFS(builder.Checkout)
	}
	programs, err := builder.Build(ctx, sources)
	if err != nil {
		return nil, err
	}
	return Assemble(sources, programs)
}
