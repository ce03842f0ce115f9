package main_test

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"testing"
)

// replayStep returns 0, 1 or 2 for a package that reads, infers or gives the account, and -1 for any other package.
func replayStep(own string) int {
	steps := []string{"replay/internal/read", "replay/internal/infer", "replay/internal/account"}
	return slices.IndexFunc(steps, func(folder string) bool { return allowed(own, []string{folder}) })
}

// This test goes by the folders, so reordering the list of stages cannot allow such an import.
func TestReplayStepsDependOneWay(t *testing.T) {
	var found []string
	for _, p := range list(t) {
		step := replayStep(p.own())
		for _, path := range p.Imports {
			if step >= 0 && replayStep(listed{ImportPath: path}.own()) > step {
				found = append(found, fmt.Sprintf("%s imports %s, which belongs to a later step", p.ImportPath, path))
			}
		}
	}
	report(t, found)
}

// A rule that searches a message for words silently stops working when the dialect rewords that message.
func TestOnlyReadingMatchesMessages(t *testing.T) {
	// These packages and functions compare words that do not come from a server's log.
	exempt := []string{
		"words", "advice", // They expand the placeholders of their own sentences.
		"compose.skipCompanions",      // It compares the name of a format.
		"cause.statedFailure",         // It compares the name of a system.
		"observe.note",                // So does this.
		"loglines.line",               // It looks at the name of a client.
		"store.storyOfSteps",          // It reads a field of a stored report.
		"loglines.excerptOfOperation", // It picks the fields to show from a line of a client history.
	}
	var found []string
	for _, p := range list(t) {
		if replayStep(p.own()) <= 0 {
			continue
		}
		constants := map[string]bool{}
		eachFile(p, &found, func(_ *token.FileSet, f *ast.File) { addWordConstants(constants, f) })
		eachFile(p, &found, func(set *token.FileSet, f *ast.File) {
			if slices.Contains(exempt, f.Name.Name) {
				return
			}
			for _, d := range f.Decls {
				if fn, ok := d.(*ast.FuncDecl); ok && slices.Contains(exempt, f.Name.Name+"."+fn.Name.Name) {
					continue
				}
				for _, at := range matchedWords(d, constants) {
					found = append(found, fmt.Sprintf("%s matches a word: see replay/internal/read/message/doc.go", set.Position(at)))
				}
			}
		})
	}
	report(t, found)
}
