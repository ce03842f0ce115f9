package site

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"tabletop/cmd/tabletop/internal/material"
	"tabletop/internal/teaching/course"
	"tabletop/replay/decode"
	"tabletop/scenes"
)

const courseExtension = ".course"

// ownFile is one of the user's scene files or course files, not yet parsed.
type ownFile struct {
	dir, name, text string
	unread          string // The error from reading the file, or "" if there was none.
}

// readFolder reads the scene files and course files of a directory, sorted by name. It returns none if dir is "".
func readFolder(dir string) (files []ownFile, err error) {
	if dir == "" {
		return nil, nil
	}
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		name := e.Name()
		// Emacs lock files and macOS metadata files have these prefixes.
		isMetadata := strings.HasPrefix(name, ".#") || strings.HasPrefix(name, "._")
		knownExtension := slices.Contains([]string{".txtar", ".scene", ".txt", courseExtension}, strings.ToLower(filepath.Ext(name)))
		if !knownExtension || e.IsDir() || isMetadata {
			continue
		}
		text, err := readSmall(filepath.Join(dir, name))
		f := ownFile{dir: dir, name: name, text: string(text)}
		if err != nil {
			f.unread = name + ": " + err.Error()
		}
		files = append(files, f)
	}
	return files, err
}

func readSmall(path string) ([]byte, error) {
	switch info, err := os.Stat(path); {
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular():
		return nil, errors.New("it is not a regular file")
	case info.Size() > scenes.MaxFileBytes: // Refuse before reading, because the directory is polled twice a second.
		return nil, fmt.Errorf("the file has %d bytes: want at most %d", info.Size(), scenes.MaxFileBytes)
	}
	text, err := os.ReadFile(path)
	return decode.Bytes(text), err
}

func (f ownFile) isCourse() bool { return strings.EqualFold(filepath.Ext(f.name), courseExtension) }

func (f ownFile) scene() (*scenes.Scene, error) {
	if f.unread != "" {
		return nil, errors.New(f.unread)
	}
	return scenes.Parse(f.name, []byte(f.text))
}

// sceneID returns the id of the file's scene, even if the scene has mistakes. It returns "" for a file that has none.
func (f ownFile) sceneID() string {
	sc, err := f.scene()
	if err != nil {
		return scenes.IDOf(err)
	}
	return sc.ID
}

func splitCourses(files []ownFile) (courses, others []ownFile) {
	for _, f := range files {
		if f.isCourse() {
			courses = append(courses, f)
		} else {
			others = append(others, f)
		}
	}
	return courses, others
}

func (f ownFile) course(among []*scenes.Scene) (*course.Packed, error) {
	if f.unread != "" {
		return nil, errors.New(f.unread)
	}
	return material.Pack(f.dir, f.name, f.text, among)
}
