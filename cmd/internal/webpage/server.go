package webpage

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
)

// contentPolicy lets the page load only its own files and run only its own WebAssembly. So logs cannot leave the
// machine, even through a malicious lesson.
const contentPolicy = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data:; " +
	"font-src 'self'; connect-src 'self'; worker-src 'self'; object-src 'none'; base-uri 'none'; form-action 'none'"

// Server answers the requests of the page.
type Server struct {
	Files map[string][]byte
	Build Build // Nil if Files has the programs.
	// Other answers for a name that is neither in Files nor from the Build. The response has its headers already.
	Other func(w http.ResponseWriter, r *http.Request, name string)
}

func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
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
	kind, known := MediaType(name)
	if !known {
		kind = "text/plain; charset=utf-8"
	}
	h.Set("Content-Type", kind)
	if s.serveFromBuild(w, r, name) {
		return
	}
	body, ok := s.Files[name]
	if !ok {
		s.Other(w, r, name)
		return
	}
	send(w, r, body, slices.Contains(LargeFiles, name))
}

// Send sends a body, compressed if the client accepts that.
func Send(w http.ResponseWriter, r *http.Request, body []byte) { send(w, r, body, false) }

// send sends a body in an encoding that the client accepts. The argument packed says that body is already gzipped.
func send(w http.ResponseWriter, r *http.Request, body []byte, packed bool) {
	sum := sha256.Sum256(body)
	tag := hex.EncodeToString(sum[:12])
	if packed {
		w.Header().Set("X-Size", strconv.Itoa(PlainSize(body))) // The progress bar counts uncompressed bytes.
	}
	switch {
	case takesGzip(r) && (packed || len(body) > 1024):
		if !packed {
			body = Pack(body)
		}
		tag += "-gz"
		w.Header().Set("Content-Encoding", "gzip")
	case packed:
		var err error
		if body, err = Unpack(body); err != nil {
			http.Error(w, "the build is damaged: "+err.Error(), http.StatusInternalServerError)
			return
		}
	}
	w.Header().Set("Vary", "Accept-Encoding")
	w.Header().Set("Etag", `"`+tag+`"`)
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(body))
}

func takesGzip(r *http.Request) bool {
	return strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") && r.Header.Get("Range") == ""
}

// MediaType returns the Content-Type for a file name. It does not use package mime, because operating systems disagree
// about .js and .wasm.
func MediaType(name string) (string, bool) {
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
