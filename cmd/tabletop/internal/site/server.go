package site

import (
	"io"
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"

	"tabletop/cmd/internal/webpage"
	"tabletop/replay/source"
)

// server serves the page with its articles and the viewed files.
type server struct {
	webpage.Server
	articles articles
	viewed   map[string]source.File
}

// Handler serves the page. If scenesDir is not "", it also serves the scene files and the course in that directory, and
// follows their changes. It returns their current mistakes, one line each.
func (p *Page) Handler(scenesDir string) (h http.Handler, problems []string, err error) {
	if scenesDir == "" {
		h, err = p.server()
		return h, nil, err
	}
	w := &watcher{page: p, dir: scenesDir}
	_, problems, err = w.update()
	return w, problems, err
}

func (p *Page) server() (*server, error) {
	list := p.lessonList()
	files, err := p.withFrontPage(list, "", articleFolder)
	s := &server{articles: newArticles(list, "", true), viewed: map[string]source.File{}}
	s.Server = webpage.Server{Files: files, Build: p.job, Other: s.serveOther}
	return s, err
}

func (s *server) serveOther(w http.ResponseWriter, r *http.Request, name string) {
	f, isViewed := s.viewed[name]
	if !isViewed {
		s.serveArticle(w, r, name)
		return
	}
	w.Header().Set("Cache-Control", "no-store") // Keep the user's logs out of the browser's cache.
	http.ServeContent(w, r, "", time.Time{}, io.NewSectionReader(f, 0, f.Size))
}

// serveArticle serves a file of an article, or answers 404.
func (s *server) serveArticle(w http.ResponseWriter, r *http.Request, name string) {
	if s.articles[name] == nil && s.articles[name+"/index.html"] == nil {
		name = strings.ToLower(name) // People type the name of a ticket in capitals.
	}
	if s.articles[name+"/index.html"] != nil {
		// An article's links need the slash. The location is relative, because "view" serves below a prefix.
		w.Header().Set("Location", url.PathEscape(path.Base(name))+"/")
		w.WriteHeader(http.StatusFound)
		return
	}
	content := s.articles[name]
	if content == nil {
		http.Error(w, "There is no such file. The front page of this site lists the lessons.", http.StatusNotFound)
		return
	}
	body, err := content()
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	webpage.Send(w, r, body)
}
