package material

import (
	"bytes"
	"fmt"
	"html"
	"image"
	"image/png"
	"strings"

	"tabletop/assets"
	"tabletop/internal/inlinepicture"
	"tabletop/render/raster"
	"tabletop/render/slide"
)

// PreviewFile is the name of the picture that other sites show with a link. It is in the folder of the linked page.
const PreviewFile = "preview.png"

// PreviewTags returns the HTML tags from which search engines and chat programs describe a page. Address is the URL of
// the page's folder. If it is "", the picture's URL is relative, which not all of them accept.
func PreviewTags(title, description, address string) string {
	var tags []string
	add := func(format, value string) { tags = append(tags, fmt.Sprintf(format, html.EscapeString(value))) }
	add(`<meta name="description" content="%s">`, description)
	add(`<meta property="og:title" content="%s">`, title)
	add(`<meta property="og:description" content="%s">`, description)
	add(`<meta property="og:image" content="%s">`, address+PreviewFile)
	add(`<meta name="twitter:card" content="%s">`, "summary_large_image")
	if address != "" {
		add(`<meta property="og:url" content="%s">`, address)
	}
	return strings.Join(tags, "\n")
}

// Preview returns the content of PreviewFile: the lesson's decisive stop, with its caption.
func (a *Article) Preview() ([]byte, error) {
	var out bytes.Buffer
	err := png.Encode(&out, a.previewPicture())
	return out.Bytes(), err
}

func (a *Article) previewPicture() image.Image {
	const width = 1200 // Sites that show previews ask for this many pixels.
	if a.lesson == nil || a.scene.IsDrill() {
		return slide.Card(a.scene.Title, a.scene.Question, assets.Light())
	}
	story := a.lesson.Story
	story.Title = a.scene.Heading()
	story.Number = "Tabletop"
	if len(story.Stops) == 0 {
		story.Says = a.scene.Title
	}
	at := inlinepicture.StillAt(&story, a.lesson.Run.DecisiveStop()).At
	return raster.Render(slide.NewCamera(&story).At(at), assets.Light(), slide.Width, slide.Height, float32(width)/slide.Width)
}
