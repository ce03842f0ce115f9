// Package logfs opens the files, folders and patterns of a command line as sources of logs.
package logfs

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/replay/source"
	"tabletop/scenes"
)

// Collect opens the files that paths name. A path is a file, a folder, which is read recursively, a glob pattern, or -
// for the standard input. Paths that are missing or cannot be opened are returned in unread, each with the reason.
func Collect(paths []string, stdin io.Reader) (files []source.File, unread []source.Skipped, err error) {
	opened := &openFiles{}
	var roots []named
	for _, path := range paths {
		if path == "-" {
			f, err := spool(stdin)
			if err != nil {
				Close(files)
				for _, root := range roots {
					Close(root.files)
				}
				return nil, nil, fmt.Errorf("standard input: %w", err)
			}
			files = append(files, f)
			continue
		}
		found := []string{path}
		if _, err := os.Stat(path); err != nil {
			found, _ = filepath.Glob(path)
			if len(found) == 0 {
				unread = append(unread, source.Skipped{Path: filepath.ToSlash(path), Reason: absent(path, err)})
			}
		}
		for _, root := range found {
			more, not := opened.below(root)
			if len(more)+len(not) == 0 {
				not = append(not, source.Skipped{Path: filepath.ToSlash(root), Reason: "contains no files"})
			}
			unread = append(unread, not...)
			if len(more) > 0 {
				roots = append(roots, named{root, more})
			}
		}
	}
	setPortableNames(roots)
	for _, root := range roots {
		files = append(files, root.files...)
	}
	return unique(files), unread, nil
}

// below opens root if it is a file, or else all files below it. The root may be a link to a folder, but links to
// folders below it are not followed, because they could form a cycle.
func (o *openFiles) below(root string) (files []source.File, unread []source.Skipped) {
	if info, err := os.Stat(root); err == nil && info.IsDir() && !os.IsPathSeparator(root[len(root)-1]) {
		root += string(filepath.Separator) // Without the separator, WalkDir would not follow a link.
	}
	_ = filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		name := filepath.ToSlash(path)
		switch {
		case err != nil:
			unread = append(unread, source.Skipped{Path: filepath.ToSlash(filepath.Clean(path)), Reason: reason(err)})
		case d.IsDir():
		default:
			f, err := o.file(path)
			if err != nil {
				unread = append(unread, source.Skipped{Path: name, Reason: reason(err)})
				return nil
			}
			files = append(files, f)
		}
		return nil
	})
	return files, unread
}

// absent returns the reason to show for a path that matches no file. If the path is a scene's id, it suggests "tabletop
// run".
func absent(name string, err error) string {
	if sc, _ := scenes.Find(name); sc != nil {
		return "is a scene: tabletop run " + sc.ID
	}
	return reason(err)
}

// reason returns an error's text without the file's path, which the caller prints itself.
func reason(err error) string {
	if at := (*fs.PathError)(nil); errors.As(err, &at) {
		return at.Err.Error()
	}
	return err.Error()
}

// file returns the regular file at path as a source. It opens the file once, so that a missing permission is reported
// here and not on the first read.
func (o *openFiles) file(path string) (source.File, error) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return source.File{}, err
	case info.IsDir():
		return source.File{}, errors.New("is a link to a folder: name it to read its files")
	case !info.Mode().IsRegular():
		return source.File{}, errors.New("is not a regular file: expected a log, or - to read from a pipe")
	}
	h := &heldFile{path: path, info: info, all: o}
	if _, err := h.take(); err != nil {
		return source.File{}, err
	}
	h.leave()
	return source.File{Name: filepath.ToSlash(path), Size: info.Size(), Modified: info.ModTime().UnixMicro(), ReaderAt: h}, nil
}

// unique sorts files by their portable names and drops duplicates, including one file that is reached by two paths.
func unique(files []source.File) []source.File {
	sorting.SortStableFunc(files, func(a, b source.File) int {
		return cmp.Or(strings.Compare(a.Portable, b.Portable), strings.Compare(a.Name, b.Name))
	})
	seen := map[int64][]fs.FileInfo{} // The files seen so far, by size.
	return slices.DeleteFunc(files, func(f source.File) bool {
		held, ok := f.ReaderAt.(*heldFile)
		if !ok {
			return false
		}
		again := slices.ContainsFunc(seen[f.Size], func(o fs.FileInfo) bool { return os.SameFile(o, held.info) })
		seen[f.Size] = append(seen[f.Size], held.info)
		if again {
			held.Close()
		}
		return again
	})
}

// spoolAbove is the most bytes of the standard input that are kept in memory. Longer input goes to an unlinked
// temporary file.
const spoolAbove = 64 << 20

// spool reads a stream to its end and stores it for random access. If the stream starts with a megabyte of zero bytes,
// as /dev/zero does, spool stops there, because the stream may be endless.
func spool(in io.Reader) (source.File, error) {
	const sample = 1 << 20
	head, err := io.ReadAll(io.LimitReader(in, sample))
	if err != nil {
		return source.File{}, err
	}
	if len(head) < sample || len(bytes.Trim(head, "\x00")) == 0 {
		return source.File{Name: "-", Size: int64(len(head)), ReaderAt: bytes.NewReader(head)}, nil
	}
	rest, err := io.ReadAll(io.LimitReader(in, spoolAbove-sample))
	if err != nil {
		return source.File{}, err
	}
	head = append(head, rest...)
	if len(head) < spoolAbove {
		return source.File{Name: "-", Size: int64(len(head)), ReaderAt: bytes.NewReader(head)}, nil
	}
	f, err := os.CreateTemp("", "tabletop-*.log")
	if err != nil {
		return source.File{}, err
	}
	_ = os.Remove(f.Name()) // On systems that cannot remove an open file, the file is left behind.
	n, err := io.Copy(f, io.MultiReader(bytes.NewReader(head), in))
	if err != nil {
		f.Close()
	}
	return source.File{Name: "-", Size: n, ReaderAt: f}, err
}

// Close closes what Collect or Open returned.
func Close(files []source.File) {
	for _, f := range files {
		if c, ok := f.ReaderAt.(io.Closer); ok {
			c.Close()
		}
	}
}

// Open opens one regular file.
func Open(path string) (source.File, error) { return (&openFiles{}).file(path) }
