//go:build !amd64

package text

// prefetch does nothing: WebAssembly has no such instruction, and other processors were not measured.
func prefetch([]byte) {}
