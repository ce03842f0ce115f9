package explore

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/scenes"
	"tabletop/scenes/internal/search"
)

// The named targets of a search. Any other target is read as a condition, in the syntax of a scene's stop.
const (
	WrongAnswer = "wrong-answer"
	NoLeader    = "no-leader" // no leader works for 40 timeouts, although a majority runs and is connected
)

// Options say what to look for, and how.
type Options struct {
	Variant  string
	Settings []trace.Setting
	Find     string   // the target; empty means WrongAnswer
	Faults   []string // the verbs of the faults to draw; if empty, all of the system's faults except the optional ones
	Cores    Cores
}

// Fault is a kind of fault, such as "pause", that a search can put into its random scripts.
type Fault struct {
	Verb   string
	Family string // the name of the verb's group, such as "Network faults"
}

// Search is a search of one scene. Its methods may be called from several goroutines.
type Search struct {
	scene  *scenes.Scene
	o      Options
	target search.Target
	table  search.Table
	hints  sim.Hints
	own    ownScript
	start  func(seed uint64) (*scenes.Sequel, error)
	raft   bool
	config engine.Config // the configuration of the scene's own run
	system engine.System
	// scriptIsHarmless is true if the scene's script, which runs before the random commands, only chose a leader or
	// wrote data. It then cannot be to blame for a failure.
	scriptIsHarmless bool
}

// New prepares a search that begins at the end of a scene's script. An error means that the options are invalid, or
// that the scene cannot run.
func New(scene *scenes.Scene, o Options) (*Search, error) {
	s := &Search{scene: scene, o: o}
	s.o.Find = strings.Join(strings.Fields(o.Find), " ")
	if o.Find == "" {
		s.o.Find = WrongAnswer
	}
	variant, err := scene.Variant(o.Variant)
	if err != nil {
		return nil, err
	}
	s.own = readScript(scene, variant.ID)
	switch s.o.Find {
	case WrongAnswer:
		s.target = search.WrongAnswer
	case NoLeader:
		s.target = search.NoLeader
	case "":
		return nil, fmt.Errorf("nothing to find: want %s, %s or a condition", WrongAnswer, NoLeader)
	}
	chosen := scenes.Options{Variant: o.Variant, Settings: o.Settings}
	run, err := scene.Run(chosen)
	if err != nil {
		return nil, err
	}
	if s.start, err = scene.Sequels(chosen, s.goal()); err != nil {
		return nil, fmt.Errorf("want %s, %s or a condition: %w", WrongAnswer, NoLeader, err)
	}
	s.config = run.Config
	if s.system, err = s.config.FindSystem(); err != nil {
		return nil, err
	}
	first, err := s.start(scene.Seed)
	if err != nil {
		return nil, err
	}
	cluster := first.Cluster()
	s.scriptIsHarmless = isHarmless(run, cluster)
	s.hints, s.raft = cluster.Hints(), cluster.Group() != 0
	if !s.raft && s.target == search.NoLeader {
		return nil, fmt.Errorf("%s: %s has no leader: want %s or a condition", NoLeader, scene.System, WrongAnswer)
	}
	if s.table, err = search.NewTable(cluster, o.Faults); err != nil {
		return nil, err
	}
	// A scene's script is written for one seed, and may end in a different state with another. So the seed may vary
	// only if there is no script.
	s.table.AnySeed = len(s.own.lines) == 0
	if s.target != search.WrongAnswer {
		return s, nil
	}
	if len(s.table.Writes) == 0 {
		return nil, fmt.Errorf("%s: %s declares no write that a search could draw: want a condition", WrongAnswer, scene.System)
	}
	if !slices.ContainsFunc(cluster.Record().Nodes(), func(n trace.Node) bool { return n.Kind == trace.Client }) {
		return nil, fmt.Errorf("%s: the scene has no client to get one: want a scene with clients, or another target",
			WrongAnswer)
	}
	return s, nil
}

// Undrawn describes wrong answers that are known to be possible in this system, but that random scripts never provoke.
// It returns "" if there are none, or if the search is not for wrong answers.
func (s *Search) Undrawn() string {
	if s.target != search.WrongAnswer {
		return ""
	}
	return s.hints.Undrawn
}

func (s *Search) goal() string {
	if s.target == search.NoLeader {
		return ""
	}
	return s.o.Find
}

