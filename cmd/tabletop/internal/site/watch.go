package site

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"

	"tabletop/cmd/internal/webpage"
	"tabletop/internal/teaching/course"
	"tabletop/scenes"
)

// draftList is the file that wasm/page/author/drafts.js polls. It exists only while a directory of scenes is served.
const draftList = "extra/drafts.json"

// drafts is the content of draftList. The page updates itself whenever this content changes.
type drafts struct {
	Files  []draft        `json:"files"`
	Course *course.Course `json:"course"`
}

// draft is a scene file or course file that the user is editing.
type draft struct {
	Name     string    `json:"name"`
	ID       string    `json:"id"`   // The scene's id. It is empty for a course, or if the id is unknown.
	Text     string    `json:"text"` // The last valid version of the scene, or "" if there is none.
	Seed     string    `json:"seed"` // The seed of that valid version.
	Mistakes []mistake `json:"mistakes"`
}

type mistake struct {
	Line   int    `json:"line"` // The line number, or 0 for a mistake about the whole file.
	Text   string `json:"text"`
	Source string `json:"source"` // The text of that line.

	// Problem and Expected are the two parts of Text. Expected is empty if Text does not say what was expected.
	Problem  string `json:"problem"`
	Expected string `json:"expected"`
}

func mistakesOf(f ownFile, err error) []mistake {
	all, lines := []mistake{}, strings.Split(f.text, "\n")
	for _, m := range scenes.MistakesOf(err) {
		shown := mistake{Line: m.Line, Text: m.Brief()}
		shown.Problem, shown.Expected = m.Parts()
		if m.Line >= 1 && m.Line <= len(lines) {
			shown.Source = strings.TrimSpace(lines[m.Line-1])
		}
		// Hide speaker notes, because the page may be on a projector.
		if f.isCourse() && strings.HasPrefix(strings.ToLower(shown.Source), "note") {
			shown.Source = "note …"
		}
		all = append(all, shown)
	}
	if err != nil && len(all) == 0 {
		all = append(all, mistake{Text: strings.TrimPrefix(err.Error(), f.name+": ")})
	}
	return all
}

// watcher serves the page with the current scenes of a directory, which it rereads on each request. The page polls for
// changes, so no work is done while no page is open.
type watcher struct {
	page *Page
	dir  string

	mu      sync.Mutex
	files   []ownFile // The files from which current was built.
	good    lastGood
	current *server
}

// update rereads the directory. If a file has changed, it rebuilds the site and returns the files' mistakes and
// warnings.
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
	if s.Files[draftList], err = json.Marshal(drafts{page.own.drafts, page.own.chosen()}); err != nil {
		return w.current, nil, err
	}
	maps.Copy(s.Files, w.page.Author)
	s.Files["index.html"] = []byte(strings.NewReplacer("<html ", `<html data-drafts="`+draftList+`" `,
		"</head>", `<link rel="stylesheet" href="`+webpage.AuthorStyle+`"></head>`).Replace(string(s.Files["index.html"])))
	w.files, w.current = files, s
	problems = slices.Clone(page.own.problems)
	if c := page.own.chosen(); c != nil {
		for _, warning := range c.Warnings {
			problems = append(problems, "warning: "+warning)
		}
	}
	return s, problems, nil
}

// ServeHTTP serves the last site that could be built. It ignores errors, because the directory may briefly vanish, as
// when git switches branches.
func (w *watcher) ServeHTTP(out http.ResponseWriter, r *http.Request) {
	s, _, _ := w.update()
	s.ServeHTTP(out, r)
}
