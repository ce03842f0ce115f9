package material

import (
	"html"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/export/lessonpage"
	"tabletop/internal/export/runstory"
	"tabletop/scenes"
)

// printedLesson is a run together with the pictures and log lines for its handout.
type printedLesson struct {
	Run *scenes.Run
	// Pictures has the URL of each stop's picture or, for a scene without stops, of the cluster's picture.
	Pictures []string
	Lines    [][]trace.LogLine // for a recorded lesson, the log lines that support each stop
	// Figures are the pictures that follow the last stop: the diagram of the lesson's race, and the proposed cures.
	Figures []printedFigure
}

// printedFigure is a picture after the last stop.
type printedFigure struct{ Title, Description, Picture string }

// HTML returns the handout as a <main> element. All text from the scene is escaped.
func (l printedLesson) HTML() string {
	page := lessonpage.Lesson{Run: l.Run, Lines: l.Lines, Picture: l.picture}
	if l.Run.Trace != nil {
		story := runstory.Of(l.Run, check.Illegal(l.Run.Trace, l.Run.Findings))
		page.References = story.References
	}
	for _, figure := range l.Figures {
		picture := imageElement(` class="wide"`, figure.Picture, figure.Description)
		page.Figures = append(page.Figures, lessonpage.Figure{Title: figure.Title, Picture: picture})
	}
	return page.HTML()
}

func (l printedLesson) picture(position int, description string) string {
	if index := max(0, position-1); index < len(l.Pictures) {
		return imageElement("", l.Pictures[index], description)
	}
	return ""
}

func imageElement(attributes, address, description string) string {
	return "<img" + attributes + ` src="` + html.EscapeString(address) + `" alt="` + html.EscapeString(description) + `">` + "\n"
}