// Faults returns the faults that the search draws. The search also draws the recovery from each.
func (s *Search) Faults() (all []Fault) {
	for _, v := range s.table.Faults {
		all = append(all, Fault{v.Name, v.Family})
		if v.Name == fault.Pause && s.table.ChoosesFirst {
			all = append(all, Fault{search.ResumeFirst, v.Family})
		}
	}
	return all
}

// Targets returns the named targets that the system has.
func (s *Search) Targets() []string {
	if s.raft {
		return []string{WrongAnswer, NoLeader}
	}
	return []string{WrongAnswer}
}

// Result is how a run ended.
type Result uint8

// The results. A run is Aborted when one of raft's own assertions panics, as it may after a node has lost data that it
// acknowledged.
const (
	Passed Result = iota
	Failed
	Aborted
)

// errAborted wraps the panic of a run.
var errAborted = errors.New("the run was aborted")

// Try generates the random script of a seed, runs it, and returns how the run ended.
func (s *Search) Try(seed uint64) (Result, error) {
	_, failure, err := s.draw(seed)
	switch {
	case errors.Is(err, errAborted):
		return Aborted, nil
	case failure.Kind != "":
		return Failed, err
	}
	return Passed, err
}

func (s *Search) draw(seed uint64) (script search.Script, failure search.Failure, err error) {
	engineSeed := s.scene.Seed
	if s.table.AnySeed {
		engineSeed = seed
	}
	err = s.withPlayer(s.start, engineSeed, func(p *search.Player) {
		script = search.Draw(p, s.table, seed, search.Options{})
		script.Seed, failure = engineSeed, p.Failure
	})
	return script, failure, err
}

// withPlayer starts a run, and calls use with its player. It turns a panic into errAborted, unless the panic is a
// runtime error.
func (s *Search) withPlayer(start func(uint64) (*scenes.Sequel, error), seed uint64, use func(*search.Player)) (err error) {
	defer func() {
		if r := recover(); r != nil {
			if _, bug := r.(interface{ RuntimeError() }); bug {
				panic(r)
			}
			err = fmt.Errorf("%w: %v", errAborted, r)
		}
	}()
	run, err := start(seed)
	if err != nil {
		return err
	}
	p := search.NewPlayer(run, s.target, s.table.Timeout)
	use(p)
	return p.Err()
}

// Story is a failure that a search found, written as a lesson. Its script is shrunk until no command can be removed.
type Story struct {
	Commands []string // the script's commands, without the waits between them
	// The script was also run with Seeds other seeds, and failed with Failing of them.
	Seeds, Failing int
	// Scene is the text of a scene file. Its first variant fails. Each other variant applies one of the Cures, or omits
	// one command.
	Scene string
	Cures []Cure
	// Trials has the result for each setting that was tried as a cure.
	Trials []Trial
	// Why is the note of the stop at which the run fails. For a wrong answer it includes the engine's explanation. It
	// is empty if there is nothing to add to the caption.
	Why string
	// Cause names the kind of failure, such as "a stale leader". It is empty if the failure is of no known kind.
	Cause string
	// Resembles is the lesson that has the same cause, nil for none.
	Resembles *scenes.Scene
}

// Cure is a variant of a Story that changes one setting in the hope of preventing the failure. A setting that does not
// help is included only if the variant's run fails too, so that it cannot be mistaken for a cure.
type Cure struct {
	Variant string
	Setting trace.Setting
}

// Tell shrinks the script of a seed that has Failed, and writes it as a story. If hardly any other seed repeats that
// failure, Tell may use a failure from the next thousand seeds instead. Unless progress is nil, it is called before
// each run, or each batch of runs on several cores, and can cancel the work by returning an error.
func (s *Search) Tell(seed uint64, progress func() error) (*Story, error) {
	script, failure, err := s.draw(seed)
	if err != nil {
		return nil, err
	}
	if failure.Kind == "" {
		return nil, fmt.Errorf("the run of seed %d does not fail", seed)
	}
	r := &reducer{Search: s, progress: progress}
	r.runs = r.newTrier(s.start)
	script, seed = r.best(script, seed)
	if r.err != nil {
		return nil, r.err
	}
	story := &Story{Commands: script.Commands()}
	if err := r.tell(story, script, seed); err != nil {
		return nil, err
	}
	return story, nil
}
