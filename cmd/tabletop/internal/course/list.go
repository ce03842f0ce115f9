package course

import (
	"bytes"
	_ "embed"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/scenes"
)

//go:embed list.html
var listTemplate string

// Entry is a scene on the front page.
type Entry struct{ *scenes.Scene }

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
	const fits = 150
	text := ""
	for sentence := range strings.SplitAfterSeq(e.Story, ". ") {
		if text != "" && len(text)+len(sentence) > fits {
			break
		}
		text += sentence
	}
	return strings.TrimSpace(text)
}

// group is a part of the front page.
type group struct {
	Title   string
	Entries []Entry
}

// List writes the front page's scenes as HTML: the user's own, as they are why the site was made; the core path; and the other
// cases of the catalogue, folded by system.
func List(own, catalogue []*scenes.Scene) ([]byte, error) {
	var page struct {
		Own, Core []Entry
		Others    []group
	}
	for _, sc := range own {
		page.Own = append(page.Own, Entry{sc})
	}
	core := scenes.CorePath()
	for _, sc := range catalogue {
		if slices.Contains(core, sc.ID) {
			page.Core = append(page.Core, Entry{sc})
			continue
		}
		system, err := engine.FindSystem(sc.System)
		if err != nil {
			return nil, err
		}
		title := system.Title
		i := slices.IndexFunc(page.Others, func(g group) bool { return g.Title == title })
		if i < 0 {
			i, page.Others = len(page.Others), append(page.Others, group{Title: title})
		}
		page.Others[i].Entries = append(page.Others[i].Entries, Entry{sc})
	}
	slices.SortFunc(page.Core, func(a, b Entry) int { return slices.Index(core, a.ID) - slices.Index(core, b.ID) })
	var out bytes.Buffer
	err := template.Must(template.New("list").Parse(listTemplate)).Execute(&out, page)
	return out.Bytes(), err
}
