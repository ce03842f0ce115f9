package lab

import (
	"cmp"
	_ "embed"
	"fmt"
	"go/ast"
	"go/printer"
	"go/token"
	"path/filepath"
	"slices"
	"strings"

	"tabletop/assets/sorting"
)

// recorder is the source file that is added to the student's labrpc. Its placeholders, such as _REQUEST_, are replaced
// with the names that the student's copy uses.
//
//go:embed recorder.go.txt
var recorder string

// insertion is text to insert into a source file. It has no line break, so that stack traces keep the line numbers of
// the student's file.
type insertion struct {
	at   token.Pos
	text string
}

// patcher hooks the recorder into a package labrpc.
type patcher struct {
	files      []source
	insertions map[string][]insertion // The insertions for each file, by path.
	missing    []string
}

// overlay returns the files that are replaced or added, by their paths.
func (f *Folder) overlay() (map[string][]byte, error) {
	dir := filepath.Join(f.root, "labrpc")
	files, err := parseFolder(dir)
	if err != nil {
		return nil, err
	}
	if len(files) == 0 {
		return nil, &NotUnderstood{f.root, "the package labrpc beside " + filepath.Base(f.Raft)}
	}
	p := &patcher{files: files, insertions: map[string][]insertion{}}
	p.hook("Network", "Connect", 2, "tabletopConnect(%s, %s, %s)")
	p.hook("Network", "Enable", 2, "tabletopEnable(%s, %s, %s)")
	p.hook("Network", "AddServer", 2, "tabletopAddServer(%s, %s, %s)")
	p.hook("Network", "DeleteServer", 1, "tabletopDeleteServer(%s, %s)")
	process := "processReq"
	// The method was exported until the 2018 edition.
	if exported, _ := p.method("Network", "ProcessReq"); exported != nil {
		process = "ProcessReq"
	}
	request := p.hook("Network", process, 1, "defer tabletopSend(%s, &%s)()")
	reply := p.hookDispatch(request)
	names := []string{"_PACKAGE_", files[0].Name.Name, "_REQUEST_", request, "_REPLY_", reply}
	if len(p.missing) == 0 {
		names = append(names, "_END_", p.field(request, "interface{}"), "_METHOD_", p.field(request, "string"), "_ARGS_",
			p.field(request, "[]byte"),
			"_CHANNEL_", p.field(request, "chan "+reply), "_OK_", p.field(reply, "bool"), "_BYTES_", p.field(reply, "[]byte"))
	}
	if len(p.missing) > 0 {
		return nil, &NotUnderstood{f.root, strings.Join(p.missing, ", ") + " in labrpc"}
	}
	replaced := map[string][]byte{
		filepath.Join(dir, "tabletop_recorder.go"): []byte(strings.NewReplacer(names...).Replace(recorder)),
		filepath.Join(f.Raft, "tabletop_recorder_test.go"): fmt.Appendf(nil,
			"package %s\n\nimport tabletopRPC %q\n\nfunc init() { tabletopRPC.TabletopRecord((*Raft)(nil)) }\n", f.name, f.imports),
	}
	for _, file := range files {
		all, text := p.insertions[file.path], slices.Clone(file.text)
		sorting.SortFunc(all, func(a, b insertion) int { return cmp.Compare(b.at, a.at) })
		for _, i := range all {
			text = slices.Insert(text, int(i.at)-1, []byte(i.text)...)
		}
		replaced[file.path] = text
	}
	return replaced, nil
}

// method returns the declaration of the method (*receiver).name, and the path of its file. It returns nil if there is
// none.
func (p *patcher) method(receiver, name string) (*ast.FuncDecl, string) {
	for _, file := range p.files {
		for _, d := range file.Decls {
			fn, ok := d.(*ast.FuncDecl)
			if !ok || fn.Name.Name != name || fn.Body == nil {
				continue
			}
			hasNamedReceiver := fn.Recv.NumFields() == 1 && len(fn.Recv.List[0].Names) == 1
			if hasNamedReceiver && sourceOf(fn.Recv.List[0].Type) == "*"+receiver {
				return fn, file.path
			}
		}
	}
	return nil, ""
}

// hook inserts a statement at the start of a method. The statement is a format string, which is filled with the names
// of the receiver and the parameters. It returns the type of the last parameter.
func (p *patcher) hook(receiver, name string, parameters int, statement string) (last string) {
	fn, path := p.method(receiver, name)
	var names []any
	if fn != nil {
		for _, field := range slices.Concat(fn.Recv.List, fn.Type.Params.List) {
			for _, n := range field.Names {
				names, last = append(names, n.Name), sourceOf(field.Type)
			}
		}
	}
	if len(names) != 1+parameters || slices.Contains(names, "_") {
		p.missing = append(p.missing, "the method "+receiver+"."+name)
		return ""
	}
	p.insertions[path] = append(p.insertions[path], insertion{fn.Body.Lbrace + 1, fmt.Sprintf(statement, names...) + ";"})
	return last
}

// hookDispatch makes Server.dispatch record each reply that it returns, and returns the type of replies. The method's
// parameters differ between editions, so the request is found by its type.
func (p *patcher) hookDispatch(request string) string {
	fn, path := p.method("Server", "dispatch")
	i := -1
	if fn != nil && fn.Type.Results.NumFields() == 1 {
		isRequest := func(f *ast.Field) bool { return len(f.Names) == 1 && sourceOf(f.Type) == request }
		i = slices.IndexFunc(fn.Type.Params.List, isRequest)
	}
	if i < 0 {
		// An empty request means that the hook on processReq failed, and has been reported. Without the request's type
		// the parameter cannot be found, so dispatch is then reported only if it is absent too.
		if fn == nil || request != "" {
			p.missing = append(p.missing, "the method Server.dispatch")
		}
		return ""
	}
	result, name := fn.Type.Results.List[0], "tabletopReply"
	switch {
	case len(result.Names) > 0:
		name = result.Names[0].Name
	case fn.Type.Results.Opening.IsValid():
		p.insertions[path] = append(p.insertions[path], insertion{result.Pos(), name + " "})
	default:
		p.insertions[path] = append(p.insertions[path], insertion{result.Pos(), "(" + name + " "}, insertion{result.End(), ")"})
	}
	p.insertions[path] = append(p.insertions[path], insertion{fn.Body.Lbrace + 1,
		fmt.Sprintf("defer tabletopHandled(%s, %s, &%s);", fn.Recv.List[0].Names[0].Name, fn.Type.Params.List[i].Names[0].Name, name)})
	return sourceOf(result.Type)
}

// field looks in the struct whose name is the argument of, and returns the name of its first field with the wanted
// type. If there is no such field, it adds a description of it to p.missing and returns "".
func (p *patcher) field(of, wanted string) string {
	if s := structOf(p.files, of); s != nil {
		for _, f := range s.Fields.List {
			if t := sourceOf(f.Type); len(f.Names) > 0 && (t == wanted || t == "any" && wanted == "interface{}") {
				return f.Names[0].Name
			}
		}
	}
	p.missing = append(p.missing, fmt.Sprintf("a field of type %s in %s", wanted, of))
	return ""
}

// sourceOf returns the text of a type. Package go/types could do that too, but takes seconds to compile.
func sourceOf(e ast.Expr) string {
	var text strings.Builder
	_ = printer.Fprint(&text, token.NewFileSet(), e) // A Builder returns no errors.
	return text.String()
}
