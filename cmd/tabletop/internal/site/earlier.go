package site

import (
	"bytes"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"

	"tabletop/cmd/internal/webpage"
	"tabletop/cmd/tabletop/internal/material"
	"tabletop/cmd/tabletop/internal/outfile"
)

// Folder is the kind of folder that holds a static site.
var Folder = outfile.FolderKind{Name: "site", Unlisted: unlistedFiles}

// unlistedFiles returns the files of a site that was stored without a list. Several bundles may have left their lessons
// there, and its offline script names only those of the last, so the files are told by their places and contents.
func unlistedFiles(dir fs.FS) (names []string) {
	has := func(name, text string) bool {
		content, _ := fs.ReadFile(dir, name) // A missing file has no text.
		return bytes.Contains(content, []byte(text))
	}
	if !has("offline.js", "self.site = {") {
		return nil
	}
	// The offline script has the digest of the front page, which is the file that a site's owner is likely to change.
	if front, _ := fs.ReadFile(dir, "index.html"); has("offline.js", integrityOf(front)) {
		names = append(names, "index.html")
	}
	add := func(patterns ...string) {
		for _, pattern := range patterns {
			found, _ := fs.Glob(dir, pattern) // The patterns are well-formed.
			names = append(names, found...)
		}
	}
	add("offline.js", ".nojekyll", SingleName, webpage.RuntimeScript, material.PreviewFile, webpage.SceneList, packedCourse)
	add(webpage.Dir+"-"+strings.Repeat("[0-9a-f]", 16)+"/*.*", "assets/fonts/inter-[456]00.ttf", "assets/fonts/*OFL*.txt")
	add(articleFiles...)
	for _, name := range webpage.LargeFiles {
		add(name, name+".gz")
	}
	articles, _ := fs.Glob(dir, "lessons/*/index.html")
	for _, article := range articles {
		if folder := path.Dir(article) + "/"; has(article, `<nav aria-label="Tabletop">`) {
			add(article, folder+material.PreviewFile, folder+stillsFile, folder+tourStillsFile)
		}
	}
	extras, _ := fs.Glob(dir, "extra/*")
	for _, name := range extras {
		text, _ := fs.ReadFile(dir, name)
		id := ownFile{name: name, text: string(text)}.sceneID()
		isOffered := has(webpage.SceneList, `"name":`+strconv.Quote(path.Base(name)))
		if id != "" && (isOffered || slices.Contains(names, articleFolder(id)+"index.html")) {
			names = append(names, name)
		}
	}
	return names
}
