// Package site adds to the page what needs scenes to be run: the front page's list, the articles, the recorded logs and
// an author's scenes. It serves the result, or writes it as a folder or as one file.
package site

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"sync"

	"tabletop/cmd/internal/wasmbuild"
	"tabletop/cmd/internal/webpage"
	"tabletop/internal/logreader"
	"tabletop/scenes/recorded"
)

// Page holds all files of the page. A packaged binary embeds its exported fields with encoding/gob.
type Page struct {
	webpage.Page

	own offered // The user's scenes and course.
	// job is the build that supplies main.wasm and worker.wasm. It is nil if Files already has them.
	job job
}

// job is the build of the page's WebAssembly programs. It has the methods of [wasmbuild.Job] that a Page calls.
type job interface {
	webpage.Build
	Wait() (wasmbuild.Programs, error)
	Stop()
}

// assemble builds the page from its sources and the text of wasm_exec.js, without the programs.
func assemble(sources fs.FS, runtime []byte) (*Page, error) {
	page, err := webpage.Assemble(sources, runtime)
	if err != nil {
		return nil, err
	}
	logs, err := recordedFiles()
	if err != nil {
		return nil, fmt.Errorf("build the page: %w", err)
	}
	maps.Copy(page.Files, logs)
	return &Page{Page: *page}, nil
}

// recordedFiles returns the large files that are made from the built-in logs.
var recordedFiles = sync.OnceValues(func() (map[string][]byte, error) {
	archive, err := recorded.Archive()
	if err != nil {
		return nil, err
	}
	lessons, err := thisProgramsCache().get(webpage.ReadLessons, func() ([]byte, error) { return logreader.ReadLessons(archive) })
	return map[string][]byte{webpage.Recordings: webpage.Pack(archive), webpage.ReadLessons: webpage.Pack(lessons)}, err
})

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
