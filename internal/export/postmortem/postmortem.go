// Package postmortem writes an incident as a web page that needs no other file and runs no script. It opens with the
// incident's account, which prints as one sheet. The stops follow, each with its picture, its sentence, its log lines
// and its author's note. The page also holds a trace of what the stops show, so that Tabletop can open it again.
//
//	err = postmortem.Write(w, "3 files", playback.Trace)
//	ndjson, err := postmortem.Trace(saved)
package postmortem

import (
	"bytes"
	_ "embed"
	"encoding/base64"
	"fmt"
	"io"
	"strings"

	"tabletop/assets"
	"tabletop/assets/colors"
	"tabletop/engine/trace"
	"tabletop/internal/export/markup"
	"tabletop/render/reference"
	"tabletop/render/slide"
	"tabletop/replay/report"
)

//go:embed postmortem.css
var styles string

// Holds is a notice of which data from the logs a post-mortem contains. It is shown to a user who is about to share the
// page.
const Holds = "It holds the quoted log lines, the names of the nodes, files, tables and requests that it shows, " +
	"and the other events of that time without their names."

// Write writes the post-mortem of a trace, whose header must contain its stops. Source names the logs.
func Write(w io.Writer, source string, t *trace.Trace) error { return write(w, source, t, true) }

// WriteWithoutTrace is like Write, but the page holds nothing besides its text and pictures. Tabletop cannot open it.
func WriteWithoutTrace(w io.Writer, source string, t *trace.Trace) error {
	return write(w, source, t, false)
}

func write(w io.Writer, source string, t *trace.Trace, withTrace bool) error {
	story := slide.OfLesson(source, t)
	var p page
	p.Raw(signature + version + ` -->
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">
`)
	p.Element("title", "", t.Header.Lesson.Title)
	p.Raw("<style>\n" + colors.OnPaper(styles+colors.ReferenceStyleSheet()) + "</style>\n</head>\n<body>\n<main>\n")
	p.Raw(`<header>`)
	p.Element("h1", "", t.Header.Lesson.Title)
	p.Element("p", "small", source+" · from "+story.When(t.TimeOf(story.Stops[0].Event)))
	p.Element("p", "summary", story.Summary)
	account := report.ReadAccount(t.Header.Lesson.Account)
	if account != nil {
		p.account(account, t)
	}
	p.Element("p", "small", "Made by Tabletop from logs. What is marked as inferred is stated by no line. "+
		"The times of stops are corrected for the nodes' clocks; those of lines are as logged.")
	p.Raw("</header>")
	if account != nil && account.Rehearsal != nil {
		p.rehearsal(account.Rehearsal)
	}
	if err := p.stops(&story, t.Header.Lesson); err != nil {
		return err
	}
	if withTrace {
		p.embed(t)
	}
	p.Raw("</main>\n</body>\n</html>\n")
	p.markEdits(t.Header.Lesson)
	_, err := io.WriteString(w, p.String())
	return err
}

// page is an HTML page under construction. Its method raw writes markup, and all other methods escape their text.
type page struct{ markup.Builder }

// stops writes a section for each stop. A minor stop gets only its number and its caption.
func (p *page) stops(story *slide.Story, lesson *trace.Lesson) error {
	for i, stop := range lesson.Stops {
		if isPassedOver(stop) {
			p.Element("p", "minor", fmt.Sprintf("%d. %s", i+1, stop.Caption))
		} else if err := p.stop(story, i); err != nil {
			return err
		}
	}
	return nil
}

func isPassedOver(stop trace.Stop) bool {
	return stop.Turn != nil && stop.Turn.Minor && !isEdited(stop)
}

func (p *page) stop(story *slide.Story, i int) error {
	stop, grounds := story.Stops[i], story.Grounds[i]
	place := story.Behind(stop.Event)
	var picture bytes.Buffer
	if err := slide.StageSVG(&picture, story, place, assets.Light()); err != nil {
		return err
	}
	p.Raw("\n<section>")
	p.Element("p", "small", story.When(place.At))
	p.Raw(fmt.Sprintf("<h2>%d. %s</h2>", i+1, reference.HTML(trace.Visible(stop.Caption), story.References(i+1))))
	if grounds.Reworded {
		p.Element("p", "small", slide.RewordedMark)
	}
	p.Raw(fmt.Sprintf(`<img alt="The cluster at stop %d" src="data:image/svg+xml;base64,%s">`, i+1,
		base64.StdEncoding.EncodeToString(picture.Bytes())))
	for _, line := range grounds.Lines {
		p.line(line)
	}
	p.Element("p", "note", grounds.Note)
	if grounds.Remark != "" {
		p.Raw(`<div class="remark">`)
		p.Element("b", "", slide.RemarkMark)
		for paragraph := range strings.Lines(grounds.Remark) {
			p.Element("p", "", strings.TrimSpace(paragraph))
		}
		p.Raw("</div>")
	}
	p.Raw("</section>\n")
	return nil
}

func (p *page) line(l trace.LogLine) {
	p.Raw(`<div class="line">`)
	p.Element("p", "small", l.Heading())
	p.Raw("<p><code>")
	for _, phrase := range l.Excerpt {
		if phrase.Deciding {
			p.Element("mark", "", phrase.Text)
		} else {
			p.Text(phrase.Text)
		}
	}
	p.Raw("</code></p>")
	p.Element("p", "small", l.Meaning.Text)
	p.Raw("<details>")
	p.Element("summary", "small", fmt.Sprintf("%s:%d", l.File, l.Line))
	p.Element("code", "", l.Text)
	if l.Cut {
		p.Element("span", "small", " (shortened)")
	}
	p.Raw("</details></div>")
}
