package class

import (
	_ "embed"
	"encoding/json"
	"sync"

	"tabletop/scenes"
)

// releasedJSON has the questions of the built-in lessons as 4c574812 asked them, the last release whose links name a
// guess only by position. Those links are graded against it, whatever becomes of the lessons. Never change it.
//
//go:embed released_questions.json
var releasedJSON []byte

// releasedQuestions returns them by the id of their lesson.
var releasedQuestions = sync.OnceValue(func() map[string][]askedQuestion {
	var rows []struct {
		Scene   string
		Stop    int
		Text    string
		Options []string
		Answer  int
	}
	if err := json.Unmarshal(releasedJSON, &rows); err != nil {
		panic("class: " + err.Error()) // a test reads the file
	}
	all := map[string][]askedQuestion{}
	for _, row := range rows {
		q := &scenes.Question{Text: row.Text, Options: row.Options, Answer: row.Answer}
		all[row.Scene] = append(all[row.Scene], askedQuestion{Question: q, id: q.ID(), stop: row.Stop})
	}
	return all
})
