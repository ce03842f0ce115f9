package unittest

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/check"
	"tabletop/engine/trace/chronicle"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/scenefile"
	"tabletop/replay/report"
)

// twoPauses returns an incident of Kudu's masters in which A is paused as leader, and then its successor B.
func twoPauses() *recorded.Incident {
	return &recorded.Incident{
		Members: []recorded.Node{{Name: "A"}, {Name: "B"}, {Name: "C"}},
		Clients: []recorded.Node{{Name: "client"}, {Name: "connected"}},
		Leader:  "A", Heartbeat: 500_000, PreVote: true, Read: "local", Patience: 10e6,
		Causes: []recorded.Cause{
			{At: 2e6, Verb: "pause", Nodes: []string{"A"}, Leads: "A"},
			{At: 8e6, Verb: "resume", Nodes: []string{"A"}, Leads: "B"},
			{At: 9e6, Verb: "pause", Nodes: []string{"B"}, Leads: "B"},
		},
	}
}

func TestHowTheScriptNamesTheNodesOfFaults(t *testing.T) {
	faultLines := regexp.MustCompile(`(?m)^(let|pause|resume) .*`)
	for name, c := range map[string]struct {
		choice scenefile.Choice
		want   []string
	}{
		"by name": {scenefile.Choice{}, []string{"pause A", "resume A", "pause B"}},
		"by role": {scenefile.Choice{ByRole: true}, []string{
			"let leader-1 = leader or other-follower", "pause leader-1", "resume leader-1",
			"let leader-2 = leader or other-follower", "pause leader-2",
		}},
		"without faults": {scenefile.Choice{Faultless: true}, nil},
	} {
		c.choice.Machine = "idle"
		assert.Equal(t, c.want, faultLines.FindAllString(scenefile.Write(twoPauses(), c.choice), -1), name)
		_, err := scenefile.Parse(twoPauses(), c.choice)
		assert.NoError(t, err, name)
	}
}

func TestAStopInMaintenanceModeEntersAndLeavesThatMode(t *testing.T) {
	in := twoPauses()
	in.Causes = []recorded.Cause{
		{At: 2e6, Verb: "crash", Nodes: []string{"ts-1"}, InMaintenance: true},
		{At: 8e6, Verb: "restart", Nodes: []string{"ts-1"}, InMaintenance: true},
	}
	text := scenefile.Write(in, scenefile.Choice{})
	assert.Contains(t, text, "\nenter-maintenance ts-1\ncrash ts-1\n")
	assert.Contains(t, text, "\nrestart ts-1\nexit-maintenance ts-1\n")
}

func TestWhatASceneExpects(t *testing.T) {
	withFinding := func(f recorded.Finding) *recorded.Incident { return &recorded.Incident{Finding: f} }
	leaderlessFor := func(loss report.Loss) *recorded.Incident {
		loss.Kind, loss.Count = chronicle.NoLeader, 1
		return &recorded.Incident{Recording: recorded.Recording{Losses: []report.Loss{loss}}}
	}
	for want, in := range map[string]*recorded.Incident{
		"wrong-answer":                withFinding(recorded.Finding{Kind: check.StaleRead}),
		"two-leaders since start":     withFinding(recorded.Finding{Kind: check.DualLeader}),
		"leaderless 3s since start":   withFinding(recorded.Finding{Kind: check.LostQuorum, Length: 6e6}),
		"leaderless 5s since start":   leaderlessFor(report.Loss{LeastUS: 10e6}),
		"leaderless 15s since start":  leaderlessFor(report.Loss{LeastUS: 600e6}),
		"elections 2 since start":     {Elections: make([]recorded.Election, 2)},
		"not elections 1 since start": {},
	} {
		condition, _ := scenefile.Expectation(in)
		assert.Equal(t, want, condition)
	}
}
