package material

import (
	"bytes"
	"cmp"
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"

	"tabletop/assets"
	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/internal/teaching/course"
	"tabletop/render/reference"
	"tabletop/scenes"
)

//go:embed talk.html
var talkTemplate string

// WriteTalkHandout writes the slides of a course as a page for print. A glossary follows them, and the answers come last.
func WriteTalkHandout(w io.Writer, c *course.Packed, all []Slide) error {
	all = withHeadingsOfParts(all)
	page := map[string]any{
		"Title": cmp.Or(c.Title, "The course"), "Intro": c.Intro, "Chapters": c.Chapters(), "Minutes": trace.Counted(c.Minutes(), "minute"),
		"Slides": all, "Terms": termsOf(all),
		"Answered":     slices.DeleteFunc(slices.Clone(all), func(s Slide) bool { return s.Question == nil || s.Question.IsDecision }),
		"CardHasTitle": len(all) > 0 && all[0].IsCard() && all[0].Title == c.Title,
	}
	talk := template.New("talk").Funcs(template.FuncMap{
		"picture": printedPicture,
		"caption": printedCaption,
		// The URL is safe, because readImage built it.
		"image": func(i *course.CardImage) template.URL { return template.URL(i.URL) },
	})
	return template.Must(talk.Parse(printStyles()+talkTemplate)).Execute(w, page)
}

func printedPicture(s Slide) (template.URL, error) {
	var out bytes.Buffer
	err := s.WritePicture(&out, assets.Light(), false)
	return dataURL(out.Bytes()), err
}

func printedCaption(s Slide) template.HTML {
	var references []reference.Reference
	if s.story != nil {
		references = s.story.References(s.stop)
	}
	return template.HTML(reference.HTML(s.Title, references)) // That function escapes the text.
}

// withHeadingsOfParts returns the slides with the part's number in the heading of each lesson and incident, so that a
// trainer can call out a part and a stop. A sentence that a slide repeats from the one above is left out.
func withHeadingsOfParts(slides []Slide) []Slide {
	all := slices.Clone(slides)
	for i, s := range slides {
		heading := &all[i].Heading
		if s.Heading == "" {
			heading = &all[i].Title
		}
		isAuthorsCard := s.scene == nil && s.Heading == ""
		if beginsPart := i == 0 || slides[i-1].Part != s.Part; beginsPart && !isAuthorsCard {
			*heading = fmt.Sprintf("Part %d: %s", s.Part, *heading)
		} else if s.pair != nil && s.Title == slides[i-1].Title {
			all[i].Title = ""
		}
	}
	return all
}

// termsOf returns the terms that the slides of lessons use, in alphabetical order.
func termsOf(slides []Slide) (all []scenes.Term) {
	for _, s := range slides {
		if s.scene != nil {
			all = append(all, s.scene.TermsIn(s.Heading+"\n"+s.Title+"\n"+s.Text)...)
		}
	}
	order := func(a, b scenes.Term) int {
		return cmp.Or(strings.Compare(strings.ToLower(a.Forms[0]), strings.ToLower(b.Forms[0])), strings.Compare(a.Meaning, b.Meaning))
	}
	sorting.SortFunc(all, order)
	return slices.CompactFunc(all, func(a, b scenes.Term) bool { return order(a, b) == 0 })
}
