package whatif

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// offer is a change of a setting, with the verbs on whose effects it bears.
type offer struct {
	key, usual, value, label string
	verbs                    []string
}

var (
	silences  = []string{fault.Pause, fault.Suspend, fault.Split, fault.Isolate, fault.Partition, fault.Cut, fault.Clog}
	cuts      = []string{fault.Split, fault.Isolate, fault.Partition, fault.Cut, fault.Clog}
	returns   = []string{fault.Heal, fault.HealLink, fault.Unclog, fault.Partition, fault.Cut}
	failovers = slices.Concat(silences, []string{fault.Crash, fault.PowerOff, fault.SlowDisk, fault.StallDisk, fault.Delay})
)

// offers lists first the changes that bear on few verbs, because they are the more telling. A system gets those whose
// settings it has with the same usual value.
var offers = []offer{
	{"read", "local", "read-index", "with reads that a majority confirms", []string{"open-table"}},
	{"tablet-open-time", "0s", "10s", "with replicas that take 10 s to open", []string{fault.Restart}},
	{"prevote", "true", "false", "without pre-votes", returns},
	{"check-quorum", "false", "true", "with CheckQuorum", cuts},
	{"check-quorum", "true", "false", "without CheckQuorum", cuts},
	{"heartbeat-interval", "500ms", "2s", "with heartbeats every 2 s", failovers},
	{"heartbeat-interval", "500ms", "200ms", "with heartbeats every 200 ms", failovers},
	{"election-timeout", "1s", "5s", "with an election timeout of 5 s", failovers},
	{"election-timeout", "1s", "500ms", "with an election timeout of 500 ms", failovers},
	{"rpc-timeout", "10s", "1s", "with a client that gives a master 1 s", silences},
	{"considered-failed", "5m", "10s", "with replicas replaced after 10 s", failovers},
	{"gossip", "on", "off", "without gossip to detect failures", cuts},
	{"replication-factor", "3", "2", "with two replicas of each key", failovers},
	{"paxos", "v2", "v1", "with Paxos v1", failovers},
	{"contention-timeout", "1s", "200ms", "with a contention timeout of 200 ms", cuts},
}

// Offers returns the changes to try on a run. First come the settings that the user has changed, with their defaults.
// Then come those that bear on the actions, the latest action first.
func Offers(run *scenes.Run, actions []scenes.Action) []protocol.SettingChange {
	all := []protocol.SettingChange{}
	for _, known := range run.Scene.Settings {
		isChanged := slices.ContainsFunc(run.Changed(), func(s trace.Setting) bool { return s.Key == known.Key })
		countsNodes := known.Type == "int"
		if isChanged && !countsNodes {
			all = append(all, describe(trace.Setting{Key: known.Key, Value: known.Default}))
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
	for _, o := range sorting.SortedStableFunc(slices.Values(offers), byRelevance) {
		differs := func(s trace.Setting) bool { return s.Key == o.key && s.Value != o.value }
		isUsual := func(s engine.Setting) bool { return s.Key == o.key && s.Default == o.usual }
		if slices.ContainsFunc(run.Scene.Settings, isUsual) && slices.ContainsFunc(run.Settings, differs) {
			all = append(all, protocol.SettingChange{Key: o.key, Value: o.value, Label: o.label})
		}
	}
	return all
}

func describe(s trace.Setting) protocol.SettingChange {
	change := protocol.SettingChange{Key: s.Key, Value: s.Value, Label: "with " + s.Key + " " + cmp.Or(s.Value, "unset")}
	for _, o := range offers {
		if o.key == s.Key && o.value == s.Value {
			change.Label = o.label
		}
	}
	return change
}
