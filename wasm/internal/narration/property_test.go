package narration

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// playground is a sandbox with the moves that can be made in it. NODE stands for a random server, and ANY for any node.
type playground struct {
	scene    string
	settings []string
	opening  []string
	moves    []string
	length   int // how many moves are made; 0 stands for ten
}

// Recoveries are listed several times, because most attempts at them are refused.
var commonMoves = slices.Concat(
	[]string{
		"crash NODE", "pause NODE", "split NODE", "isolate NODE", "partition NODE ANY", "cut ANY NODE", "heal",
		"heal", "heal",
	},
	[]string{"transfer-leadership NODE"},
	slices.Repeat([]string{"restart NODE", "resume NODE"}, 6),
)

var playgrounds = []playground{
	{
		scene:    "kudu-live",
		settings: []string{"spare-servers=1", "considered-failed=25s", "presumed-dead=12s"},
		moves: []string{
			"crash NODE", "wipe-server NODE", "add-server ts-5", "enter-maintenance NODE", "exit-maintenance NODE",
			"step-down NODE of orders #1", "write orders 2", "open-table orders",
		},
	},
	{
		scene:   "sandbox-etcd",
		opening: []string{"3s", "workload x"},
		moves:   []string{"put y 1", "get y at=NODE", "stall-disk NODE 3s"},
	},
	{
		scene:   "quiet-ring.scene",
		opening: []string{"3s"},
		moves:   []string{"insert 0 red", "insert 0 blue at=NODE", "read 0", "read 0 at=NODE", "crash NODE", "join node5"},
	},
	{ // In this playground faults are more likely than recoveries, so they accumulate.
		scene:    "kudu-live",
		settings: []string{"considered-failed=40s"},
		moves:    slices.Repeat([]string{"crash NODE", "split NODE", "pause NODE", "wipe-server NODE", "partition NODE ANY"}, 4),
	},
	{scene: "cassandra-live", moves: []string{"insert 0 red", "read 1", "get 0 at=NODE", "crash NODE"}},
	{
		scene:   "sandbox-etcd",
		opening: []string{"3s", "workload x steady within=5s"},
		moves:   []string{"put y 1", "get y at=NODE", "stall-disk NODE 3s"},
	},
}

// improvise makes random moves, and returns them with the run.
func (p playground) improvise(t *testing.T, seed uint64) (sandbox, []string) {
	moves := cmp.Or(p.length, 10)
	random := rand.New(rand.NewPCG(seed, 0))
	pick := func(from []string) string { return from[random.IntN(len(from))] }
	s := openSandbox(t, p.scene, p.settings...)
	s.play(p.opening...)
	var servers, script []string
	for _, n := range s.trace.Nodes() {
		if n.Kind != trace.Client {
			servers = append(servers, n.ID)
		}
	}
	for len(script) < 2*moves {
		nodes := strings.NewReplacer("NODE", pick(servers), "ANY", pick(append(servers, "client")))
		move := nodes.Replace(pick(slices.Concat(commonMoves, p.moves)))
		if s.try(move) == nil {
			wait := pick([]string{"0s", "300ms", "2s", "4s", "7s", "12s", "35s"})
			s.play(wait)
			script = append(script, move, wait)
		}
	}
	return s, script
}

// faultsOf returns the errors in a run's narration. It checks twice a second, whenever the news changes, and whenever
// an outage begins or ends.
func faultsOf(s sandbox, tell func(at trace.Time) told) (all []string) {
	j := newJudge(s)
	var times []trace.Time
	for at := s.trace.TimeOf(s.options.First); at < s.trace.End(); at += second / 2 {
		times = append(times, at)
	}
	for _, b := range s.bulletins {
		times = append(times, s.trace.TimeOf(b.since))
	}
	for _, series := range j.log.Series {
		for _, o := range series.OutagesAt(j.now()) {
			times = append(times, o.From+service.SlowFrom, o.To-1)
		}
	}
	slices.Sort(times)
	claims := j.claims()
	const longestNeglect = 4 * second
	neglectedSince := map[string]trace.Time{}
	var wellSince, wellBefore trace.Time // when the last two sentences began that say that all is well
	wasWell, checked := false, ""
	for _, at := range slices.Compact(times) {
		j.moveTo(at)
		text := tell(at).text()
		problems := slices.Concat(j.contradictions(text, claims), j.misreportedOutages(text), j.misplacedHeadline(tell(at)))
		isWell := strings.HasPrefix(text, "All is well again")
		if isWell && !wasWell && s.hasMoveBetween(wellSince, at) {
			wellBefore, wellSince = wellSince, at
		}
		if wasWell = isWell; text != checked {
			problems, checked = append(problems, j.wrongFigures(text, wellBefore)...), text
		}
		neglected := j.neglectedOutages(tell(at))
		maps.DeleteFunc(neglectedSince, func(problem string, _ trace.Time) bool {
			return !slices.Contains(neglected, problem) || s.hasMoveAt(at)
		})
		for _, problem := range neglected {
			neglectedSince[problem] = cmp.Or(neglectedSince[problem], at)
			if at-neglectedSince[problem] > longestNeglect {
				problems = append(problems, problem)
			}
		}
		for _, problem := range problems {
			all = append(all, fmt.Sprintf("at %s, %s, in %q", trace.Duration(at), problem, text))
		}
	}
	return all
}

