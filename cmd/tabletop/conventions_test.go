package main_test

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// filesOfPackages returns the files of all packages whose names match a pattern.
func filesOfPackages(t *testing.T, pattern string) (files []string) {
	t.Helper()
	for _, p := range list(t) {
		matches, err := filepath.Glob(filepath.Join(p.Dir, pattern))
		require.NoError(t, err)
		files = append(files, matches...)
	}
	require.NotEmpty(t, files)
	return files
}

func TestPropertyTestsHaveAFixedSeed(t *testing.T) {
	unseeded := regexp.MustCompile(`\b(rapid|quick)\.(Make)?Check\w*\(`)
	require.Regexp(t, unseeded, "rapid."+"Check(t, property)")
	for _, file := range filesOfPackages(t, "*_test.go") {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		assert.Empty(t, unseeded.FindString(string(text)), "%s: use testsize.Check", file)
	}
}

// go doc shows only the comment that stands directly above the package clause.
func TestGoDocShowsTheTextOfEveryDocFile(t *testing.T) {
	for _, name := range filesOfPackages(t, "doc.go") {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
		require.NoError(t, err)
		assert.True(t, file.Doc != nil && len(file.Comments) == 1, "%s has text that go doc does not show", name)
		assert.Empty(t, otherPackageComments(t, name), "go doc would join these to %s in the order of their names", name)
	}
}

func otherPackageComments(t *testing.T, docFile string) (names []string) {
	t.Helper()
	siblings, err := filepath.Glob(filepath.Join(filepath.Dir(docFile), "*.go"))
	require.NoError(t, err)
	for _, name := range siblings {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments|parser.PackageClauseOnly)
		require.NoError(t, err)
		if name != docFile && file.Doc != nil {
			names = append(names, name)
		}
	}
	return names
}

func TestSortingSharesOneAlgorithm(t *testing.T) {
	generic := regexp.MustCompile(`\bslices\.Sort\w*\(`)
	require.Regexp(t, generic, "slices.SortedFunc(seq, compare)")
	for _, file := range filesOfPackages(t, "*.go") {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		if !strings.HasSuffix(file, "_test.go") {
			assert.Empty(t, generic.FindString(string(text)), "%s: use assets/sorting", file)
		}
	}
}
