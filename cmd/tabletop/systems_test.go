package main_test

import (
	"fmt"
	"go/ast"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine"
)

// namers lists the files and folders that may use a system's name as a string, each with the reason. All other code
// must use traits.
func namers() map[string]string {
	return map[string]string{
		"engine/system_kudu.go":          "the system's own entry",
		"engine/system_cassandra.go":     "the system's own entry",
		"engine/system_etcd.go":          "the system's own entry",
		"engine/settings.go":             "Kudu's settings, whose profile has the values kudu and etcd",
		"replay/kudu":                    "the system's own dialect",
		"replay/cassandra":               "the system's own dialect",
		"replay/etcd":                    "the system's own dialect",
		"engine/trace/vocab/traits.go":   "what stored traces without traits have always meant",
		"wasm/internal/runs/clusters.go": "the titles of logged clusters, which are only shown",
		"wasm/page/open/examples.js":     "the titles of the examples, which are only shown",
		"scenes/drill/incident.go":       "it chooses a cluster of Kudu or of etcd",
		"internal/rehearsal/recorded":    "it chooses the engine of Kudu or of etcd",
		"internal/rehearsal/remedy":      "its advice is for Kudu or for etcd",
		"internal/rehearsal/scenefile":   "it writes a scene of Kudu or of etcd",
		"cmd/tabletop/internal/bench":    "each benchmark is of one system",

		"replay/internal/read/meaning/meaning.go":  "it has one table for each system",
		"replay/internal/read/wording/programs.go": "it searches the lines of a journal, before any system is known",
	}
}

func mayName(file string) bool { return namers()[file] != "" || namers()[path.Dir(file)] != "" }

func isSystemName(text string) bool {
	return slices.ContainsFunc(engine.Systems(), func(s engine.System) bool { return strings.EqualFold(text, s.Name) })
}

func TestGeneralPackagesNameNoSystem(t *testing.T) {
	for name := range namers() {
		_, err := os.Stat(filepath.Join(root(t), name))
		require.NoError(t, err, "an exception without a file")
	}
	everyPlatform(t, func(p listed) (found []string) {
		eachFile(p, &found, func(set *token.FileSet, f *ast.File) {
			file := path.Join(p.own(), filepath.Base(set.Position(f.Pos()).Filename))
			ast.Inspect(f, func(n ast.Node) bool {
				if literal, ok := n.(*ast.BasicLit); ok && literal.Kind == token.STRING && !mayName(file) {
					// The parser has already checked the quotes.
					if text, _ := strconv.Unquote(literal.Value); isSystemName(text) {
						found = append(found, fmt.Sprintf("%s: line %d: %s is a system's name: ask for a trait", file,
							set.Position(n.Pos()).Line, literal.Value))
					}
				}
				return true
			})
		})
		return found
	})
}

// scriptWords matches the words in JavaScript that form a whole string, a property or an object's key.
var scriptWords = regexp.MustCompile("[\"'`/](\\w+)[\"'`/]|\\w\\.(\\w+)|[{,]\\s*(\\w+):")

func TestThePageNamesNoSystem(t *testing.T) {
	var found []string
	sources := os.DirFS(root(t))
	require.NoError(t, fs.WalkDir(sources, "wasm/page", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(file) != ".js" || strings.HasSuffix(file, ".test.js") || mayName(file) {
			return err
		}
		text, err := fs.ReadFile(sources, file)
		for _, m := range scriptWords.FindAllStringSubmatch(string(text), -1) {
			if isSystemName(m[1] + m[2] + m[3]) {
				found = append(found, fmt.Sprintf("%s: %s is a system's name: ask for lesson.traits", file, m[0]))
			}
		}
		return err
	}))
	report(t, found)
}
