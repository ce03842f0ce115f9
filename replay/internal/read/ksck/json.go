package ksck

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"slices"
)

// jsonStart matches the start of ksck's JSON output. It may come after warnings that ksck wrote to standard error.
var jsonStart = regexp.MustCompile(`(?m)^\x{feff}?\s*\{\s*"(errors|master_\w+|\w+_summaries)"`)

func beginsJSON(sample []byte) bool {
	return bytes.Contains(sample, []byte(`_summaries"`)) && jsonStart.Match(sample)
}

// healthWords translates the health values in ksck's JSON output into the words that its text output uses.
var healthWords = map[string]string{
	"HEALTHY": "healthy", "RECOVERING": "recovering", "UNDER_REPLICATED": "under-replicated",
	"UNAVAILABLE": "unavailable", "CONSENSUS_MISMATCH": "conflicted",
}

// readJSON reads ksck's output formats json_compact and json_pretty. It tolerates the invalid UTF-8 that partition keys
// may contain.
func (r *Report) readJSON(from io.Reader) error {
	type server struct {
		Address string `json:"address"`
		Health  string `json:"health"`
	}
	var output struct {
		Tablets []struct {
			ID       string `json:"id"`
			Table    string `json:"table_name"`
			Health   string `json:"health"`
			Replicas []struct {
				Address string `json:"ts_address"`
				State   string `json:"state"`
				Server  string `json:"ts_uuid"`
				Voter   bool   `json:"is_voter"`
			} `json:"replicas"`
		} `json:"tablet_summaries"`
		Masters []server `json:"master_summaries"`
		Servers []server `json:"tserver_summaries"`
		Tables  []struct {
			Name    string `json:"name"`
			Tablets int32  `json:"total_tablets"`
		} `json:"table_summaries"`
	}
	if err := json.NewDecoder(from).Decode(&output); err != nil {
		return fmt.Errorf("this JSON of ksck is damaged, and is set aside: %w", err)
	}
	for _, listed := range output.Tablets {
		tablet := Tablet{ID: listed.ID, Table: clipName(listed.Table), Health: healthWords[listed.Health]}
		for _, replica := range listed.Replicas {
			if replica.Voter {
				tablet.Voters = append(tablet.Voters, replica.Server)
			}
			if replica.Voter && replica.State != "" && replica.State != "RUNNING" {
				tablet.Failing = append(tablet.Failing, clipName(cmp.Or(replica.Address, replica.Server)))
			}
		}
		r.Tablets = append(r.Tablets, tablet)
	}
	for _, s := range slices.Concat(output.Masters, output.Servers) {
		if s.Health == "UNAVAILABLE" {
			r.Unavailable = append(r.Unavailable, clipName(s.Address))
		}
	}
	for _, table := range output.Tables {
		r.Sizes[clipName(table.Name)] = max(0, int(table.Tablets))
	}
	return nil
}
