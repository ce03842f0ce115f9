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

// report prints the job's progress until it ends. On a terminal it rewrites one line every second, so that the page's
// address stays visible above it. Anywhere else, such as in a log, it prints one line for each phase.
func (j *Job) report() {
	format, line := "%s\n", phaseLine
	if isTerminal(j.progress) {
		format, line = "\r%-78s", progressLine
		defer fmt.Fprintln(j.progress)
	}
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	for printed := ""; ; {
		if text := line(j.Status(), time.Since(j.began)); text != printed {
			fmt.Fprintf(j.progress, format, text)
			printed = text
		}
		select {
		case <-ticker.C:
		case <-j.ended:
			if j.err == nil {
				fmt.Fprintf(j.progress, format, fmt.Sprintf("built the page in %.0f s", time.Since(j.began).Seconds()))
			}
			return
		}
	}
}

func phaseLine(s Status, _ time.Duration) string {
	return "building the page: " + phase(s, "compiling the simulator, which can take some minutes")
}

func progressLine(s Status, elapsed time.Duration) string {
	return fmt.Sprintf("building the page: %.0f s, %s", elapsed.Seconds(), phase(s, fmt.Sprintf("%d %% of the simulator", s.Percent)))
}

// phase says what a job is doing. The argument first is the text for compiling the simulator.
func phase(s Status, first string) string {
	switch {
	case s.Worker:
		return "all is compiled, now saving it for the next start"
	case s.Main:
		return "the simulator is ready, now the reader of logs"
	}
	return first
}

func isTerminal(w io.Writer) bool {
	file, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := file.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}
