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

// linkedSource matches the sources that become links, as in wasm/page/lesson/ending.js. Its group is an Apache ticket.
var linkedSource = regexp.MustCompile(`^(?:((?:KUDU|CASSANDRA)-\d+)|https?://\S+)$`)

// source writes a scene's source, as a link if it is a ticket or a web address.
func (p *page) source(source string) {
	if source == "" || source == "no ticket" {
		return
	}
	match := linkedSource.FindStringSubmatch(source)
	if match == nil {
		p.element("p", "small", "Source: "+source)
		return
	}
	address := source
	if match[1] != "" {
		address = "https://issues.apache.org/jira/browse/" + source
	}
	p.raw(`<p class="small">Source: <a href="` + escaped(address) + `" rel="noreferrer">` + escaped(source) + "</a></p>\n")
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
