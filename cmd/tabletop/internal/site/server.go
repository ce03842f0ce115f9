package site

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"net/http"
	"net/url"
	"path"
	"strconv"
	"strings"
	"time"

	"tabletop/replay/source"
)

// contentPolicy lets the page load only its own files and run only its own WebAssembly. So logs cannot leave the
// machine, even through a malicious lesson.
const contentPolicy = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data:; " +
	"font-src 'self'; connect-src 'self'; worker-src 'self'; object-src 'none'; base-uri 'none'; form-action 'none'"

// server answers the requests of the page.
type server struct {
	files    map[string][]byte
	articles articles
	viewed   map[string]source.File
	job      job // The running build, or nil for a finished page.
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
	articles := newArticles(list, "", true)
	return &server{files: files, articles: articles, viewed: map[string]source.File{}, job: p.job}, err
}

// ServeHTTP serves the page's files and the viewed files, and answers 404 for any other path.
func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Security-Policy", contentPolicy)
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cross-Origin-Embedder-Policy", "require-corp")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cache-Control", "no-cache")
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		h.Set("Allow", "GET, HEAD")
		http.Error(w, "this site is only read", http.StatusMethodNotAllowed)
		return
	}
	name := strings.TrimPrefix(r.URL.Path, "/")
	if name == "" || strings.HasSuffix(name, "/") {
		name += "index.html"
	}
	kind, known := mediaType(name)
	if !known {
		kind = "text/plain; charset=utf-8"
	}
	h.Set("Content-Type", kind)
	if f, ok := s.viewed[name]; ok {
		h.Set("Cache-Control", "no-store") // Keep the user's logs out of the browser's cache.
		http.ServeContent(w, r, "", time.Time{}, io.NewSectionReader(f, 0, f.Size))
		return
	}
	if s.serveFromJob(w, r, name) {
		return
	}
	body, ok := s.files[name]
	if !ok {
		s.serveArticle(w, r, name)
		return
	}
	send(w, r, body, gzipped(name))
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
	send(w, r, body, false)
}

// send sends a body in an encoding that the client accepts. The argument packed says that body is already gzipped.
func send(w http.ResponseWriter, r *http.Request, body []byte, packed bool) {
	sum := sha256.Sum256(body)
	tag := hex.EncodeToString(sum[:12])
	if packed {
		w.Header().Set("X-Size", strconv.Itoa(plainSize(body))) // The progress bar counts uncompressed bytes.
	}
	switch {
	case takesGzip(r) && (packed || len(body) > 1024):
		if !packed {
			body = pack(body)
		}
		tag += "-gz"
		w.Header().Set("Content-Encoding", "gzip")
	case packed:
		var err error
		if body, err = gunzip(body); err != nil {
			http.Error(w, "the build is damaged: "+err.Error(), http.StatusInternalServerError)
			return
		}
	}
	w.Header().Set("Vary", "Accept-Encoding")
	w.Header().Set("Etag", `"`+tag+`"`)
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(body))
}

func pack(body []byte) []byte {
	var out bytes.Buffer
	z := gzip.NewWriter(&out)
	if _, err := z.Write(body); err != nil || z.Close() != nil {
		return nil
	}
	return out.Bytes()
}

func takesGzip(r *http.Request) bool {
	return strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") && r.Header.Get("Range") == ""
}

// mediaType returns the Content-Type for a file name. It does not use package mime, because operating systems disagree
// about .js and .wasm.
func mediaType(name string) (string, bool) {
	switch path.Ext(name) {
	case ".html":
		return "text/html; charset=utf-8", true
	case ".js":
		return "text/javascript; charset=utf-8", true
	case ".css":
		return "text/css; charset=utf-8", true
	case ".json":
		return "application/json", true
	case ".wasm":
		return "application/wasm", true
	case ".zip":
		return "application/zip", true
	case ".txt":
		return "text/plain; charset=utf-8", true
	case ".ttf":
		return "font/ttf", true
	case ".gz":
		return "application/gzip", true
	case ".png":
		return "image/png", true
	case ".jpg":
		return "image/jpeg", true
	case ".svg":
		return "image/svg+xml", true
	}
	return "", false
}
