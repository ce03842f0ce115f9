package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"
)

// Help is generated from the flags' usage strings. As in package flag, a word in back quotes names the argument. A
// usage string may also contain these markers.
const (
	markRequired   = "(required)"
	markRepeatable = "(repeatable)"
	markDefault    = "(default: " // Starts the description of a default that differs from the flag's initial value.
	markInternal   = "internal: " // Marks a flag for tests and benchmarks, which usage lines omit.
)

const helpWidth = 80

// helpRequest is the error that parse returns for --help. It carries the subcommand's flags to the code that prints the
// help.
type helpRequest struct{ flags *flag.FlagSet }

func (*helpRequest) Error() string { return flag.ErrHelp.Error() }

// definedFlags returns the flags of a subcommand, the required ones first. It runs the subcommand with --help, which
// has no side effects because every subcommand parses its flags first.
func (c subcommand) definedFlags() []*flag.Flag {
	var request *helpRequest
	if !errors.As(c.run([]string{"--help"}, streams{}), &request) {
		return nil
	}
	var required, optional []*flag.Flag
	request.flags.VisitAll(func(f *flag.Flag) {
		if strings.Contains(f.Usage, markRequired) {
			required = append(required, f)
		} else {
			optional = append(optional, f)
		}
	})
	return append(required, optional...)
}

// synopsis returns the parts of a usage line. The line may be wrapped between parts, but not within one.
func (c subcommand) synopsis() []string {
	parts := slices.Concat([]string{"tabletop", c.name}, strings.Fields(c.arguments))
	for _, f := range c.definedFlags() {
		switch form := flagForm(f); {
		case strings.HasPrefix(f.Usage, markInternal):
		case strings.Contains(f.Usage, markRequired):
			parts = append(parts, form)
		case strings.Contains(f.Usage, markRepeatable):
			parts = append(parts, "["+form+"]…")
		default:
			parts = append(parts, "["+form+"]")
		}
	}
	return parts
}

// flagForm returns a flag as it is typed: "--seed N".
func flagForm(f *flag.Flag) string {
	argument, _ := flag.UnquoteUsage(f)
	return strings.TrimSpace("--" + f.Name + " " + argument)
}

// flagDescription returns what a flag does, and its default.
func flagDescription(f *flag.Flag) string {
	argument, text := flag.UnquoteUsage(f)
	switch {
	case strings.Contains(text, markDefault), strings.Contains(text, markRequired):
		return text
	case argument == "" && f.DefValue == "false":
		return text + " " + markDefault + "off)"
	case f.DefValue == "":
		return text + " " + markDefault + "none)"
	}
	return text + " " + markDefault + f.DefValue + ")"
}

func printHelp(w io.Writer) {
	fmt.Fprint(w, "Tabletop: step through documented failures of replicated systems, in the browser.\n\n")
	for _, c := range subcommands() {
		printWrapped(w, "  ", "    ", c.synopsis())
		printWrapped(w, "        ", "        ", strings.Fields(c.summary))
	}
	fmt.Fprint(w, "\n\"tabletop help COMMAND\" describes a command and each of its flags.\n\n"+
		"Exit status: 0 on success; 1 if a run deviates from what its scene documents,\n"+
		"or a file cannot be read; 2 for wrong usage.\n")
}

func printCommandHelp(w io.Writer, c subcommand) {
	printWrapped(w, "usage: ", "         ", c.synopsis())
	for _, paragraph := range slices.Concat([]string{c.summary}, c.details) {
		fmt.Fprintln(w)
		printWrapped(w, "", "", strings.Fields(paragraph))
	}
	for i, f := range c.definedFlags() {
		if i == 0 {
			fmt.Fprint(w, "\nFlags:\n")
		}
		fmt.Fprintf(w, "  %s\n", flagForm(f))
		printWrapped(w, "        ", "        ", strings.Fields(flagDescription(f)))
	}
}

// printWrapped fills lines with words. The first line begins with first, the others with indent.
func printWrapped(w io.Writer, first, indent string, words []string) {
	line := first
	for i, word := range words {
		switch {
		case i == 0:
			line += word
		case utf8.RuneCountInString(line+" "+word) > helpWidth:
			fmt.Fprintln(w, line)
			line = indent + word
		default:
			line += " " + word
		}
	}
	fmt.Fprintln(w, line)
}
