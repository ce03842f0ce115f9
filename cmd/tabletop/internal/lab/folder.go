// Package lab runs the tests of a student's Raft from MIT's 6.5840 lab, or a copy of that lab, and records their calls.
//
// It changes no file of theirs. The tests are built with Go's overlay, in which a copy of their own package labrpc calls a recorder.
//
//	folder, err := lab.Find(".")
//	tests, err := folder.Build(ctx, temporary)
//	run, err := tests.Run(ctx, "TestBackup3B", time.Minute)
package lab

import (
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
)

// Folder is a student's lab.
type Folder struct {
	Raft    string // the folder of the package with the type Raft and its tests
	root    string // which holds that package and labrpc
	name    string // of the package
	imports string // the path by which it imports labrpc
	// daemon is the main file of a server, in the edition whose servers are processes; else it is empty.
	daemon string
}

// NotUnderstood says what was looked for in a folder, and not found.
type NotUnderstood struct{ Dir, Missing string }

func (e *NotUnderstood) Error() string {
	return fmt.Sprintf("%s is no lab folder that is understood: looked for %s. Any Raft can write a file of calls instead, "+
		"for tabletop view: see docs/own-raft.md", e.Dir, e.Missing)
}

// Find finds the lab in a folder: the repository, its src, or the Raft package.
func Find(dir string) (*Folder, error) {
	if _, err := os.Stat(dir); err != nil {
		return nil, err
	}
	abs, err := filepath.Abs(dir)
	if err == nil {
		abs, err = filepath.EvalSymlinks(abs) // the overlay must name files as the go command sees them
	}
	if err != nil {
		return nil, err
	}
	for _, below := range []string{".", "raft1", "raft", "src/raft1", "src/raft"} {
		f := &Folder{Raft: filepath.Join(abs, below)}
		files, err := parseFolder(f.Raft)
		if err != nil {
			return nil, err
		}
		if !f.recognize(files) {
			continue
		}
		f.root = filepath.Dir(f.Raft)
		if main := filepath.Join(f.root, "main", filepath.Base(f.Raft)+"d.go"); exists(main) {
			f.daemon = main
		}
		return f, nil
	}
	return nil, &NotUnderstood{dir, "a Go package that declares the type Raft and imports labrpc, there and in raft1, raft, src/raft1 and src/raft"}
}

func (f *Folder) recognize(files []source) bool {
	for _, file := range files {
		if structOf([]source{file}, "Raft") != nil {
			f.name = file.Name.Name
		}
		for _, spec := range file.Imports {
			if imported, _ := strconv.Unquote(spec.Path.Value); path.Base(imported) == "labrpc" {
				f.imports = imported
			}
		}
	}
	return f.name != "" && f.imports != ""
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// source is a Go file. Its positions are offsets in text, plus 1.
type source struct {
	*ast.File
	path string
	text []byte
}

// parseFolder parses the files that are built in a folder, tests excepted. A folder that is not there has none.
func parseFolder(dir string) (files []source, err error) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if built, _ := build.Default.MatchFile(dir, e.Name()); !built || !strings.HasSuffix(e.Name(), ".go") || strings.HasSuffix(e.Name(), "_test.go") {
			continue
		}
		s := source{path: filepath.Join(dir, e.Name())}
		if s.text, err = os.ReadFile(s.path); err != nil {
			return nil, err
		}
		if s.File, err = parser.ParseFile(token.NewFileSet(), s.path, s.text, parser.SkipObjectResolution); err != nil {
			return nil, err
		}
		files = append(files, s)
	}
	return files, nil
}

// structOf returns the struct type of a name, nil if there is none.
func structOf(files []source, name string) *ast.StructType {
	for _, file := range files {
		for _, d := range file.Decls {
			general, ok := d.(*ast.GenDecl)
			if !ok {
				continue
			}
			for _, spec := range general.Specs {
				if t, ok := spec.(*ast.TypeSpec); ok && t.Name.Name == name {
					s, _ := t.Type.(*ast.StructType)
					return s
				}
			}
		}
	}
	return nil
}
