package picturetest

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

// passage is everything that a learner reads at one place in the course, both in the text and in the picture.
type passage struct {
	scene         *scenes.Scene
	place         string
	text, picture string
}

// corePassages returns the passages of the core path in reading order. A lesson's variants follow its closing card,
// because that card offers them. The section on what happened in the real system is left out, since it is meant for
// readers who know the field's terms.
func corePassages(t *testing.T) (all []passage) {
	for _, id := range chapter.CorePath() {
		sc := sceneNamed(t, id)
		add := func(place, picture string, texts ...string) {
			all = append(all, passage{sc, id + " " + place, strings.Join(texts, "\n"), picture})
		}
		add("0", "", sc.Title, sc.Question, sc.Story)
		if c := sc.Challenge; c != nil {
			add("0", "", append([]string{sc.Variants[0].Text, c.Goal}, c.Hints...)...)
		}
		for _, l := range allLessons(t) {
			decision, _ := l.Run.Decision()
			if l.Run.Scene.ID != id || l.Run.Variant.Aside && decision == nil {
				continue
			}
			variant := ""
			if l.Run.Variant.ID != sc.DefaultVariant {
				variant = l.Run.Variant.ID + " "
			}
			for i, stop := range l.Run.Stops {
				// The learner sees only one sentence about this variant, on the closing card.
				if variant != "" && decision == nil {
					add("card", "", stop.Reason)
					continue
				}
				if stop.Skipped {
					continue
				}
				place := variant + l.Run.StopLink(i+1)
				add("on the way to "+place, "", stop.Watch)
				texts := []string{stop.Caption, stop.Note}
				if stop.Turn != nil {
					texts = append(texts, stop.Turn.Text)
				}
				if q := stop.Question; q != nil {
					texts = append(append(texts, q.Text, q.Because), q.Options...)
				}
				add(place, strings.Join(l.frame(i+1, desktop).words(), "\n"), texts...)
			}
			if variant == "" {
				texts := append([]string{sc.Next}, sc.Remember...)
				for _, v := range sc.Changes() {
					texts = append(texts, strings.ReplaceAll(v.ID, "default", ""), v.Title, v.Text)
				}
				add("card", "", texts...)
			}
		}
	}
	return all
}

// explainedAt maps each glossary term of the core path to the place that explains it, and to a phrase of the
// explanation.
var explainedAt = map[string][2]string{
	"replication":              {"keeping-copies 3", "is called replication"},
	"leader":                   {"keeping-copies 7", "puts all writes in order"},
	"majority":                 {"keeping-copies 9", "more than half"},
	"Raft":                     {"raft-leader-election 0", "Raft is a set of rules"},
	"election timeout":         {"raft-leader-election 1", "how much longer it will wait"},
	"follower":                 {"raft-leader-election 1", "waits for a leader"},
	"term":                     {"raft-leader-election 2", "Elections are numbered"},
	"campaign":                 {"raft-leader-election 2", "A candidate campaigns"},
	"candidate":                {"raft-leader-election 2", "A candidate campaigns"},
	"heartbeat":                {"raft-leader-election 5", "A heartbeat is a message"},
	"split vote":               {"raft-leader-election 13", "Each refuses the other"},
	"pre-vote":                 {"kudu-3266 card", "asking whether they could win"},
	"log":                      {"raft-replication 0", "a numbered list on its disk"},
	"committed":                {"raft-replication 1", "it is final, or committed"},
	"entry":                    {"raft-replication 1", "An entry has a number"},
	"no-op":                    {"raft-replication 1", "an entry that changes nothing"},
	"partition":                {"raft-partition 2", "some cannot reach others"},
	"stale":                    {"raft-leader-election 9", "does not know that a later leader"},
	"check-quorum":             {"raft-partition card", "steps down when it has not heard from a majority"},
	"master":                   {"kudu-tablets 6", "a master that keeps track"},
	"tablet":                   {"kudu-tablets 2", "parts, called tablets"},
	"tablet server":            {"kudu-tablets 3", "are called tablet servers"},
	"catalog":                  {"kudu-tablets 6", "the list of tables"},
	"raft group":               {"kudu-tablets 4", "keep one log together"},
	"voter":                    {"kudu-422-masters 6", "count towards a majority"},
	"registration":             {"soft-state 7", "registers the server with the master"},
	"replica":                  {"kudu-tablets 3", "one copy of a tablet"},
	"full report":              {"soft-state 7", "A full report registers the server"},
	"report":                   {"kudu-tablets 9", "a report of the replicas that have changed"},
	"paused":                   {"raft-leader-election 6", "it stands still"},
	"local read":               {"kudu-3266 3", "does not ask the other masters"},
	"lease":                    {"kudu-3266 card", "a short time after a majority"},
	"read-index":               {"kudu-3266 card", "asks a majority whether it still leads"},
	"hard state":               {"soft-state 1", "keeps on disk"},
	"soft state":               {"soft-state 1", "keeps only in memory"},
	"schema":                   {"create-through-failover 6", "is called its schema"},
	"alter":                    {"kudu-1353-stuck-alter 0", "is called an alter"},
	"consensus":                {"keeping-copies 8", "is called consensus"},
	"split brain":              {"raft-partition 4", "is called split brain"},
	"under-replicated":         {"kudu-server-dies 2", "is called under-replicated"},
	"idempotent":               {"create-through-failover card", "has the same result as once"},
	"Paxos":                    {"paxos-promises 0", "a set of rules called Paxos"},
	"quorum":                   {"paxos-promises 1", "which is called a quorum"},
	"replica in Cassandra":     {"paxos-promises 1", "each keep a copy"},
	"ballot in Cassandra":      {"paxos-promises 5", "Each attempt gets a number"},
	"coordinator in Cassandra": {"paxos-promises 2", "The node that a client asks"},
	"prepare in Cassandra":     {"paxos-promises 5", "a message called a prepare"},
	"promise in Cassandra":     {"paxos-promises 6", "promise to refuse any ballot"},
	"proposal in Cassandra":    {"paxos-promises 7", "asks the replicas to accept"},
	"commit in Cassandra":      {"paxos-promises 9", "put bob's name into the row"},
	"ring in Cassandra":        {"cassandra-two-rings 1", "The ring is a circle"},
	"gossip in Cassandra":      {"cassandra-two-rings 2", "pass such news on"},
	"echo in Cassandra":        {"cassandra-echo-race 3", "a short message called an echo"},
}

