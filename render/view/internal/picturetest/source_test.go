package picturetest

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// questionsAboutTheSource returns where some Go source asks whether it draws logs.
func questionsAboutTheSource(t *testing.T, path string, source any) (found []string) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, source, parser.SkipObjectResolution)
	require.NoError(t, err)
	for n := range ast.Preorder(file) {
		field, isField := n.(*ast.SelectorExpr)
		if !isField || fmt.Sprint(field.X) == "depict" || fmt.Sprint(field.X) == "trace" {
			continue
		}
		if slices.Contains([]string{"Logged", "Chronicled", "Account"}, field.Sel.Name) {
			found = append(found, files.Position(n.Pos()).String())
		}
	}
	return found
}

func TestNoPainterAsksWhetherItDrawsLogs(t *testing.T) {
	// The first three put a chronicle's own statements into words. The lanes draw a whole trace, and have no frame.
	exempt := []string{"shared/depict", "sentences.go", "shared/clientcard/logged.go", "lanes"}
	checked := 0
	err := fs.WalkDir(os.DirFS("../pictures"), ".", func(name string, _ fs.DirEntry, err error) error {
		isExempt := slices.ContainsFunc(exempt, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
		if err == nil && strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go") && !isExempt {
			checked++
			assert.Empty(t, questionsAboutTheSource(t, "../pictures/"+name, nil), "ask for the fact's viewmodel.Certainty")
		}
		return err
	})
	require.NoError(t, err)
	assert.Greater(t, checked, 80)
	assert.Len(t, questionsAboutTheSource(t, "painter.go", "package p; func f(k *painter) bool { return k.Frame.Logged }"), 1)
}
