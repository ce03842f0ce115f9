package site

import (
	"encoding/json"
	"fmt"
	"html"
	"maps"
	"regexp"
	"sync"

	"tabletop/assets/sorting"
	"tabletop/cmd/internal/webpage"
	"tabletop/cmd/tabletop/internal/material"
	"tabletop/cmd/tabletop/internal/parallel"
	"tabletop/internal/teaching/tour"
	"tabletop/scenes"
)

// stillsFile is the file beside an article that wasm/page/start/stills.js reads. It is gzipped because a lesson's first
// picture waits for it, and a static site's server may not compress.
const stillsFile = "stills.json.gz"

// articles are the files that need a lesson to be run. Each is made when it is first asked for, so that they do not
// delay the start of a server.
type articles map[string]func() ([]byte, error)

// newArticles returns the files of the listed lessons. They are drawn again only if their scene has changed. A server
// sets readerWaits, because a lesson's first picture waits for its stills.
func newArticles(list List, site Address, readerWaits bool) articles {
	files := articles{material.PreviewFile: sync.OnceValues(frontPreview)}
	for _, sc := range list.Scenes() {
		folder := articleFolder(sc.ID)
		// Each file has a run of its own, which is cheap, so that files can be made at the same time.
		cached := func(name string, content func(*material.Article) ([]byte, error)) ([]byte, error) {
			return thisProgramsCache().get(name+"\n"+sc.Text, func() ([]byte, error) { return content(material.NewArticle(sc)) })
		}
		files[folder+"index.html"] = sync.OnceValues(func() ([]byte, error) {
			article, err := cached("index.html", (*material.Article).HTML)
			return material.WithPreviewTags(article, sc, site.of(folder)), err
		})
		files[folder+material.PreviewFile] = sync.OnceValues(func() ([]byte, error) {
			return cached(material.PreviewFile, (*material.Article).Preview)
		})
		files[folder+stillsFile] = sync.OnceValues(func() ([]byte, error) {
			if readerWaits { // Opening the cache hashes the executable, which takes longer than drawing the stills.
				return packedStills(material.NewArticle(sc))
			}
			return cached(stillsFile, packedStills)
		})
		if _, err := sc.Variant(tour.Variant); sc.ID == tour.Scene && err == nil {
			files[folder+tourStillsFile] = sync.OnceValues(func() ([]byte, error) { return packedTourStills(sc) })
		}
	}
	for _, other := range list.OtherNames {
		to := articleFolder(other.Opens.ID)
		if files[to+"index.html"] == nil { // An unlisted lesson has no article.
			to = other.Opens.Link()
		}
		files[articleFolder(other.Name)+"index.html"] = func() ([]byte, error) { return redirection(to, other.Opens.Title), nil }
	}
	return files
}

// redirection returns the page of a ticket's name or a retired id, which leads to an address of its lesson.
func redirection(to, title string) []byte {
	const page = `<!doctype html>
<html lang="en"><meta charset="utf-8"><title>%[2]s</title><meta http-equiv="refresh" content="0; url=../../%[1]s">
<p>This lesson is <a href="../../%[1]s">%[2]s</a>.</p></html>
`
	return fmt.Appendf(nil, page, html.EscapeString(to), html.EscapeString(title))
}

func packedStills(a *material.Article) ([]byte, error) {
	text, err := json.Marshal(a.Stills())
	return webpage.Pack(text), err
}

// tourStillsFile is like stillsFile, for the tour.
const tourStillsFile = "tour.json.gz"

func packedTourStills(sc *scenes.Scene) ([]byte, error) {
	stills, err := material.TourStills(sc)
	if err != nil {
		return nil, err
	}
	text, err := json.Marshal(stills)
	return webpage.Pack(text), err
}

// unsafeInPath matches the characters that are allowed in a scene's id, but unsafe in a folder's name.
var unsafeInPath = regexp.MustCompile(`[^\pL\pN_.-]|^\.|\.$`)

// articleFolder returns the path of the folder of a scene's article.
func articleFolder(id string) string {
	name := unsafeInPath.ReplaceAllStringFunc(id, func(unsafe string) string { return fmt.Sprintf("~%x", unsafe) })
	return "lessons/" + name + "/"
}

// all makes every file, on all cores.
func (a articles) all() (map[string][]byte, error) {
	names := sorting.Sorted(maps.Keys(a))
	contents, err := parallel.Map(len(names), func(i int) ([]byte, error) { return a[names[i]]() })
	files := map[string][]byte{}
	for i, name := range names {
		files[name] = contents[i]
	}
	return files, err
}
