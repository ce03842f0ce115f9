package webpage

import (
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"tabletop/assets/colors"
)

// oldestBrowsers are the oldest browsers that docs/install.md promises to support. esbuild rewrites newer syntax for
// them, such as nested CSS rules.
var oldestBrowsers = []api.Engine{{Name: api.EngineSafari, Version: "16.4"}}

// bundler joins and minifies scripts and styles with esbuild.
type bundler struct {
	sources fs.FS
	runtime []byte // The text of wasm_exec.js, which comes from the Go installation.
	inline  bool   // Make a classic script without imports, because a page opened from a file cannot load modules.
}

func (b bundler) bundle(entry string) ([]byte, error) {
	files, err := build(entry, b.options(entry))
	if err != nil {
		return nil, err
	}
	return files[0].Contents, nil
}

// split bundles a script, but puts its dynamic imports into separate files, so that the page's first step does not wait
// for them. It returns the files by path.
func (b bundler) split(entry string) (map[string][]byte, error) {
	options := b.options(entry)
	options.Splitting, options.Outdir, options.EntryNames, options.ChunkNames = true, "parts", "[name]", "[name]-[hash]"
	files, err := build(entry, options)
	all := map[string][]byte{}
	for _, f := range files {
		all[path.Join(path.Dir(entry), filepath.Base(f.Path))] = f.Contents
	}
	return all, err
}

func (b bundler) options(entry string) api.BuildOptions {
	options := api.BuildOptions{
		EntryPoints: []string{entry}, Bundle: true, Format: api.FormatESModule, Target: api.ES2022, Charset: api.CharsetUTF8,
		MinifyWhitespace: true, MinifyIdentifiers: true, MinifySyntax: true, Engines: oldestBrowsers,
		Plugins: []api.Plugin{{Name: "sources", Setup: func(plugin api.PluginBuild) {
			plugin.OnResolve(api.OnResolveOptions{Filter: "."}, b.resolve)
			plugin.OnLoad(api.OnLoadOptions{Filter: "."}, b.load)
		}}},
	}
	if b.inline {
		options.Format, options.Banner = api.FormatIIFE, map[string]string{"js": `"use strict";`}
		// A classic script has no import.meta.url, so it gets a made-up file: URL. No URL derived from it is loaded,
		// because single.js replaces fetch and Worker with versions that use the files embedded in the page.
		options.Define = map[string]string{"import.meta.url": strconv.Quote("file:///" + entry)}
	}
	return options
}

func build(entry string, options api.BuildOptions) ([]api.OutputFile, error) {
	result := api.Build(options)
	if len(result.Errors) == 0 {
		return result.OutputFiles, nil
	}
	first := result.Errors[0]
	if at := first.Location; at != nil {
		return nil, fmt.Errorf("%s:%d: %s", strings.TrimPrefix(at.File, "page:"), at.Line, first.Text)
	}
	return nil, fmt.Errorf("%s: %s", entry, first.Text)
}

func (b bundler) resolve(args api.OnResolveArgs) (api.OnResolveResult, error) {
	name := path.Join(path.Dir(args.Importer), args.Path)
	switch {
	case name == RuntimeScript && !b.inline:
		return api.OnResolveResult{Path: args.Path + RuntimeQuery(b.runtime), External: true}, nil
	case args.Kind == api.ResolveCSSURLToken:
		return api.OnResolveResult{Path: args.Path, External: true}, nil
	}
	return api.OnResolveResult{Path: name, Namespace: "page"}, nil
}

func (b bundler) load(args api.OnLoadArgs) (api.OnLoadResult, error) {
	if args.Path == RuntimeScript {
		return api.OnLoadResult{Contents: new(string(b.runtime))}, nil
	}
	if args.Path == colorStyle {
		return api.OnLoadResult{Contents: new(colors.StyleSheet() + colors.ReferenceStyleSheet()), Loader: api.LoaderCSS}, nil
	}
	text, err := fs.ReadFile(b.sources, args.Path)
	return api.OnLoadResult{Contents: new(string(text)), Loader: api.LoaderDefault}, err
}
