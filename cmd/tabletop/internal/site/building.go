package site

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"regexp"
	"strings"

	"tabletop/cmd/tabletop/internal/wasmbuild"
)

// buildStatusFile is what wasm/page/runtime/build.js polls. Only a page that was served during its build names it.
const buildStatusFile = "build.json"

type buildStatus struct {
	Percent int    `json:"percent"`
	Main    bool   `json:"main"`
	Worker  bool   `json:"worker"`
	Error   string `json:"error"`
}

// job is what a page needs of a [wasmbuild.Job].
type job interface {
	Status() wasmbuild.Status
	Program(ctx context.Context, file string) ([]byte, error)
	Wait() (wasmbuild.Programs, error)
	Stop()
}

// Load returns the finished page.
func Load(ctx context.Context, progress io.Writer) (*Page, error) {
	page, err := Start(ctx, progress)
	if err != nil || page.job == nil {
		return page, err
	}
	programs, err := page.job.Wait()
	if err != nil {
		return nil, err
	}
	page.Files[wasmbuild.MainFile], page.Files[wasmbuild.WorkerFile] = programs.Main, programs.Worker
	page.job = nil
	return page, nil
}

// Built waits until the page's programs are built, and returns why they could not be.
func (p *Page) Built() error {
	if p.job == nil {
		return nil
	}
	_, err := p.job.Wait()
	return err
}

// Close breaks off a build that is still under way.
func (p *Page) Close() {
	if p.job != nil {
		p.job.Stop()
	}
}

var preloadLine = regexp.MustCompile(`(?m)^<link rel="preload".*\n`)

// serveFromJob answers a request that depends on how far the build is, and reports whether it was one.
func (s *server) serveFromJob(w http.ResponseWriter, r *http.Request, name string) bool {
	if s.job == nil {
		return false
	}
	status := s.job.Status()
	switch {
	case name == wasmbuild.MainFile || name == wasmbuild.WorkerFile:
		program, err := s.job.Program(r.Context(), name)
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return true
		}
		send(w, r, program, true)
	case name == buildStatusFile:
		answer := buildStatus{Percent: status.Percent, Main: status.Main, Worker: status.Worker}
		if status.Err != nil {
			answer.Error = status.Err.Error()
		}
		_ = json.NewEncoder(w).Encode(answer) // it fails only if the page has gone
	case name == "index.html" && !status.Worker:
		page := preloadLine.ReplaceAllString(string(s.files[name]), "")
		page = strings.Replace(page, "<html ", `<html data-build="`+buildStatusFile+`" `, 1)
		send(w, r, []byte(page), false)
	default:
		return false
	}
	return true
}
