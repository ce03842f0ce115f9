package main

import (
	"io"
	"net/http"
	"os"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"tabletop/cmd/tabletop/internal/logfs"
	"tabletop/cmd/tabletop/internal/replayprint"
	"tabletop/cmd/tabletop/internal/site"
	"tabletop/engine/trace"
	"tabletop/replay"
	"tabletop/replay/calls"
	"tabletop/replay/decode"
	"tabletop/replay/source"
	"tabletop/scenes"
)

type viewFlags struct {
	serveOptions
	fields map[string]string
}

func (f *viewFlags) define(set *pflag.FlagSet) {
	f.serveOptions.define(set)
	fieldOption(set, &f.fields)
}

// execute serves the page with logs, a trace or a scene open in it.
func (f *viewFlags) execute(paths []string, s streams) (err error) {
	o, fields := &f.serveOptions, f.fields
	if len(paths) == 0 {
		return usagef("view: expected logs, a trace or a scene: files, folders or patterns, or - for standard input")
	}
	if err := o.parse("view"); err != nil {
		return err
	}
	if !site.Loopback(o.addr.Host) {
		return usagef("view: --addr %s: your files are served to this machine only; use 127.0.0.1, [::1] or localhost", o.typedAddr)
	}
	if _, missing := os.Stat(paths[0]); missing != nil && len(paths) == 1 {
		sc, unknown := scenes.Find(paths[0])
		if isBareWord := !looksLikePath(paths[0]) && !strings.ContainsAny(paths[0], "*?[") && paths[0] != "-"; isBareWord && sc == nil {
			return usagef("view: no such file or directory, and %v", unknown)
		}
		if sc != nil {
			sayIfRetired(s.err, paths[0], sc)
			return servePage(s, o, func(page *site.Page) (http.Handler, string, error) {
				handler, _, err := page.Handler("")
				return handler, "#scene=" + sc.ID, err
			})
		}
	}
	files, unread, err := logfs.Collect(paths, s.in)
	if err != nil {
		return err
	}
	defer logfs.Close(files)
	for _, f := range unread {
		say(s.err, "tabletop: %s: %s\n", f.Path, f.Reason)
	}
	if len(files) == 0 {
		return deviation{}
	}
	if len(files) == 1 && calls.Begins(head(files[0])) {
		file, err := viewableCalls(files[0], fields, s)
		if err != nil {
			return err
		}
		files = []source.File{file}
	} else if len(fields) > 0 {
		return usagef("view: --field is for one file of calls that is not compressed")
	} else if files, err = viewable(files, newStatus(s.err)); err != nil {
		return err
	}
	return servePage(s, o, func(page *site.Page) (http.Handler, string, error) {
		return page.View(strings.Join(paths[:min(len(paths), 3)], ", "), files)
	})
}

// viewable returns the files to show. If the page could show none of them, it returns the error here, so that the user
// sees it in the terminal. Given both logs and scenes, it returns only the logs.
func viewable(files []source.File, status *statusLine) ([]source.File, error) {
	defer status.clear()
	status.show("view: reading the files")
	if f := files[0]; len(files) == 1 && trace.Begins(head(f)) {
		_, err := readTrace(f.Name, io.NewSectionReader(f, 0, f.Size))
		return files, err
	}
	var lessons, others []source.File
	for _, f := range files {
		if holdsScene(f) {
			lessons = append(lessons, f)
		} else {
			others = append(others, f)
		}
	}
	if slices.ContainsFunc(others, func(f source.File) bool {
		kind := replay.Kind(f, reading())
		return kind != "unknown" && kind != "members"
	}) {
		return others, nil
	}
	// No file was recognized as a log, but replay.Kind reads only the start of a file. So unless there are scenes to
	// show, try a full import, which either succeeds or says why the files are unusable.
	if len(lessons) == 0 {
		imported, err := replay.Read(others, reading())
		return others, replayprint.FileErrors(io.Discard, imported, err)
	}
	for _, f := range lessons {
		text, err := io.ReadAll(decode.Reader(io.NewSectionReader(f, 0, f.Size)))
		if err == nil {
			_, err = scenes.Parse(f.Name, text)
		}
		if err != nil {
			return nil, err
		}
	}
	return lessons, nil
}
