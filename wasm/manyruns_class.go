package main

import (
	"encoding/json"
	"runtime/debug"
	"strings"

	"tabletop/internal/teaching/class"
	"tabletop/internal/workerproto"
	"tabletop/scenes"
)

// readClass builds a class's table of results from the learners' result links. The request includes the user's own
// scenes.
func readClass(request string, progress func(done, all int64)) (any, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(workerproto.LazyCollection))
	var x struct {
		Links        string
		Scenes, Path []string // the texts of the user's scenes, and the ids of the course's lessons
	}
	if err := json.Unmarshal([]byte(request), &x); err != nil {
		return nil, err
	}
	var own []*scenes.Scene
	for _, text := range x.Scenes {
		// The page has already parsed the scene without an error.
		if sc, err := scenes.Parse("the scene", []byte(text)); err == nil {
			own = append(own, sc)
		}
	}
	table, done, all := class.New(append(own, scenes.Catalogue()...)), int64(0), int64(1+strings.Count(x.Links, "\n"))
	table.Path = x.Path
	table.Progress = func() { done++; progress(done, all) }
	if err := table.Read("", strings.NewReader(x.Links)); err != nil {
		return nil, err
	}
	report, csv := table.Report(), &strings.Builder{}
	err := report.WriteCSV(csv)
	return map[string]any{
		"learners": report.Rows(), "questions": report.QuestionRows(), "refused": report.Refused,
		"summary": report.Summary(), "csv": csv.String(),
	}, err
}
