package material

import (
	"bytes"
	"fmt"
	"io/fs"
	"regexp"
	"strings"

	"tabletop/assets"
	"tabletop/cmd/tabletop/internal/outfile"
	"tabletop/internal/export"
)

// NotesFile is the file in a folder of slides that has the speaker's notes.
const NotesFile = "notes.txt"

// SlideFolder is the kind of folder that holds slides.
var SlideFolder = outfile.FolderKind{Name: "slides", Unlisted: unlistedSlides}

// SlideFiles returns a picture of each slide, an animation of the step to each stop, and the speaker's notes, by name.
func SlideFiles(all []Slide, p assets.Palette, captions bool) (map[string][]byte, error) {
	files := map[string][]byte{}
	var notes strings.Builder
	for i, s := range all {
		name := fmt.Sprintf("%03d-%s", i+1, s.name)
		forSpeaker := strings.TrimSpace(s.note + "\n" + s.Question.prompt())
		body := strings.TrimSpace(s.Text + "\n" + forSpeaker)
		notes.WriteString(strings.TrimSpace(name+"\n"+s.Title+"\n"+body) + "\n\n")
		var picture, clip bytes.Buffer
		if err := s.WritePicture(&picture, p, captions); err != nil {
			return nil, err
		}
		files[name+".png"] = picture.Bytes()
		if s.story == nil {
			continue
		}
		if err := export.Clip(&clip, s.story, s.stop, p, captions); err != nil {
			return nil, err
		}
		files[name+".gif"] = clip.Bytes()
	}
	files[NotesFile] = []byte(notes.String())
	return files, nil
}

// slideName matches the line with which the notes of a slide begin, which is also the name of its files.
var slideName = regexp.MustCompile(`(?m)^\d{3}-(card|race|cure|cure-race|(cure-)?stop-[\w+-]+)$`)

// unlistedSlides returns the files of a folder of slides that was stored without a list. Its notes name them.
func unlistedSlides(dir fs.FS) []string {
	notes, _ := fs.ReadFile(dir, NotesFile) // Without notes, it is no folder of slides.
	if first := slideName.FindIndex(notes); first == nil || first[0] != 0 {
		return nil
	}
	names := []string{NotesFile}
	for _, name := range slideName.FindAllString(string(notes), -1) {
		names = append(names, name+".png", name+".gif")
	}
	return names
}
