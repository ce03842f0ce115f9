package site

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"

	"tabletop/scenes"
)

// draftList is what wasm/page/author/drafts.js polls. Only a served directory has it, and only its index.html names it.
const draftList = "extra/drafts.json"

// drafts changes whenever the page has to.
type drafts struct {
	Files  []draft        `json:"files"`
	Course *scenes.Course `json:"course"`
}

// draft is a file that is being written.
type draft struct {
	Name     string    `json:"name"`
	ID       string    `json:"id"`   // of its scene, empty for a course or where it is not known
	Text     string    `json:"text"` // the last version of a scene that had no mistake, empty for none
	Seed     string    `json:"seed"` // of that version
	Mistakes []mistake `json:"mistakes"`
}

type mistake struct {
	Line   int    `json:"line"` // 0 for one of the whole file
	Text   string `json:"text"`
	Source string `json:"source"` // the line as it is written
}

func mistakesOf(f ownFile, err error) []mistake {
	all, lines := []mistake{}, strings.Split(f.text, "\n")
	for _, m := range scenes.MistakesOf(err) {
		shown := mistake{Line: m.Line, Text: m.Brief()}
		if m.Line >= 1 && m.Line <= len(lines) {
			shown.Source = strings.TrimSpace(lines[m.Line-1])
		}
		if f.isCourse() && strings.HasPrefix(strings.ToLower(shown.Source), "note") { // the page may be on a projector
			shown.Source = "note …"
		}
		all = append(all, shown)
	}
	if err != nil && len(all) == 0 {
		all = append(all, mistake{Text: strings.TrimPrefix(err.Error(), f.name+": ")})
	}
	return all
}

// watcher serves the page with a directory as it is at each request. The page asks, so nothing runs while none is open.
type watcher struct {
	page *Page
	dir  string

	mu      sync.Mutex
	files   []ownFile // of which current was made
	good    lastGood
	current *server
}

// update reads the directory, and makes the site again if a file has changed. It then returns the files' problems.
func (w *watcher) update() (s *server, problems []string, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	files, err := readFolder(w.dir)
	if err != nil || w.current != nil && slices.Equal(files, w.files) {
		return w.current, nil, err
	}
	page, err := w.page.with(w.good.offer(files))
	if err != nil {
		return w.current, nil, err
	}
	if s, err = page.server(); err != nil {
		return w.current, nil, err
	}
	if s.files[draftList], err = json.Marshal(drafts{page.own.drafts, page.own.chosen()}); err != nil {
		return w.current, nil, err
	}
	maps.Copy(s.files, w.page.Author)
	s.files["index.html"] = []byte(strings.NewReplacer("<html ", `<html data-drafts="`+draftList+`" `,
		"</head>", `<link rel="stylesheet" href="`+authorStyle+`"></head>`).Replace(string(s.files["index.html"])))
	w.files, w.current = files, s
	return s, page.own.problems, nil
}

// ServeHTTP answers from the last site that could be made: a directory may be gone for a moment, as when git changes the branch.
func (w *watcher) ServeHTTP(out http.ResponseWriter, r *http.Request) {
	s, _, _ := w.update()
	s.ServeHTTP(out, r)
}
