//go:build !packaged

package site

import (
	"context"
	"io"
	"os"

	"tabletop"
	"tabletop/cmd/internal/wasmbuild"
)

// Start begins to build the page from the checkout that the command runs in, or else from the sources embedded in the
// binary. The page can be served at once, and must be closed. Use [Load] for a page that will be written to files.
func Start(ctx context.Context, progress io.Writer) (*Page, error) {
	builder, sources := wasmbuild.New(progress), tabletop.Sources()
	if builder.Checkout != "" {
		sources = os.DirFS(builder.Checkout)
	}
	job, err := builder.Start(ctx, sources)
	if err != nil {
		return nil, err
	}
	page, err := assemble(sources, job.Runtime)
	if err != nil {
		job.Stop()
		return nil, err
	}
	page.job = job
	return page, nil
}
