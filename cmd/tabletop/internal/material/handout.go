package material

import (
	"bytes"
	"cmp"
	_ "embed"
	"encoding/base64"
	"html/template"
	"image/png"
	"io"
	"strings"

	"tabletop/assets"
	"tabletop/assets/colors"
	"tabletop/render/slide"
)

// printTemplate has the HTML that the handouts of lessons and of talks share.
//
//go:embed print.html
var printTemplate string

// WriteHandout writes the lesson as a self-contained web page for printing. The page has each stop with its picture,
// caption and notes. Then come the diagrams of the lesson's race and of its proposed fixes, and finally the answers to
// its questions.
func (l *Lesson) WriteHandout(w io.Writer) (err error) {
	content := printedLesson{Run: l.Run}
	content.Pictures, err = l.pictures()
	if err != nil {
		return err
	}
	content.Figures, err = l.printedFigures()
	if err != nil {
		return err
	}
	for _, grounds := range l.Story.Grounds {
		content.Lines = append(content.Lines, grounds.Lines)
	}
	err = template.Must(template.New("print").Parse(printStyles())).
		ExecuteTemplate(w, "head", l.Run.Scene.Heading())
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

func (l *Lesson) printedFigures() (all []printedFigure, err error) {
	figures, err := l.figures()
	if err != nil {
		return nil, err
	}
	for _, f := range figures {
		var out bytes.Buffer
		if err := f.WritePicture(&out, assets.Light(), true); err != nil {
			return nil, err
		}
		description := cmp.Or(strings.TrimSpace(f.Title+" "+f.Text), f.title)
		all = append(all, printedFigure{Title: f.title, Description: description, Picture: string(dataURL(out.Bytes()))})
	}
	return all, nil
}

func dataURL(png []byte) template.URL {
	return template.URL("data:image/png;base64," + base64.StdEncoding.EncodeToString(png))
}

// printStyles returns the template that printed pages share, with the colours that it names.
func printStyles() string {
	return colors.OnPaper(strings.Replace(printTemplate, "</style>", colors.ReferenceStyleSheet()+"</style>", 1))
}
