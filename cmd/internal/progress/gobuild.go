// Package progress follows a build of the go command, and prints how far it has come.
package progress

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// compiledShare is how much of a build is over when all its packages are compiled. The rest is for linking.
const compiledShare = 0.9

// Build is one build of the go command, with the flag -v.
type Build struct {
	Command func(args ...string) *exec.Cmd // Command prepares a call of the go command, in the build's folder and environment.
	Flags   []string
	Package string
}

// Follow reads the build's standard error to its end, and returns the first error message in it. It calls advance for
// each package that is compiled, with the percentage of the build that is over.
func (b Build) Follow(stderr io.Reader, advance func(percent int)) (complaint string) {
	shares, compiled := sync.OnceValue(b.packageShares), 0.0 // A build that compiles nothing does not wait for the shares.
	for lines := bufio.NewScanner(stderr); lines.Scan(); {
		switch line := lines.Text(); {
		case complaint != "", line == "", strings.HasPrefix(line, "#"), strings.HasPrefix(line, "go: downloading"):
		case strings.ContainsAny(line, ": "):
			complaint = line
		default:
			// The go command prints a package's name when it starts to compile it, so its share counts from the next one.
			advance(int(100 * compiledShare * compiled))
			compiled += shares()[line]
		}
	}
	return complaint
}

// packageShares returns the packages that the build has to compile, each with its share of their total source size. It
// returns nil if the go command fails, because the build will then report the error.
func (b Build) packageShares() map[string]float64 {
	args := slices.Concat([]string{"list", "-deps", "-json=ImportPath,Dir,GoFiles,Stale"}, b.Flags, []string{b.Package})
	listed, err := b.Command(args...).Output()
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
