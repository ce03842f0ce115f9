package lab

import (
	"cmp"
	_ "embed"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strings"
)

// recorder is added to the student's labrpc. Its words in capitals between underscores stand for names that are found there.
//
//go:embed recorder.go.txt
var recorder string

// insertion is text to put at a place. It has no line break, so that a stack trace keeps the lines of the student's file.
type insertion struct {
	at   token.Pos
	text string
}

// patcher hooks the recorder into a package labrpc.
type patcher struct {
	files      []source
	insertions map[string][]insertion // by path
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
	if exported, _ := p.method("Network", "ProcessReq"); exported != nil { // until 2018
		process = "ProcessReq"
	}
	request := p.hook("Network", process, 1, "defer tabletopSend(%s, &%s)()")
	reply := p.hookDispatch(request)
	names := []string{"_PACKAGE_", files[0].Name.Name, "_REQUEST_", request, "_REPLY_", reply}
	if len(p.missing) == 0 {
		names = append(names, "_END_", p.field(request, "interface{}"), "_METHOD_", p.field(request, "string"), "_ARGS_", p.field(request, "[]byte"),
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
		slices.SortFunc(all, func(a, b insertion) int { return cmp.Compare(b.at, a.at) })
		for _, i := range all {
			text = slices.Insert(text, int(i.at)-1, []byte(i.text)...)
		}
		replaced[file.path] = text
	}
	return replaced, nil
}

// method returns a method of a pointer to a type, and the path of its file.
func (p *patcher) method(receiver, name string) (*ast.FuncDecl, string) {
	for _, file := range p.files {
		for _, d := range file.Decls {
			if fn, ok := d.(*ast.FuncDecl); ok && fn.Name.Name == name && fn.Body != nil && fn.Recv.NumFields() == 1 &&
				len(fn.Recv.List[0].Names) == 1 && types.ExprString(fn.Recv.List[0].Type) == "*"+receiver {
				return fn, file.path
			}
		}
	}
	return nil, ""
}

// hook begins a method with a statement about its receiver and its parameters. It returns the type of the last of those.
func (p *patcher) hook(receiver, name string, parameters int, statement string) (last string) {
	fn, path := p.method(receiver, name)
	var names []any
	if fn != nil {
		for _, field := range slices.Concat(fn.Recv.List, fn.Type.Params.List) {
			for _, n := range field.Names {
				names, last = append(names, n.Name), types.ExprString(field.Type)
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

// hookDispatch has a server tell of each reply as it returns it, and returns the type of replies. The editions differ in its parameters.
func (p *patcher) hookDispatch(request string) string {
	fn, path := p.method("Server", "dispatch")
	i := -1
	if fn != nil && fn.Type.Results.NumFields() == 1 {
		i = slices.IndexFunc(fn.Type.Params.List, func(f *ast.Field) bool { return len(f.Names) == 1 && types.ExprString(f.Type) == request })
	}
	if i < 0 {
		if fn == nil || request != "" { // without the type of requests nothing is known of its parameters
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
	return types.ExprString(result.Type)
}

// field returns the name of a struct's first field of a type.
func (p *patcher) field(of, wanted string) string {
	if s := structOf(p.files, of); s != nil {
		for _, f := range s.Fields.List {
			if t := types.ExprString(f.Type); len(f.Names) > 0 && (t == wanted || t == "any" && wanted == "interface{}") {
				return f.Names[0].Name
			}
		}
	}
	p.missing = append(p.missing, fmt.Sprintf("a field of type %s in %s", wanted, of))
	return ""
}
