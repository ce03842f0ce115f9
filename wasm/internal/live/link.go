package live

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"tabletop/engine"
	"tabletop/scenes"
)

// FormatActions writes actions as a link holds them: "3.2s+1 crash A".
func FormatActions(journal []scenes.Action) []string {
	all := make([]string, len(journal))
	for i, a := range journal {
		all[i] = a.Position.String() + " " + a.Command.String()
	}
	return all
}

// ParseLink reads the fields "from", "do" and "until" of a link. If "from" is empty, the whole script is kept.
func ParseLink(
	from string, do []string, until string,
) (left Cursor, actions []scenes.Action, present engine.Position, err error) {
	left = Cursor{Events: MaxEvents, At: MaxTime}
	if from != "" {
		count, at, _ := strings.Cut(from, "@")
		events, errCount := strconv.Atoi(count)
		p, errAt := engine.ParsePosition(at)
		isEventCount := errCount == nil && events >= 0 && events <= MaxEvents
		if !isEventCount || errAt != nil {
			return left, nil, present, fmt.Errorf("from=%s: want an event and a time, such as 276@3.2s", from)
		}
		left = Cursor{Events: events, At: p.At}
	}
	if len(do) > MaxActions {
		return left, nil, present, fmt.Errorf("do: %d actions: want at most %d", len(do), MaxActions)
	}
	for _, text := range do {
		at, words, _ := strings.Cut(text, " ")
		p, errAt := engine.ParsePosition(at)
		command, errCommand := engine.ParseCommand(words)
		err = cmp.Or(errAt, errCommand)
		if err == nil && p.At < present.At {
			err = errors.New("want the actions in the order of time")
		}
		if err != nil {
			return left, nil, present, fmt.Errorf("do=%s: %w", text, err)
		}
		actions, present = append(actions, scenes.Action{Position: p, Command: command}), p
	}
	if until != "" {
		if present, err = engine.ParsePosition(until); err != nil {
			err = fmt.Errorf("until: %w", err)
		}
	}
	return left, actions, present, err
}
