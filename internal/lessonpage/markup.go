package lessonpage

import (
	"html"
	"regexp"
	"strings"

	"tabletop/engine/trace"
)

// page builds HTML. Its methods escape their text, except for raw. It replaces html/template, which would enlarge the
// program that every browser has to load.
type page struct{ strings.Builder }

func escaped(text string) string { return html.EscapeString(text) }

func (p *page) raw(markup string) { p.WriteString(markup) }

func (p *page) text(text string) { p.raw(escaped(text)) }

func classAttribute(class string) string {
	if class == "" {
		return ""
	}
	return ` class="` + class + `"`
}

// element writes an HTML element that contains a text. It writes nothing if the text is empty.
func (p *page) element(tag, class, text string) {
	if text != "" {
		p.raw("<" + tag + classAttribute(class) + ">" + escaped(text) + "</" + tag + ">\n")
	}
}

// paragraphs writes a <p> element for each line of a text.
func (p *page) paragraphs(class, text string) {
	for line := range strings.SplitSeq(text, "\n") {
		p.element("p", class, line)
	}
}

func (p *page) list(tag string, items []string) {
	p.raw("<" + tag + ">")
	for _, item := range items {
		p.raw("<li>" + escaped(item) + "</li>")
	}
	p.raw("</" + tag + ">")
}

// webAddress matches a URL in running text, without the punctuation that follows it.
var webAddress = regexp.MustCompile(`\bhttps?://[^\s<>"]*[^\s<>".,;:!?)]`)

// linkedParagraph writes a <p> element in which each web address is a link.
func (p *page) linkedParagraph(text string) {
	p.raw("<p>")
	written := 0
	for _, at := range webAddress.FindAllStringIndex(text, -1) {
		address := escaped(text[at[0]:at[1]])
		p.text(text[written:at[0]])
		p.raw(`<a href="` + address + `" rel="noreferrer">` + address + "</a>")
		written = at[1]
	}
	p.raw(escaped(text[written:]) + "</p>\n")
}

// quotes writes excerpts of log lines, with their deciding words in bold.
func (p *page) quotes(lines []trace.LogLine) {
	for _, line := range lines {
		p.raw(`<p><span class="small">` + escaped(line.Heading()) + ":</span> <code>")
		for _, part := range line.Excerpt {
			if part.Deciding {
				p.raw("<b>" + escaped(part.Text) + "</b>")
			} else {
				p.text(part.Text)
			}
		}
		p.raw("</code></p>\n")
	}
}
