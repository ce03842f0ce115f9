package main

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/internal/workerproto"
	"tabletop/scenes"
)

func ask(t *testing.T, request string, answer any) {
	t.Helper()
	got := answerWithManyRuns(request, func(int64, int64) {})
	require.NoError(t, json.Unmarshal([]byte(got), answer), got)
}

func TestAnUnknownRequestIsRefused(t *testing.T) {
	var refused map[string]string
	ask(t, `{"type":"open"}`, &refused)
	require.Contains(t, refused["error"], "unknown request")
}

func TestASearchAndASearchWithItsCure(t *testing.T) {
	testsize.NeedsFull(t)
	sandbox, err := scenes.Find("sandbox")
	require.NoError(t, err)
	x := workerproto.Search{Text: sandbox.Text, From: 1, Runs: 1000}
	request := func(kind string) string {
		return workerproto.Encode(struct {
			Type string `json:"type"`
			workerproto.Search
		}{kind, x})
	}
	var offered workerproto.SearchChoices
	ask(t, request("search-choices"), &offered)
	require.Equal(t, []string{"wrong-answer", "no-leader"}, offered.Targets)
	require.Equal(t, workerproto.FaultFamily{Name: "Pauses", Verbs: []string{"pause"}}, offered.Families[0])
	require.Empty(t, offered.Guarantees)

	var found, cured workerproto.SearchResult
	x.Faults = []string{"split"}
	ask(t, request("search"), &found)
	require.Contains(t, found.Scene, "That is wrong.")
	require.Equal(t, [2]string{"a stale leader", "kudu-3266"}, [2]string{found.Cause, found.Resembles})
	require.Contains(t, found.Cures, workerproto.Cure{Variant: "read-index", Key: "read", Value: "read-index"})

	x.Settings, x.Runs = map[string]string{"read": "read-index"}, found.Runs
	ask(t, request("search"), &cured)
	require.Equal(t, workerproto.SearchResult{Runs: found.Runs, Cures: []workerproto.Cure{}}, cured)
	ask(t, request("search-choices"), &offered)
	require.Len(t, offered.Guarantees, 1)
	require.Equal(t, map[string]string{"read": "local"}, offered.Guarantees["wrong-answer"].Weaker[0].Settings)

	var refused map[string]string
	x.From = 0
	ask(t, request("search"), &refused)
	require.Contains(t, refused["error"], "seeds from 1")
}
