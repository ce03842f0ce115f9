package webpage

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"

	"tabletop/cmd/internal/wasmbuild"
)

// statusFile is the file that wasm/page/runtime/build.js polls.
const statusFile = "build.json"

type status struct {
	Missing []string `json:"missing,omitempty"`
	Percent int      `json:"percent"`
	Error   string   `json:"error"`
}

// Build supplies the page's programs, and tells which parts are still missing. A [wasmbuild.Job] is one.
type Build interface {
	Status() wasmbuild.Status
	Program(ctx context.Context, file string) ([]byte, error)
}

// serveFromBuild handles the requests whose response depends on the build's progress. It reports whether it handled
// this one.
func (s *Server) serveFromBuild(w http.ResponseWriter, r *http.Request, name string) bool {
	if s.Build == nil {
		return false
	}
	now := s.Build.Status()
	switch {
	case name == wasmbuild.MainFile || name == wasmbuild.WorkerFile:
		program, err := s.Build.Program(r.Context(), name)
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return true
		}
		send(w, r, program, true)
	case name == statusFile:
		answer := status{Missing: now.Missing, Percent: now.Percent}
		if now.Err != nil {
			answer.Error = now.Err.Error()
		}
		_ = json.NewEncoder(w).Encode(answer) // This fails only if the browser has disconnected.
	case name == "index.html" && len(now.Missing) > 0:
		marked := `<html data-missing="` + strings.Join(now.Missing, " ") + `" `
		Send(w, r, []byte(strings.Replace(string(s.Files[name]), "<html ", marked, 1)))
	default:
		return false
	}
	return true
}
