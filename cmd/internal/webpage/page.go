// Package webpage assembles the page from its sources, and serves it, also while its programs are being compiled.
//
// The launcher and the command both use it. So it imports nothing that runs a scene: the command's package site adds
// the articles, the recorded logs and an author's scenes.
package webpage

import (
	"fmt"
	"io/fs"
	"maps"
	"path"
	"strings"

	"tabletop/cmd/internal/wasmbuild"
)

// These are paths in the page.
const (
	Dir           = "wasm/page"
	BootScript    = Dir + "/boot.js"
	WorkerScript  = Dir + "/worker.js"
	ThemeScript   = Dir + "/theme.js"
	FontStyle     = Dir + "/fonts.css"
	AuthorStyle   = Dir + "/author/mistakes.css"
	RuntimeScript = "wasm_exec.js"
	SceneList     = "extra/scenes.json" // the list of the user's scenes
	Recordings    = "recordings.zip"    // the logs of the recorded lessons and of the examples
	ReadLessons   = "recordings.json"   // what the reader of logs makes of the lessons' logs

	colorStyle   = Dir + "/colors.css"
	authorScript = Dir + "/author/drafts.js"
)

// LargeFiles are the files that a Page stores gzipped. The browser fetches each on demand, and caches it for offline
// visits.
var LargeFiles = []string{wasmbuild.MainFile, wasmbuild.WorkerFile, Recordings, ReadLessons}

// Page holds the files of the page, by their paths relative to index.html.
type Page struct {
	Files  map[string][]byte // The LargeFiles are gzipped, and index.html still lacks its Front.
	Inline map[string][]byte // The boot and worker scripts without imports, for the single-file page.
	Author map[string][]byte // The script and style that reload edited scenes. Only "serve --scenes" adds them to Files.
}

// Front has the HTML of those parts of the front page that come from scenes.
type Front struct {
	Preview string // The tags with which other sites show a link to the page.
	Example string
	// Lessons is the list of lessons. It must not be empty, because the page converts stored progress with it.
	Lessons string
}

// Into returns index.html with these parts in their places.
func (f Front) Into(index string) []byte {
	parts := strings.NewReplacer("<!-- preview -->", f.Preview, "<!-- lessons -->", f.Lessons, "<!-- example -->", f.Example)
	return []byte(parts.Replace(index))
}

// Assemble builds the page from its sources and the text of wasm_exec.js, without the LargeFiles. All fonts are embedded
// in the WebAssembly. Inter is added as files too, because the first screen does not wait for that.
func Assemble(sources fs.FS, runtime []byte) (*Page, error) {
	p := &Page{Inline: map[string][]byte{}, Author: map[string][]byte{}, Files: map[string][]byte{
		RuntimeScript: runtime, SceneList: []byte("[]\n"),
	}}
	b := bundler{sources: sources, runtime: runtime}
	scripts, err := b.split(BootScript)
	if err != nil {
		return nil, fmt.Errorf("build the page: %w", err)
	}
	maps.Copy(p.Files, scripts)
	for _, pattern := range []string{
		"index.html", "assets/fonts/*.txt", "assets/fonts/inter-[456]00.ttf", Dir + "/*.svg", Dir + "/*.css", WorkerScript,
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
	for _, name := range []string{authorScript, AuthorStyle} {
		if p.Author[name], err = b.bundle(name); err != nil {
			return nil, fmt.Errorf("build the page: %w", err)
		}
	}
	b.inline = true
	// A module would run after the first paint, so an article would first appear in the wrong theme.
	if p.Files[ThemeScript], err = b.bundle(ThemeScript); err != nil {
		return nil, fmt.Errorf("build the page: %w", err)
	}
	for _, name := range []string{BootScript, WorkerScript} {
		if p.Inline[name], err = b.bundle(name); err != nil {
			return nil, fmt.Errorf("build the page: %w", err)
		}
	}
	return p, nil
}
