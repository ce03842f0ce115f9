package wasmbuild

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// These constants scale the progress that is shown. With an empty cache, compiling ends after compiledShare of a
// program's total build time, and linking ends after linkedShare of it.
const (
	compiledShare = 0.85
	linkedShare   = 0.9
)

// packageShares returns the packages that a build has to compile, each with its share of their total source size. It
// returns nil if the go command fails, because the build will then report the error.
func (b *Builder) packageShares(ctx context.Context, path string, flags []string) map[string]float64 {
	args := slices.Concat([]string{"list", "-deps", "-json=ImportPath,Dir,GoFiles,Stale"}, flags, []string{path})
	listed, err := b.goForWasm(ctx, args).Output()
	if err != nil {
		return nil
	}
	shares, total := map[string]float64{}, 0.0
	for packages := json.NewDecoder(bytes.NewReader(listed)); packages.More(); {
		var p struct {
			ImportPath, Dir string
			GoFiles         []string
			Stale           bool
		}
		err := packages.Decode(&p)
		if err != nil {
			return nil
		}
		if p.Stale {
			shares[p.ImportPath] = float64(sizeOfFiles(p.Dir, p.GoFiles))
			total += shares[p.ImportPath]
		}
	}
	for path := range shares {
		shares[path] /= max(total, 1)
	}
	return shares
}

func sizeOfFiles(dir string, names []string) (size int64) {
	for _, name := range names {
		info, err := os.Stat(filepath.Join(dir, name))
		if err == nil {
			size += info.Size()
		}
	}
	return size
}

// report prints the job's progress once a second until it ends. On a terminal it rewrites one line, so that the page's
// address stays visible above it.
func (j *Job) report() {
	format := "%s\n"
	if isTerminal(j.progress) {
		format = "\r%-78s"
		defer fmt.Fprintln(j.progress)
	}
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	for {
		select {
		case <-ticker.C:
			fmt.Fprintf(j.progress, format, progressLine(j.Status(), time.Since(j.began)))
		case <-j.ended:
			if j.err == nil {
				fmt.Fprintf(j.progress, format, fmt.Sprintf("built the page in %.0f s", time.Since(j.began).Seconds()))
			}
			return
		}
	}
}

func progressLine(s Status, elapsed time.Duration) string {
	state := fmt.Sprintf("%d %% of the simulator", s.Percent)
	switch {
	case s.Worker:
		state = "all is compiled, now saving it for the next start"
	case s.Main:
		state = "the simulator is ready, now the reader of logs"
	}
	return fmt.Sprintf("building the page: %.0f s, %s", elapsed.Seconds(), state)
}

func isTerminal(w io.Writer) bool {
	file, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := file.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}
