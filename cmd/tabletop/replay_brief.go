package main

import (
	"errors"
	"io"
	"os"
	"regexp"
	"runtime"
	"strconv"
	"strings"

	"github.com/spf13/pflag"
	"golang.org/x/term"

	"tabletop/cmd/tabletop/internal/brief"
	"tabletop/cmd/tabletop/internal/replayprint"
	"tabletop/replay"
)

// printReplay prints the one-screen summary of the logs, called the brief. With --full it adds the full report.
func printReplay(w io.Writer, m *replay.Import, f replayFlags) {
	o := brief.Options{Width: brief.MaxWidth, Incident: f.incident, Watch: f.watch, Alone: !f.full}
	o.Since, o.Until = f.options.Since, f.options.Until
	if file := terminalOf(w); file != nil {
		o.Colour = os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb" && enableColour(file)
		width, _, err := term.GetSize(int(file.Fd()))
		if err == nil && width > 0 {
			o.Width = width
		}
	}
	short := brief.Text(&m.Report, m.Headlines, o)
	_, _ = io.WriteString(w, short) // The function Main reports write errors.
	if !o.Alone && m.Report.Clusters > 0 {
		buffered(w, func(w io.Writer) { replayprint.Report(w, m, f.options, short) })
	}
}

// terminalOf returns the terminal that w writes to, or nil for a pipe or a file.
func terminalOf(w io.Writer) *os.File {
	if wrapped, ok := w.(*kept); ok {
		w = wrapped.w
	}
	if file, ok := w.(*os.File); ok && term.IsTerminal(int(file.Fd())) {
		return file
	}
	return nil
}

var (
	plainArgument        = regexp.MustCompile(`^[\w./:+=,@-]+$`)
	plainWindowsArgument = regexp.MustCompile(`^[\w./:\\-]+$`)
)

// quoteArgument quotes a path, if necessary, for the shells of the operating system goos.
func quoteArgument(path, goos string) string {
	if goos != "windows" {
		if plainArgument.MatchString(path) {
			return path
		}
		return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
	}
	if plainWindowsArgument.MatchString(path) {
		return path
	}
	// cmd.exe accepts only double quotes, which a file name cannot contain. Trailing backslashes are doubled, so that
	// they do not escape the closing quote.
	trailingBackslashes := path[len(strings.TrimRight(path, `\`)):]
	return `"` + path + trailingBackslashes + `"`
}

// watchCommand returns the command that opens the same files on the page. It returns "" if one of them is the standard
// input, which cannot be read twice.
func watchCommand(paths []string) string {
	words := []string{"tabletop", "view"}
	for _, path := range paths {
		if path == "-" {
			return ""
		}
		words = append(words, quoteArgument(path, runtime.GOOS))
	}
	return strings.Join(append(words, "--open"), " ")
}

// briefOptions adds the flags that choose the incident and the length of the report.
func briefOptions(set *pflag.FlagSet, f *replayFlags) {
	set.BoolVar(&f.brief, "brief", false, "print only the brief, which is the default")
	set.BoolVar(&f.full, "full", false, "print all findings, warnings and nodes after the brief")
	set.Func("incident", "explain incident `N`, counted from 1 by time (default: the worst)", func(text string) (err error) {
		f.incident, err = strconv.Atoi(text)
		if err != nil || f.incident < 1 {
			return errors.New("expected a number from 1")
		}
		return nil
	})
}