func (s sandbox) hasMoveAt(at trace.Time) bool {
	return slices.ContainsFunc(s.run.Journal, func(a scenes.Action) bool { return a.At == at })
}

func (s sandbox) hasMoveBetween(from, to trace.Time) bool {
	return slices.ContainsFunc(s.run.Journal, func(a scenes.Action) bool { return from <= a.At && a.At <= to })
}

func (s sandbox) newsAtTime(at trace.Time) told {
	return told{news: s.NewsAt(s.trace.At(at), nil), troubles: s.TroublesAt(s.trace.At(at))}
}

// Run this test with -v to read the transcripts.
func TestRandomMovesAreToldTruly(t *testing.T) {
	testsize.NeedsFull(t)
	for _, p := range playgrounds {
		for seed := range testsize.Seeds[uint64](4) {
			t.Run(fmt.Sprint(p.scene, "/", seed), func(t *testing.T) {
				s, script := p.improvise(t, seed)
				t.Log(strings.Join(script, ", "))
				if testing.Verbose() {
					t.Log("\n" + s.transcript())
				}
				problems := faultsOf(s, s.newsAtTime)
				assert.Empty(t, problems[:min(1, len(problems))])

				assert.Empty(t, wrongLabels(s))
				assert.Empty(t, misplacedMoments(s))

				atOnce := sandbox{Narrator: New(s.run, s.options), t: t}
				assert.Equal(t, s.transcript(), atOnce.transcript(), "a link tells the same as the run that it was copied from")
				assert.Empty(t, p.brokenPromises(s))
			})
		}
	}
}

func TestAnOutageIsAGraveTroubleWithItsCause(t *testing.T) {
	testsize.NeedsFull(t)
	for name, c := range map[string]struct {
		playground playground
		seed       uint64
	}{
		"the only follower waits for its disk": {playgrounds[1], 46},
		"no event follows the last crash":      {playgrounds[1], 65},
		"a deposed leader holds the write":     {playgrounds[3], 104},
	} {
		s, _ := c.playground.improvise(t, c.seed)
		assert.Empty(t, faultsOf(s, s.newsAtTime), name)
	}
}

func TestAJoiningNodeExitsWhileItsOtherRequestsTimeOut(t *testing.T) {
	ring := slices.IndexFunc(playgrounds, func(p playground) bool { return p.scene == "quiet-ring.scene" })
	s, _ := playgrounds[ring].improvise(t, 125)
	assert.Contains(t, s.transcript(), "exit")
}

func TestNothingIsPredictedOfAJoiningNodeThatExitsFirst(t *testing.T) {
	s := openSandbox(t, "quiet-ring.scene")
	s.play("3s", "join node5", "300ms", "crash node1", "30s", "split node5", "4s")
	for range 20 {
		if timer := s.presentTimer(); timer != nil {
			assert.NotContains(t, timer.Text, "node5 counts")
		}
		s.play("1s")
	}
	assert.Contains(t, s.transcript(), "node5 exits")
}

func TestTheJudgeCatchesANarratorThatLagsOrLeavesThingsOut(t *testing.T) {
	testsize.NeedsFull(t)
	for _, p := range playgrounds[:2] {
		s, _ := p.improvise(t, 1)
		lagging := faultsOf(s, func(at trace.Time) told { return s.newsAtTime(at - 2*second) })
		assert.Contains(t, strings.Join(lagging, "\n"), "false: ", p.scene)

		terse := faultsOf(s, func(at trace.Time) told {
			return told{troubles: slices.DeleteFunc(s.newsAtTime(at).troubles, func(t protocol.Trouble) bool { return t.Grave })}
		})
		assert.Contains(t, strings.Join(terse, "\n"), "lasts: true", p.scene)
	}
}

func TestTheJudgeCatchesAnOutageInSmallTypeOrWithoutItsCause(t *testing.T) {
	s := openSandbox(t, "kudu-live")
	s.play("crash ts-1", "crash ts-2", "25s")
	assert.Empty(t, faultsOf(s, s.newsAtTime))
	problems := strings.Join(faultsOf(s, func(trace.Time) told {
		return told{news: &protocol.News{
			Main:  protocol.Sentence{Event: int(s.options.First), Text: "ts-4 now leads tablet 2."},
			Aside: &protocol.Sentence{Text: "Writes to tablet 1 are failing."},
		}}
	}), "\n")
	assert.Contains(t, problems, "outage of 1 is not a grave trouble")
	assert.Contains(t, problems, "outage of 1 has no cause")
	assert.Contains(t, problems, "the first line is not about the outage of 1")
	assert.Contains(t, problems, "the first line tells of an old event")
}
