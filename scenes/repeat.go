package scenes

import (
	"slices"
	"strconv"
	"strings"
)

// unrepeatable lists the keywords that "repeat" refuses, because they define a name or must not occur many times.
var unrepeatable = []string{
	"stop", "mark", "let", "your-turn", "until", "end", "race", "racer", "danger", "outcome", "bad", "repeat",
}

// repeat reads "N : LINE ; LINE…", and adds those lines to the script N times.
func (p *parser) repeat(l line, text string) error {
	count, body, _ := strings.Cut(text, ":")
	times, err := strconv.Atoi(strings.TrimSpace(count))
	if err != nil || times < 1 || strings.TrimSpace(body) == "" {
		return p.errorf(l.at, "repeat: want a number from 1 and lines, as in: repeat 3 : crash A ; wait 1s ; restart A")
	}
	for range times {
		for repeated := range strings.SplitSeq(body, ";") {
			key, rest, _ := strings.Cut(strings.TrimSpace(repeated), " ")
			if slices.Contains(unrepeatable, key) {
				return p.errorf(l.at, "repeat: %s cannot be repeated: want commands, waits and expectations", key)
			}
			if err := p.addLine(l, key, rest); err != nil {
				return err
			}
		}
	}
	return nil
}
