package wasmbuild

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"

	"tabletop/cmd/internal/tune"
)

var errNoGo = errors.New("building the page needs Go, which is not on PATH: install Go 1.27, " +
	"or use a Tabletop package, which has the page inside (docs/install.md)")

// Toolchain holds the output of `go env` for the Go installation that builds the checkout.
type Toolchain struct{ GOVERSION, GOROOT, GOMODCACHE string }

// Toolchain runs `go env` in the checkout, because its go.mod may select another version of Go.
func (b *Builder) Toolchain(ctx context.Context) (Toolchain, error) {
	var tools Toolchain
	if value := os.Getenv(tuneSwitch); value != "" && value != "on" && value != "off" {
		return tools, fmt.Errorf("%s=%s: expected on or off", tuneSwitch, value)
	}
	var stderr strings.Builder
	cmd := exec.CommandContext(ctx, "go", "env", "-json", "GOVERSION", "GOROOT", "GOMODCACHE")
	cmd.Dir, cmd.Env, cmd.Stderr = b.Checkout, append(os.Environ(), b.env...), &stderr
	out, err := cmd.Output()
	if err == nil {
		err = json.Unmarshal(out, &tools)
	}
	if err != nil {
		return tools, fmt.Errorf("ask the Go installation for its version: %w %s", err, &stderr)
	}
	return tools, nil
}

// tuneSwitch is the environment variable that turns package tune off.
const tuneSwitch = "TABLETOP_TUNE"

func (t Toolchain) tunes() bool { return os.Getenv(tuneSwitch) != "off" && tune.Knows(t.GOVERSION) }

// warn prints a warning if package tune cannot speed up the WebAssembly from this version of Go. It prints nothing if
// the user has turned tuning off.
func (t Toolchain) warn(w io.Writer) {
	if !t.tunes() && os.Getenv(tuneSwitch) != "off" {
		fmt.Fprintf(w, "tabletop: wasm tuning is off because it is not tested with %s; the page works, but is slower\n", t.GOVERSION)
	}
}

// hash returns a hash of everything besides the sources that affects the bytes of a build.
func (t Toolchain) hash() string {
	sum := sha256.Sum256(fmt.Append(nil, t.GOVERSION, t.tunes(), buildFlags()))
	return hex.EncodeToString(sum[:4])
}
