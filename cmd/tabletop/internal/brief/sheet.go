package brief

import (
	"regexp"
	"strings"

	"github.com/mattn/go-runewidth"
	"github.com/mitchellh/go-wordwrap"

	"tabletop/engine/trace"
)

// style is the parameter of the ANSI escape sequence that sets a colour or a weight.
type style string

const (
	plain  style = ""
	strong style = "1"
	faint  style = "2"
	red    style = "31"
	green  style = "32"
	yellow style = "33"
)

// cells measures text in terminal columns. It ignores the locale, because East Asian locales would count the chart's
// symbols as two columns.
var cells = &runewidth.Condition{StrictEmojiNeutral: true}

// sheet collects output lines of a fixed width. Its text may come from users' logs, so it escapes control characters.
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

// gap adds an empty line, unless the output is empty or already ends with one.
func (s *sheet) gap() {
	if n := len(s.lines); n > 0 && s.lines[n-1] != "" {
		s.lines = append(s.lines, "")
	}
}

// wrapped breaks a text into lines between words. A word that is longer than a line is broken too.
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

// row is a label followed by a text. If the text wraps, its further lines are indented by the label's width.
type row struct {
	label string
	text  string
	style style
	quote bool   // quote puts a vertical bar before each line of the text.
	aside string // aside is printed at the right edge of the last line.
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

// lastCells shortens a text to a width by dropping its beginning, because names of files and hosts differ at their ends.
func lastCells(text string, width int) string {
	if over := cells.StringWidth(text) - width; over > 0 {
		return cells.TruncateLeft(text, over+1, "…")
	}
	return text
}

// unbroken adds a link or a command without any line break, so that it can be clicked or copied. A long one is indented
// less. If it still does not fit, the terminal wraps it.
func (s *sheet) unbroken(text string) {
	text = trace.Visible(strings.Join(strings.Fields(text), " "))
	indent := max(0, min(labelWidth, s.Width-cells.StringWidth(text)))
	s.lines = append(s.lines, strings.Repeat(" ", indent)+text)
}

// wordOrCommand matches one word. A command in backticks counts as a single word.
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

// labelWidth is the column at which the text after a label begins.
const labelWidth = 16

// labelled adds a text after a label such as "Next step:". It adds nothing if the text is empty.
func (s *sheet) labelled(label, text string) {
	if text != "" {
		s.add(row{label: cells.FillRight(label, labelWidth), text: text})
	}
}
