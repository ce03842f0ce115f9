package main_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A painter that matches a word would silently draw the wrong thing once the engine rewords that text.
func TestTheViewMatchesNoWords(t *testing.T) {
	// These functions match words that the view itself defines, which are not labels from a trace.
	exempt := []string{
		"eventtext.wordOf",   // It expands the placeholders of its own sentences.
		"widget.ValueColors", // It matches the names of colours.
	}
	var found []string
	for _, p := range list(t) {
		if !allowed(p.own(), []string{"render/view"}) {
			continue
		}
		constants := map[string]bool{}
		eachFile(p, &found, func(_ *token.FileSet, f *ast.File) { addWordConstants(constants, f) })
		eachFile(p, &found, func(set *token.FileSet, f *ast.File) {
			for _, d := range f.Decls {
				if fn, ok := d.(*ast.FuncDecl); ok && slices.Contains(exempt, f.Name.Name+"."+fn.Name.Name) {
					continue
				}
				for _, at := range matchedWords(d, constants) {
					found = append(found, fmt.Sprintf("%s matches a word: use a value of engine/trace/label", set.Position(at)))
				}
			}
		})
	}
	report(t, found)
}

func TestMatchedWordsAreFound(t *testing.T) {
	for code, want := range map[string]int{
		`strings.CutPrefix(name, "create ")`:          1,
		`strings.HasPrefix(name, prefix)`:             1,
		`strings.HasPrefix(name, "open "+table)`:      1,
		`_ = verb == "alter"`:                         1,
		`switch verb { case "scan", "open": }`:        2,
		`slices.Contains([]string{"scan"}, verb)`:     1,
		`regexp.MustCompile("^term is")`:              1,
		`strings.Replace(text, ": ", " and ", 1)`:     0,
		`_ = verb == label.Alter && name != ""`:       0,
		`write("lacks " + strings.Join(all, " or "))`: 0,
	} {
		f, err := parser.ParseFile(token.NewFileSet(), "", `package p; const prefix = "led by "; func f() {`+code+`}`, 0)
		require.NoError(t, err)
		constants := map[string]bool{}
		addWordConstants(constants, f)
		assert.Len(t, matchedWords(f, constants), want, code)
	}
}

var (
	twoLetters     = regexp.MustCompile(`\pL\pL`)
	searchFunction = regexp.MustCompile(`^(Has|Cut|Contains|Trim|Index|LastIndex|Split|Replace|EqualFold|Count|Sscanf)`)
)

// hasWord reports whether an expression is a string literal or constant with a word in it, or a concatenation that
// includes one.
func hasWord(e ast.Expr, constants map[string]bool) bool {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, _ := strconv.Unquote(e.Value) // A number gives no text.
		return twoLetters.MatchString(text)
	case *ast.Ident:
		return constants[e.Name]
	case *ast.BinaryExpr:
		return e.Op == token.ADD && (hasWord(e.X, constants) || hasWord(e.Y, constants))
	case *ast.CompositeLit:
		return slices.ContainsFunc(e.Elts, func(element ast.Expr) bool { return hasWord(element, constants) })
	}
	return false
}

// addWordConstants collects the names that a file declares for words. It skips declarations with a type, which are
// values of an enumeration.
func addWordConstants(constants map[string]bool, f *ast.File) {
	ast.Inspect(f, func(n ast.Node) bool {
		if spec, ok := n.(*ast.ValueSpec); ok && spec.Type == nil {
			for i, value := range spec.Values {
				if hasWord(value, nil) {
					constants[spec.Names[i].Name] = true
				}
			}
		}
		return true
	})
}

// matchedWords returns where code compares a text with a word, or searches it for one.
func matchedWords(code ast.Node, constants map[string]bool) (at []token.Pos) {
	ast.Inspect(code, func(n ast.Node) bool {
		for _, e := range patternsOf(n) {
			if hasWord(e, constants) {
				at = append(at, e.Pos())
			}
		}
		return true
	})
	return at
}

// patternsOf returns the expressions that a comparison or a search looks for.
func patternsOf(n ast.Node) []ast.Expr {
	switch n := n.(type) {
	case *ast.BinaryExpr:
		if n.Op == token.EQL || n.Op == token.NEQ {
			return []ast.Expr{n.X, n.Y}
		}
	case *ast.CaseClause:
		return n.List
	case *ast.CallExpr:
		function, ok := n.Fun.(*ast.SelectorExpr)
		if !ok {
			return nil
		}
		searches := searchFunction.MatchString(function.Sel.Name) && len(n.Args) > 1
		switch from := fmt.Sprint(function.X); {
		case from == "regexp", from == "slices" && searches:
			return n.Args
		case (from == "strings" || from == "fmt") && searches:
			return n.Args[1:2]
		}
	}
	return nil
}
