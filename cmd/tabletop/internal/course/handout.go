package course

import (
	"bytes"
	_ "embed"
	"encoding/base64"
	"html/template"
	"image/png"
	"io"
	"slices"
	"strings"

	"tabletop/assets"
	"tabletop/render/slide"
	"tabletop/scenes"
)

//go:embed handout.html
var handoutTemplate string

type handout struct {
	*scenes.Run
	Start     template.URL // the picture of a scene without stops
	Pages     []handoutStop
	Questions []handoutStop
	Terms     []scenes.Term
}

type handoutStop struct {
	scenes.Stop
	Number  int
	Picture template.URL
}

// WriteHandout writes a page for print that needs no other file: each stop with its picture, caption and notes, and the answers last.
func (l *Lesson) WriteHandout(w io.Writer) (err error) {
	sc := l.Run.Scene
	h, text := handout{Run: l.Run}, slices.Concat([]string{sc.Question, sc.Story, sc.Next}, sc.Remember, sc.Happened)
	if len(l.Run.Stops) == 0 {
		if h.Start, err = l.picture(l.Story.Telling()); err != nil {
			return err
		}
	}
	for i, stop := range l.Run.Stops {
		page := handoutStop{Stop: stop, Number: i + 1}
		if page.Picture, err = l.picture(l.Story.Behind(l.Story.Stops[i].Event)); err != nil {
			return err
		}
		if h.Pages, text = append(h.Pages, page), append(text, stop.Caption, stop.Note); stop.Question != nil {
			h.Questions = append(h.Questions, page)
		}
	}
	h.Terms = sc.TermsIn(strings.Join(text, "\n"))
	functions := template.FuncMap{
		"lines":  func(text string) []string { return strings.FieldsFunc(text, func(r rune) bool { return r == '\n' }) },
		"letter": func(option int) string { return string(rune('a' + option)) },
	}
	return template.Must(template.New("handout").Funcs(functions).Parse(handoutTemplate)).Execute(w, h)
}

func (l *Lesson) picture(at slide.Place) (template.URL, error) {
	var out bytes.Buffer
	err := png.Encode(&out, slide.Stage(&l.Story, at, assets.Light(), 1.5))
	return template.URL("data:image/png;base64," + base64.StdEncoding.EncodeToString(out.Bytes())), err
}
