package site

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"

	"tabletop/cmd/tabletop/internal/wasmbuild"
)

// buildStatusFile is the file that wasm/page/runtime/build.js polls. index.html refers to it only while the build is
// running.
const buildStatusFile = "build.json"

type buildStatus struct {
	Percent int    `json:"percent"`
	Main    bool   `json:"main"`
	Worker  bool   `json:"worker"`
	Error   string `json:"error"`
}

// job is the build of the page's WebAssembly programs. It has the methods of [wasmbuild.Job] that a Page calls.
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

// Built waits until the page's programs are built, and returns the error of the build.
func (p *Page) Built() error {
	if p.job == nil {
		return nil
	}
	_, err := p.job.Wait()
	return err
}

// Close cancels the build if it is still running.
func (p *Page) Close() {
	if p.job != nil {
		p.job.Stop()
	}
}

// serveFromJob handles the requests whose response depends on the build's progress. It reports whether it handled this
// one.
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
		_ = json.NewEncoder(w).Encode(answer) // This fails only if the browser has disconnected.
	case name == "index.html" && !status.Worker:
		page := strings.Replace(string(s.files[name]), "<html ", `<html data-build="`+buildStatusFile+`" `, 1)
		send(w, r, []byte(page), false)
	default:
		return false
	}
	return true
}
