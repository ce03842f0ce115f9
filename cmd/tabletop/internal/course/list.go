package course

import (
	"bytes"
	"cmp"
	_ "embed"
	"fmt"
	"html/template"
	"image/jpeg"
	"strings"
	"sync"

	"tabletop/assets"
	"tabletop/engine/trace"
	"tabletop/render/slide"
	"tabletop/scenes"
)

//go:embed list.html
var listTemplate string

// Entry is a scene on the front page, with the address of its picture.
type Entry struct {
	*scenes.Scene
	Picture string
}

// Length says how long the scene takes.
func (e Entry) Length() string {
	switch {
	case e.Challenge != nil:
		return "challenge · " + trace.Counted(len(e.Challenge.Hints), "hint")
	case e.Sandbox:
		return "as long as you like"
	case e.Kind == scenes.Recorded:
		return fmt.Sprintf("%s · about %d min · from real logs", trace.Counted(e.Steps(), "stop"), e.Minutes())
	}
	return fmt.Sprintf("%s · about %d min", trace.Counted(e.Steps(), "stop"), e.Minutes())
}

// Sentence is the beginning of the story: as many whole sentences as fit a card, and at least one.
func (e Entry) Sentence() string {
	const fits = 190
	text := ""
	for sentence := range strings.SplitAfterSeq(e.Story, ". ") {
		if text != "" && len(text)+len(sentence) > fits {
			break
		}
		text += sentence
	}
	return strings.TrimSpace(text)
}

// List writes scenes by chapter as HTML.
func List(entries []Entry) ([]byte, error) {
	type chapter struct {
		Title   string
		Entries []Entry
	}
	var chapters []chapter
	for _, e := range entries {
		if title := cmp.Or(e.Chapter, "Your scenes"); len(chapters) == 0 || chapters[len(chapters)-1].Title != title {
			chapters = append(chapters, chapter{Title: title})
		}
		last := &chapters[len(chapters)-1]
		last.Entries = append(last.Entries, e)
	}
	var out bytes.Buffer
	err := template.Must(template.New("list").Parse(listTemplate)).Execute(&out, chapters)
	return out.Bytes(), err
}

// oneEngine makes a server's requests for pictures take turns: the engines of a process share raft's source of chance.
var oneEngine sync.Mutex

// Thumbnail returns a small JPEG of the stop that says most.
func Thumbnail(sc *scenes.Scene) ([]byte, error) {
	oneEngine.Lock()
	defer oneEngine.Unlock()
	l, err := Play(sc, scenes.Options{})
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = jpeg.Encode(&out, slide.Stage(&l.Story, l.Story.Telling(), assets.Dark(), 0.5), &jpeg.Options{Quality: 60})
	return out.Bytes(), err
}
