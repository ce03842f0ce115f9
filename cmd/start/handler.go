package main

import (
	"cmp"
	_ "embed"
	"fmt"
	"html"
	"io/fs"
	"net/http"
	"path"

	"tabletop/cmd/internal/wasmbuild"
	"tabletop/cmd/internal/webpage"
)

// The launcher cannot run scenes, so these parts of the front page are generated. After changing a lesson or a picture:
//
//	go test ./cmd/tabletop/internal/site -run Launcher -rewrite
var (
	//go:embed front/lessons.html
	lessons string
	//go:embed front/example.html
	example string
)

// commandPart is the name by which wasm/page/runtime/build.js knows the command among the missing parts.
const commandPart = "command"

// launch serves the page until the command runs, and from then on passes every request to the command.
type launch struct {
	webpage.Build // The build of the page's programs.

	command *command
	page    webpage.Server
}

func newHandler(sources fs.FS, runtime []byte, programs webpage.Build, c *command) (http.Handler, error) {
	page, err := webpage.Assemble(sources, runtime)
	if err != nil {
		return nil, err
	}
	page.Files["index.html"] = webpage.Front{Lessons: lessons, Example: example}.Into(string(page.Files["index.html"]))
	l := &launch{Build: programs, command: c}
	l.page = webpage.Server{Files: page.Files, Build: l, Other: l.waitForCommand}
	return l, nil
}

func (l *launch) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if server := l.command.server(); server != nil {
		server.ServeHTTP(w, r)
		return
	}
	l.page.ServeHTTP(w, r)
}

// Status adds the command to the missing parts of the page.
func (l *launch) Status() wasmbuild.Status {
	status := l.Build.Status()
	if len(status.Missing) == 0 {
		status.Percent = l.command.Phase().Percent
	}
	status.Missing, status.Err = append(status.Missing, commandPart), cmp.Or(status.Err, l.command.Err())
	return status
}

// waitForCommand answers for a file that only the command can have. A person gets a page that explains the wait, and
// a script's request is held until the command answers it.
func (l *launch) waitForCommand(w http.ResponseWriter, r *http.Request, name string) {
	if ext := path.Ext(name); ext == ".html" || ext == "" {
		l.serveWaitingPage(w)
		return
	}
	select {
	case <-r.Context().Done():
	case <-l.command.Ended():
		if err := l.command.Err(); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		clear(w.Header()) // The proxy would add the command's headers to these.
		l.ServeHTTP(w, r)
	}
}

const waitingPage = `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>Tabletop</title><link rel="icon" href="/` + webpage.Dir + `/icon.svg"><script src="/` + webpage.ThemeScript + `"></script>
<link rel="stylesheet" href="/` + webpage.FontStyle + `"><link rel="stylesheet" href="/` + webpage.Dir + `/article.css">
<main><h1>%s</h1><p>%s</p><p><a href="/">Go to the front page</a></p></main></html>
`

func (l *launch) serveWaitingPage(w http.ResponseWriter) {
	status := l.Status()
	heading, text := "The articles could not be built", fmt.Sprint(status.Err)
	if status.Err == nil {
		heading, text = "The articles are still being built", "They come after the simulator and the reader of logs."
		if status.Missing[0] == commandPart {
			text = fmt.Sprintf("The build is %d\u00a0%% done.", status.Percent)
		}
		text += " This page opens by itself when they are ready."
		w.Header().Set("Refresh", "2")
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(http.StatusServiceUnavailable)
	fmt.Fprintf(w, waitingPage, heading, html.EscapeString(text))
}
