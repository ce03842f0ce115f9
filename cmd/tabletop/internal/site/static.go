package site

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/cmd/internal/webpage"
	"tabletop/cmd/tabletop/internal/material"
)

//go:embed offline.js
var offlineScript string

// Site returns the files of the static site, by their paths. The site needs no compression from its server, because the
// page fetches gzipped copies of the programs. A service worker caches the other files for offline visits.
func (p *Page) Site(address Address) (map[string][]byte, error) {
	files, err := p.static(address)
	if err != nil {
		return nil, err
	}
	// The offline copy leaves out the articles, because its simulator can show every lesson.
	made, err := newArticles(p.lessonList(), address, false).all()
	if err != nil {
		return nil, err
	}
	maps.Copy(files, made)
	var single bytes.Buffer
	err = p.WriteSingle(&single, Opening{})
	files[SingleName] = single.Bytes()
	return files, err
}

func (p *Page) static(address Address) (map[string][]byte, error) {
	files, err := p.withFrontPage(p.lessonList(), address, articleFolder)
	if err != nil {
		return nil, err
	}
	programs := map[string][]byte{}
	for _, name := range webpage.LargeFiles {
		programs[name] = files[name]
		delete(files, name)
	}
	// The WebAssembly programs get a version hash apart from that of the other files, so that students need not
	// download them again when only a lesson has changed.
	programsVersion := webpage.Version(programs)
	files = withVersionedFolder(files, programsVersion)
	filesVersion := webpage.Version(files)
	marked := fmt.Appendf(nil, `<html data-programs="%s" data-version="%s" `, programsVersion, filesVersion)
	files["index.html"] = bytes.Replace(files["index.html"], []byte("<html "), marked, 1)
	var kept, digests []string
	for _, name := range sorting.Sorted(maps.Keys(files)) {
		if isLicence(name) || slices.Contains(articleFiles, name) {
			continue
		}
		kept = append(kept, versionedAddress(name, files[name], filesVersion))
		digests = append(digests, integrityOf(files[name]))
	}
	articles := map[string]string{}
	for _, sc := range p.lessonList().Scenes() {
		articles[articleFolder(sc.ID)] = material.PlayerLink(sc)
	}
	site, err := json.Marshal(map[string]any{
		"version": filesVersion, "programs": programsVersion, "files": kept, "digests": digests, "articles": articles,
	})
	if err != nil {
		return nil, err
	}
	files["offline.js"] = fmt.Appendf(nil, "self.site = %s;\n%s", site, offlineScript)
	files[".nojekyll"] = nil // This file makes GitHub Pages serve the others unchanged.
	for name, packed := range programs {
		files[name+".gz"] = packed
		if files[name], err = webpage.Unpack(packed); err != nil {
			return nil, err
		}
	}
	return files, nil
}

func isLicence(name string) bool {
	return strings.HasPrefix(name, "assets/") && strings.HasSuffix(name, ".txt")
}

// integrityOf returns the digest of a file, as browsers check it.
func integrityOf(content []byte) string {
	sum := sha256.Sum256(content)
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}
