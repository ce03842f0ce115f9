package whatif

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// offer is a change of a setting, with the verbs on whose effects it bears.
type offer struct {
	key, value, label string
	verbs             []string
}

var (
	silences  = []string{fault.Pause, fault.Suspend, fault.Split, fault.Isolate, fault.Partition, fault.Cut, fault.Clog}
	cuts      = []string{fault.Split, fault.Isolate, fault.Partition, fault.Cut, fault.Clog}
	returns   = []string{fault.Heal, fault.HealLink, fault.Unclog, fault.Partition, fault.Cut}
	failovers = slices.Concat(silences, []string{fault.Crash, fault.PowerOff, fault.SlowDisk, fault.StallDisk, fault.Delay})
)

// offers has the changes for each system. Those that bear on few verbs come first, because they are the more telling.
var offers = map[string][]offer{
	"kudu": {
		{"read", "read-index", "with reads that a majority confirms", []string{"open-table"}},
		{"tablet-open-time", "10s", "with replicas that take 10 s to open", []string{fault.Restart}},
		{"prevote", "false", "without pre-votes", returns},
		{"check-quorum", "true", "with CheckQuorum", cuts},
		{"heartbeat-interval", "2s", "with heartbeats every 2 s", failovers},
		{"heartbeat-interval", "200ms", "with heartbeats every 200 ms", failovers},
		{"rpc-timeout", "1s", "with a client that gives a master 1 s", silences},
		{"considered-failed", "10s", "with replicas replaced after 10 s", failovers},
	},
	"etcd": {
		{"prevote", "false", "without pre-votes", returns},
		{"check-quorum", "false", "without CheckQuorum", cuts},
		{"election-timeout", "5s", "with an election timeout of 5 s", failovers},
		{"election-timeout", "500ms", "with an election timeout of 500 ms", failovers},
	},
	"cassandra": {
		{"paxos", "v1", "with Paxos v1", nil},
		{"write-timeout", "500ms", "with a write timeout of 500 ms", silences},
	},
}

// Offers returns the changes to try on a run. First come the settings that the user has changed, with their defaults.
// Then come those that bear on the actions, the latest action first.
func Offers(run *scenes.Run, actions []scenes.Action) []protocol.SettingChange {
	all := []protocol.SettingChange{}
	for _, known := range run.Scene.Settings {
		isChanged := slices.ContainsFunc(run.Changed(), func(s trace.Setting) bool { return s.Key == known.Key })
		countsNodes := known.Type == "int"
		if isChanged && !countsNodes {
			all = append(all, describe(run, trace.Setting{Key: known.Key, Value: known.Default}))
		}
	}
	relevance := func(o offer) (latest int) {
		for i, action := range actions {
			if slices.Contains(o.verbs, action.Command.Verb) {
				latest = i + 1
			}
		}
		return latest
	}
	byRelevance := func(a, b offer) int { return cmp.Compare(relevance(b), relevance(a)) }
	for _, o := range slices.SortedStableFunc(slices.Values(offers[run.Config.System]), byRelevance) {
		differs := func(s trace.Setting) bool { return s.Key == o.key && s.Value != o.value }
		if slices.ContainsFunc(run.Settings, differs) {
			all = append(all, protocol.SettingChange{Key: o.key, Value: o.value, Label: o.label})
		}
	}
	return all
}

func describe(run *scenes.Run, s trace.Setting) protocol.SettingChange {
	change := protocol.SettingChange{Key: s.Key, Value: s.Value, Label: "with " + s.Key + " " + cmp.Or(s.Value, "unset")}
	for _, o := range offers[run.Config.System] {
		if o.key == s.Key && o.value == s.Value {
			change.Label = o.label
		}
	}
	return change
}
