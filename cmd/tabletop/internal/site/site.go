// Package site assembles the page, and serves it or writes it as a folder or as one file.
package site

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"sync"

	"tabletop/cmd/tabletop/internal/wasmbuild"
	"tabletop/internal/logreader"
	"tabletop/scenes/recorded"
)

const (
	pageDir       = "wasm/page"
	bootScript    = pageDir + "/boot.js"
	workerScript  = pageDir + "/worker.js"
	themeScript   = pageDir + "/theme.js"
	colorStyle    = pageDir + "/colors.css"
	fontStyle     = pageDir + "/fonts.css"
	authorScript  = pageDir + "/author/drafts.js"
	authorStyle   = pageDir + "/author/mistakes.css"
	runtimeScript = "wasm_exec.js"
	recordings    = "recordings.zip"  // the logs of the recorded lessons and of the examples
	readLessons   = "recordings.json" // what the reader of logs makes of the lessons' logs
)

// largeFiles are the files that a Page stores gzipped. The browser fetches each on demand, and caches it for offline
// visits.
var largeFiles = []string{"main.wasm", "worker.wasm", recordings, readLessons}

// Page holds all files of the page. Its fields are exported because a packaged binary embeds it with encoding/gob.
type Page struct {
	Files  map[string][]byte // The files by path relative to index.html. The largeFiles are gzipped.
	Inline map[string][]byte // The boot and worker scripts without imports, for the single-file page.
	Author map[string][]byte // The script and style that reload edited scenes. Only "serve --scenes" adds them to Files.

	own offered // The user's scenes and course.
	// job is the build that supplies main.wasm and worker.wasm. It is nil if Files already has them.
	job job
}

// Assemble builds the page from its sources and its compiled programs. All fonts are embedded in the WebAssembly.
// Inter is added as files too, because the first screen does not wait for that.
func Assemble(sources fs.FS, programs wasmbuild.Programs) (*Page, error) {
	p := &Page{Inline: map[string][]byte{}, Author: map[string][]byte{}, Files: map[string][]byte{
		"main.wasm": programs.Main, "worker.wasm": programs.Worker, runtimeScript: programs.Runtime, sceneList: []byte("[]\n"),
	}}
	logs, err := recordedFiles()
	if err != nil {
		return nil, fmt.Errorf("build the page: %w", err)
	}
	maps.Copy(p.Files, logs)
	b := bundler{sources: sources, runtime: programs.Runtime}
	scripts, err := b.split(bootScript)
	if err != nil {
		return nil, fmt.Errorf("build the page: %w", err)
	}
	maps.Copy(p.Files, scripts)
	for _, pattern := range []string{
		"index.html", "assets/fonts/*.txt", "assets/fonts/inter-[456]00.ttf", pageDir + "/*.svg", pageDir + "/*.css", workerScript,
	} {
		names, _ := fs.Glob(sources, pattern) // The patterns are well-formed.
		if len(names) == 0 {
			return nil, fmt.Errorf("build the page: %s is missing", pattern)
		}
		for _, name := range names {
			if ext := path.Ext(name); ext == ".js" || ext == ".css" {
				p.Files[name], err = b.bundle(name)
			} else {
				p.Files[name], err = fs.ReadFile(sources, name)
			}
			if err != nil {
				return nil, fmt.Errorf("build the page: %w", err)
			}
		}
	}
	for _, name := range []string{authorScript, authorStyle} {
		if p.Author[name], err = b.bundle(name); err != nil {
			return nil, fmt.Errorf("build the page: %w", err)
		}
	}
	b.inline = true
	// A module would run after the first paint, so an article would first appear in the wrong theme.
	if p.Files[themeScript], err = b.bundle(themeScript); err != nil {
		return nil, fmt.Errorf("build the page: %w", err)
	}
	for _, name := range []string{bootScript, workerScript} {
		if p.Inline[name], err = b.bundle(name); err != nil {
			return nil, fmt.Errorf("build the page: %w", err)
		}
	}
	return p, nil
}

// recordedFiles returns the largeFiles that are made from the built-in logs.
var recordedFiles = sync.OnceValues(func() (map[string][]byte, error) {
	archive, err := recorded.Archive()
	if err != nil {
		return nil, err
	}
	lessons, err := thisProgramsCache().get(readLessons, func() ([]byte, error) { return logreader.ReadLessons(archive) })
	return map[string][]byte{recordings: pack(archive), readLessons: pack(lessons)}, err
})

func gzipped(name string) bool { return slices.Contains(largeFiles, name) }

func gunzip(data []byte) ([]byte, error) {
	z, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(z)
}

// plainSize returns the uncompressed size of gzipped data, which gzip stores in the last four bytes.
func plainSize(data []byte) int {
	if len(data) < 4 {
		return 0
	}
	return int(binary.LittleEndian.Uint32(data[len(data)-4:]))
}