// usedEarly returns the terms whose first use is not in the passage that explains them.
func usedEarly(all []passage, explained map[string][2]string) (early []string) {
	known := map[string]bool{}
	for _, p := range all {
		for _, term := range p.scene.TermsIn(p.text + "\n" + p.picture) {
			name := term.Forms[0]
			if slices.Equal(term.Systems, []string{"cassandra"}) {
				name += " in Cassandra"
			}
			if at := explained[name]; !known[name] && (at[0] != p.place || !strings.Contains(p.text, at[1])) {
				early = append(early, name+": "+p.place)
			}
			known[name] = true
		}
	}
	return early
}

func TestTheCorePathUsesNoTermBeforeItExplainsIt(t *testing.T) {
	testsize.NeedsFull(t)
	all := corePassages(t)
	assert.Empty(t, strings.Join(usedEarly(all, explainedAt), "\n"))

	all[0].text += " Each follower has a socket."
	assert.Equal(t, []string{"follower: keeping-copies 0", "socket: keeping-copies 0"}, usedEarly(all, explainedAt))
}

// followTickets has the lessons that follow a ticket step by step. They have to say where their runs differ from it.
// failover is among them because it says which version of Kudu keeps what in memory.
var followTickets = []string{
	"kudu-1034", "kudu-3266", "kudu-3266-test", "failover", "kudu-1353-stuck-alter", "cassandra-echo-race",
}

func TestOtherCoreLessonsKeepTicketsTestsAndVersionsForTheirLastCard(t *testing.T) {
	for _, p := range corePassages(t) {
		if slices.Contains(followTickets, p.scene.ID) {
			continue
		}
		// The closing card lists the variants' ids, which are not prose. Remove them.
		if p.place == p.scene.ID+" card" {
			isOneWord := func(line string) bool { return !strings.Contains(line, " ") }
			p.text = strings.Join(slices.DeleteFunc(strings.Split(p.text, "\n"), isOneWord), "\n")
		}
		const jargon = `(?i)\b(tickets?|tests?|SIG[A-Z]+|(KUDU|CASSANDRA)-\d+|Kudu \d|Paxos v\d|(in|since) \d\.\d+\b[^ ])`
		assert.NotRegexp(t, jargon, p.text, p.place)
	}
}

func TestACoreLessonAsksAQuestionAndLeadsOn(t *testing.T) {
	for _, id := range chapter.CorePath() {
		l := lessonNamed(t, id)
		if sc := l.Run.Scene; sc.Challenge == nil {
			require.NotEmpty(t, sc.Question, id)
			assert.NotEmpty(t, sc.Happened, id)
			assert.NotEmpty(t, sc.Next, id)
		}
	}
}
