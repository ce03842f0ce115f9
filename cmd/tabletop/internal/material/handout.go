package material

import (
	"bytes"
	"cmp"
	_ "embed"
	"encoding/base64"
	"html/template"
	"image/png"
	"io"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/export"
	"tabletop/render/slide"
	"tabletop/scenes"
	"tabletop/scenes/handout"
)

// printTemplate has the HTML that the handouts of lessons and of talks share.
//
//go:embed print.html
var printTemplate string

// WriteHandout writes the lesson as a self-contained web page for printing. The page has each stop with its picture,
// caption and notes. Then come the diagrams of the lesson's race and of its proposed fixes, and finally the answers to
// its questions.
func (l *Lesson) WriteHandout(w io.Writer) (err error) {
	content := handout.Lesson{Run: l.Run}
	content.Pictures, err = l.pictures()
	if err != nil {
		return err
	}
	content.Figures, err = l.contrasts()
	if err != nil {
		return err
	}
	for _, grounds := range l.Story.Grounds {
		content.Lines = append(content.Lines, grounds.Lines)
	}
	err = template.Must(template.New("print").Parse(printTemplate)).ExecuteTemplate(w, "head", l.Run.Scene.Heading())
	if err != nil {
		return err
	}
	_, err = io.WriteString(w, "<body>\n"+content.HTML()+"</body>\n</html>\n")
	return err
}

// pictures returns a PNG data URL for each stop. For a scene without stops, it returns one picture of the cluster.
func (l *Lesson) pictures() (all []string, err error) {
	var places []slide.Place
	for _, stop := range l.Story.Stops {
		places = append(places, l.Story.Behind(stop.Event))
	}
	if places == nil {
		places = append(places, l.Story.Telling())
	}
	for _, at := range places {
		var out bytes.Buffer
		if err := png.Encode(&out, slide.Stage(&l.Story, at, assets.Light(), 1.5)); err != nil {
			return nil, err
		}
		all = append(all, string(dataURL(out.Bytes())))
	}
	return all, nil
}

func (l *Lesson) contrasts() (all []handout.Figure, err error) {
	add := func(title string, words slide.Words, frame *draw.List) {
		var out bytes.Buffer
		err = cmp.Or(err, export.Contrast(&out, frame, assets.Light()))
		description := words.Sentence + " " + words.Note
		all = append(all, handout.Figure{Title: title, Description: description, Picture: string(dataURL(out.Bytes()))})
	}
	sc, o := l.Run.Scene, scenes.Options{Seed: l.Run.Seed, Settings: l.Run.Changed()}
	diagrams, err := races(l.Run.WithoutNamedStops())
	if err != nil {
		return nil, err
	}
	for _, race := range diagrams {
		add(titleOf(race), race.Words, race.Frame())
	}
	if changes := l.cures(o); len(changes) > 0 {
		cures, failed := Cures(sc, o, changes...)
		if failed != nil {
			return nil, failed
		}
		for _, cure := range cures {
			add("A change: "+cure.Title, cure.Words, cure.Frame())
		}
	}
	return all, err
}

func titleOf(race *slide.Sequence) string {
	if handle := race.Diagram.Handle; handle != nil {
		return handle.Label + " " + handle.ValueText()
	}
	return "The race"
}

func dataURL(png []byte) template.URL {
	return template.URL("data:image/png;base64," + base64.StdEncoding.EncodeToString(png))
}
