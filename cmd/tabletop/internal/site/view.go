package site

import (
	"cmp"
	"crypto/rand"
	"crypto/subtle"
	"encoding/json"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"tabletop/replay/source"
)

// viewedFile is an entry of the list that wasm/page/runtime/viewed.js reads.
type viewedFile struct {
	Name     string `json:"name"`
	URL      string `json:"url"`
	Modified int64  `json:"modified_ms"`
}

// View returns a handler that serves the page with files open in it, and the unguessable path prefix that it serves
// below. The files are addressed by number, so a request cannot reach any other file.
func (p *Page) View(title string, files []source.File) (h http.Handler, prefix string, err error) {
	const listName = "view/files.json"
	s, err := p.server()
	if err != nil {
		return nil, "", err
	}
	var list []viewedFile
	for i, f := range files {
		name := "view/" + strconv.Itoa(i)
		s.viewed[name] = f
		list = append(list, viewedFile{Name: cmp.Or(f.Portable, f.Name), URL: name, Modified: f.Modified / 1000})
	}
	if s.Files[listName], err = json.Marshal(list); err != nil {
		return nil, "", err
	}
	page := Opening{Heading: title, Text: "The files are read in this browser."}.withHeading(string(s.Files["index.html"]))
	s.Files["index.html"] = []byte(strings.Replace(page, "<html ", `<html data-view="`+listName+`" `, 1))
	token := rand.Text()
	return private(token, s), token + "/", nil
}

// private rejects requests that lack the token. To prevent DNS rebinding, it also rejects those whose Host is not a
// loopback address.
func private(token string, next http.Handler) http.Handler {
	next = http.StripPrefix("/"+token, next)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		given, _, slash := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
		switch {
		case !Loopback((&url.URL{Host: r.Host}).Hostname()) || subtle.ConstantTimeCompare([]byte(given), []byte(token)) != 1:
			http.Error(w, "open the whole address that tabletop view printed", http.StatusForbidden)
		case !slash:
			http.Redirect(w, r, "/"+token+"/", http.StatusFound)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

// Loopback reports whether a host is this machine, without asking DNS.
func Loopback(host string) bool {
	return strings.EqualFold(host, "localhost") || net.ParseIP(host).IsLoopback()
}
