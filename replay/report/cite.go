package report

import (
	"fmt"
	"strings"
)

// Citer names lines by what tells their files apart.
type Citer struct{ short map[string]string }

// shortPath is how long a path may be before parts of it are left out.
const shortPath = 32

// Citer returns one for the files of a report.
func (r *Report) Citer() Citer {
	quoted := map[string]bool{}
	for _, line := range r.GraveLines {
		quoted[line.File] = true
	}
	read := Report{}
	for _, f := range r.Files {
		if f.Dialect != "unknown" || r.Clusters == 0 || quoted[f.Path] {
			read.Files = append(read.Files, f)
		}
	}
	folder := read.CommonFolder()
	forms, bearers := map[string][]string{}, map[string]int{}
	for _, f := range read.Files {
		forms[f.Path] = shortForms(strings.TrimPrefix(f.Path, folder))
		for _, form := range forms[f.Path] {
			bearers[form]++
		}
	}
	c := Citer{short: map[string]string{}}
	for path, all := range forms {
		c.short[path] = strings.TrimPrefix(path, folder)
		for _, form := range all {
			if bearers[form] == 1 {
				c.short[path] = form
				break
			}
		}
	}
	return c
}

// shortForms returns what a long path may be shortened to, the shortest first: its first folder, and more and more of
// its end.
func shortForms(path string) (all []string) {
	if len(path) <= shortPath {
		return nil
	}
	head := path[:strings.IndexByte(path, '/')+1]
	name := path[strings.LastIndexByte(path, '/')+1:]
	for i := len(path) - 1; i > len(head)+len("…"); i-- {
		atFolder := path[i] == '/'
		inLongName := path[i] == '.' && len(name) > shortPath && len(path)-i > len(".log.gz")
		if atFolder || inLongName {
			all = append(all, head+"…"+path[i:])
		}
	}
	return all
}

// Lines names the first few of some lines, and counts the others.
func (c Citer) Lines(refs []Ref) string {
	const most = 3
	shown := make([]Ref, min(len(refs), most))
	for i := range shown {
		shown[i] = refs[i]
		if short, ok := c.short[refs[i].File]; ok {
			shown[i].File = short
		}
	}
	if more := len(refs) - most; more > 0 {
		return fmt.Sprintf("%s and %d more", RefWords(shown, ""), more)
	}
	return RefWords(shown, "")
}
