package brief

import (
	"regexp"
	"strings"

	"github.com/mattn/go-runewidth"
	"github.com/mitchellh/go-wordwrap"

	"tabletop/engine/trace"
)

// style is the parameter of a terminal's sequence for it.
type style string

const (
	plain  style = ""
	strong style = "1"
	faint  style = "2"
	red    style = "31"
	green  style = "32"
	yellow style = "33"
)

// cells measures text. It ignores the locale, by which the signs of the strip would be wide in some.
var cells = &runewidth.Condition{StrictEmojiNeutral: true}

// sheet gathers lines of a fixed width. All text that it is given may be somebody else's.
type sheet struct {
	Options
	lines []string
}

func (s *sheet) styled(how style, text string) string {
	if !s.Colour || how == plain || text == "" {
		return text
	}
	return "\x1b[" + string(how) + "m" + text + "\x1b[0m"
}

// gap ends a block.
func (s *sheet) gap() {
	if n := len(s.lines); n > 0 && s.lines[n-1] != "" {
		s.lines = append(s.lines, "")
	}
}

// wrapped breaks a text between words, and within those that are longer than a line.
func wrapped(text string, width int) []string {
	width = max(width, 2)
	text = trace.Visible(strings.Join(strings.Fields(text), " "))
	return strings.Split(cells.Wrap(wordwrap.WrapString(text, uint(width)), width), "\n")
}

// oneLine cuts a sentence to a width, at the end of a clause if it can.
func oneLine(text string, width int) string {
	if len(wrapped(text, width)) == 1 {
		return text
	}
	first := wrapped(text, width-2)[0]
	if end := max(strings.LastIndex(first, ": "), strings.LastIndex(first, " ("), strings.LastIndex(first, ", ")); end > width/3 {
		first = first[:end]
	}
	return first + " …"
}

// row is a text behind a label, below which it is indented.
type row struct {
	label string
	text  string
	style style
	quote bool   // each of its lines has a bar in front
	aside string // stands at the right edge
}

func (s *sheet) add(r row) {
	indent := strings.Repeat(" ", cells.StringWidth(r.label))
	if r.quote {
		r.label, indent = r.label+"│ ", indent+"│ "
	}
	room := s.Width - cells.StringWidth(indent)
	lines := wrapped(r.text, room)
	aside := lastCells(trace.Visible(r.aside), room)
	if aside != "" && cells.StringWidth(lines[len(lines)-1]+"  "+aside) > room {
		lines = append(lines, "")
	}
	for i, text := range lines {
		line := indent + s.styled(r.style, text)
		if i == 0 {
			line = s.styled(faint, r.label) + s.styled(r.style, text)
		}
		if i == len(lines)-1 && aside != "" {
			line += s.styled(faint, cells.FillLeft(aside, room-cells.StringWidth(text)))
		}
		s.lines = append(s.lines, line)
	}
}

// height returns how many lines a row would take.
func (s *sheet) height(r row) int {
	scratch := sheet{Options: s.Options}
	scratch.add(r)
	return len(scratch.lines)
}

// lastCells keeps the end of a text, as that tells files and hosts apart.
func lastCells(text string, width int) string {
	if over := cells.StringWidth(text) - width; over > 0 {
		return cells.TruncateLeft(text, over+1, "…")
	}
	return text
}

// unbroken adds a line that is to be clicked or copied. It gives up its indentation to fit, and if that is not enough
// the terminal wraps it, which keeps it in one piece.
func (s *sheet) unbroken(text string) {
	text = trace.Visible(strings.Join(strings.Fields(text), " "))
	indent := max(0, min(labelWidth, s.Width-cells.StringWidth(text)))
	s.lines = append(s.lines, strings.Repeat(" ", indent)+text)
}

// wordOrCommand takes a command in backticks for one word.
var wordOrCommand = regexp.MustCompile("(?:`[^`]*`|\\S)+")

// withCommands is like labelled, but breaks no command, so that each can be copied as it stands.
func (s *sheet) withCommands(label, text string) {
	var lines []string
	for _, word := range wordOrCommand.FindAllString(text, -1) {
		last := len(lines) - 1
		if last >= 0 && cells.StringWidth(lines[last]+" "+word) <= s.Width-labelWidth {
			lines[last] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	for i, line := range lines {
		if i == 0 {
			s.labelled(label, line)
		} else {
			s.unbroken(line)
		}
	}
}

// labelWidth is the column at which the text behind a label begins.
const labelWidth = 16

// labelled adds a sentence of the opening or of the end, unless it is empty.
func (s *sheet) labelled(label, text string) {
	if text != "" {
		s.add(row{label: cells.FillRight(label, labelWidth), text: text})
	}
}
