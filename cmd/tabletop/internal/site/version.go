package site

import (
	"bytes"
	"maps"
	"net/url"
	"slices"
	"strings"

	"tabletop/cmd/internal/webpage"
)

// This file puts a version into the addresses of a static site's files. Without it, a slow network or a cache could give
// the page of one deployment a script of another.

// articleFiles are the files below webpage.Dir that articles refer to. They also keep their plain names, because an article
// is the same file on a static site and on a server.
var articleFiles = []string{webpage.Dir + "/article.css", webpage.FontStyle, webpage.Dir + "/icon.svg", webpage.ThemeScript}

// withVersionedFolder moves the scripts and styles to a folder that is named after their content and the programs. A
// query would not do for these, because the service workers of earlier releases ignore it. A change of the lessons alone
// keeps the name, so that pages that are open can still start their worker.
func withVersionedFolder(files map[string][]byte, programsVersion string) map[string][]byte {
	isCode := func(name string) bool { return strings.HasPrefix(name, webpage.Dir+"/") }
	code := maps.Clone(files)
	maps.DeleteFunc(code, func(name string, _ []byte) bool { return !isCode(name) })
	code["programs"] = []byte(programsVersion)
	folder := webpage.Dir + "-" + webpage.Version(code)

	moved := map[string][]byte{}
	for name, data := range files {
		if isCode(name) {
			moved[folder+strings.TrimPrefix(name, webpage.Dir)] = data
		}
		if !isCode(name) || slices.Contains(articleFiles, name) {
			moved[name] = data
		}
	}
	// The page's own references are in its head. The body has users' text, which must stay as it is.
	head, body, _ := bytes.Cut(files["index.html"], []byte("</head>"))
	head = bytes.ReplaceAll(head, []byte(`="`+webpage.Dir+"/"), []byte(`="`+folder+"/"))
	moved["index.html"] = slices.Concat(head, []byte("</head>"), body)
	return moved
}

// versionedAddress returns the address at which the page asks for a file.
func versionedAddress(name string, content []byte, filesVersion string) string {
	address := (&url.URL{Path: name}).String()
	switch {
	case name == webpage.RuntimeScript:
		return address + webpage.RuntimeQuery(content)
	case strings.HasPrefix(name, "extra/"):
		return address + "?v=" + filesVersion
	}
	return address
}
