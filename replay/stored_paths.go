package replay

import (
	"cmp"
	"encoding/json"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/source"
)

var (
	// citedFile matches the path of a cited line, with the escapes of JSON. It cannot match inside a string, where the
	// quotation marks would be escaped.
	citedFile = regexp.MustCompile(`"file": ?("(?:[^"\\]|\\.)*")`)
	// leadsOutside matches a path that starts at a root or a drive, or climbs out of the working directory.
	leadsOutside = regexp.MustCompile(`^(/|[A-Za-z]:/|\.\./)`)
)

// MakePathsPortable takes the folders above the logs out of the report in a trace, if its paths start at the root or leave
// the working directory. Earlier releases stored paths as they were typed. Which folders the user named is no longer known,
// so each file keeps at most the one that it lies in.
func MakePathsPortable(t *trace.Trace) {
	stored := t.Header.Report
	cited := map[string]bool{}
	for _, match := range citedFile.FindAllSubmatch(stored, -1) {
		var file string
		if json.Unmarshal(match[1], &file) == nil && file != "" {
			cited[file] = true
		}
	}
	files := slices.Collect(maps.Keys(cited))
	if !slices.ContainsFunc(files, leadsOutside.MatchString) {
		return
	}
	folders := make([]string, len(files))
	for i, file := range files {
		folders[i], _ = path.Split(file)
	}
	portable, common := source.PortablePaths(folders), source.CommonFolder(files)
	renamed := map[string]string{}
	for i, file := range files {
		renamed[file] = portable[folders[i]] + path.Base(file)
		// Sentences name files without the common folder, and among them are some that no line cites.
		if below := folders[i][len(common):]; !strings.HasSuffix(portable[folders[i]], below) {
			renamed[below] = portable[folders[i]]
		}
	}
	// Where one path begins with another, the replacer must try the longer one first.
	longestFirst := func(a, b string) int { return cmp.Or(cmp.Compare(len(b), len(a)), cmp.Compare(a, b)) }
	var pairs []string
	for _, old := range sorting.SortedFunc(maps.Keys(renamed), longestFirst) {
		pairs = append(pairs, inJSON(old), inJSON(renamed[old]))
	}
	t.Header.Report = []byte(strings.NewReplacer(pairs...).Replace(string(stored)))
}

// inJSON returns a text as it stands inside a string of a stored report.
func inJSON(text string) string {
	quoted, _ := json.Marshal(text) // A string can always be encoded.
	return string(quoted[1 : len(quoted)-1])
}
