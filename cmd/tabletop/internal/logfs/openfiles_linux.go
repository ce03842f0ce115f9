// With addresses of 32 bits Go's heap may grow to where a file was, and its collector would follow what a parser has left behind.

//go:build amd64 || arm64

package logfs

import (
	"os"
	"syscall"
)

// Map implements source.Mapper.
func (h *heldFile) Map(from, to int64) (b []byte, unmap func(), err error) {
	f, err := h.take()
	if err != nil {
		return nil, nil, err
	}
	defer h.leave()
	page := from - from%int64(os.Getpagesize())
	pages, err := syscall.Mmap(int(f.Fd()), page, int(to-page), syscall.PROT_READ, syscall.MAP_SHARED)
	if err != nil {
		return nil, nil, err
	}
	// Only advice. With it Linux reads the disk 2 MiB at a time: a log that is not cached takes half as long as with MADV_SEQUENTIAL.
	_ = syscall.Madvise(pages, syscall.MADV_HUGEPAGE)
	return pages[from-page:], func() { _ = syscall.Munmap(pages) }, nil // it fails only for what is not mapped
}
