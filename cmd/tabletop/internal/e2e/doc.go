// Package e2e tests the compiled command, and its page in Chromium. It has only tests.
//
// They need the build tag e2e, so that a plain go test neither compiles the browser's driver nor builds the site:
//
//	TABLETOP_LONG=1 go test -tags e2e -timeout 1h ./cmd/tabletop/internal/e2e
package e2e
