package material

import (
	"cmp"
	"path"
	"path/filepath"
	"strings"

	"golang.org/x/tools/txtar"

	"tabletop/cmd/tabletop/internal/logfs"
	"tabletop/internal/teaching/course"
	"tabletop/scenes/proofread"
)

// NamedFiles returns the paths of the logs and the images that a course in dir names.
func NamedFiles(dir string, c *course.Packed) (paths []string) {
	for _, p := range c.Parts {
		if p.Image != "" {
			paths = append(paths, filepath.Join(dir, p.Image))
		}
		if p.Logs == "" {
			continue
		}
		files, _, _ := logfs.Collect([]string{filepath.Join(dir, p.Logs)}, nil) // Only the standard input can fail.
		for _, f := range files {
			paths = append(paths, f.Name)
		}
		logfs.Close(files)
	}
	return paths
}

// RemovePrivate removes from a course what its audience never sees: the paths of the author's files, and the speaker's
// notes unless withNotes is set.
func RemovePrivate(c *course.Packed, withNotes bool) {
	for i := range c.Parts {
		p := &c.Parts[i]
		p.Image = ""
		if p.Logs != "" {
			p.Logs = cmp.Or(strings.ReplaceAll(p.Titles[""], "/", " "), path.Base(p.Logs)) // The page shows this name.
		}
		if withNotes {
			continue
		}
		p.Notes, c.NotesLeftOut = nil, c.NotesLeftOut || len(p.Notes) > 0
		for k, card := range p.Leading {
			p.Leading[k].Note, c.NotesLeftOut = "", c.NotesLeftOut || card.Note != ""
		}
	}
}

// WithoutComments returns a scene file without its comments, which no reader of the lesson sees. Their lines stay, empty,
// so that the others keep their numbers.
func WithoutComments(scene string) string {
	var kept strings.Builder
	section, hasComment := "", false
	for line := range strings.Lines(string(proofread.PlainLines([]byte(scene)))) {
		text := strings.TrimSpace(line)
		if heading := txtar.Parse([]byte(line)).Files; len(heading) > 0 {
			section = heading[0].Name
		}
		if text != "" && (section == "" || section != "notes" && text[0] == '#') {
			line, hasComment = "\n", true
		}
		kept.WriteString(line)
	}
	if !hasComment || section == "" {
		return scene
	}
	return kept.String()
}
