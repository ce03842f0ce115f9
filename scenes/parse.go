package scenes

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/tools/txtar"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/scenes/proofread"
)

// The limits of a scene file.
const (
	// MaxFileBytes is the maximum size of a scene file, and of a course file.
	MaxFileBytes = 256 << 10
	maxLines     = 2000
	patience     = 30_000_000 // how long a stop waits when it does not say
)

type parser struct {
	file    string
	scene   *Scene
	systems []engine.System
	cluster *engine.Cluster // knows verbs and nodes
	lines   map[string]int  // where the system, each kind of nodes, each variant and each setting stands
	last    *stop           // what caption and note lines belong to
	// The variants of the line being read, and of the last stop, empty for all.
	present, lasts []string
	openKnob       *Knob // what caption, with and real lines belong to, before the last stop

	section  string // that is being read
	reading  int    // the line that is being read
	lastLoop *query.Loop
	// excused are the mistakes that are known already: the parser reads past them, to find the others.
	excused map[proofread.Mistake]bool
}

// Parse reads a scene file. Errors name the file, the line and what was expected. MistakesOf lists all that is wrong with the file.
func Parse(name string, source []byte) (*Scene, error) { return ParseWith(name, source) }

// ParseWith is Parse for a file that may name one of these systems, beside those that are built in.
func ParseWith(name string, source []byte, systems ...engine.System) (*Scene, error) {
	if len(source) > MaxFileBytes {
		return nil, fmt.Errorf("%s:1: the file has %d bytes: want at most %d", name, len(source), MaxFileBytes)
	}
	return parse(name, source, systems, nil)
}

func parse(name string, source []byte, systems []engine.System, excused map[proofread.Mistake]bool) (*Scene, error) {
	p := &parser{file: name, scene: &Scene{Kind: "simulation", Seed: 1, Text: string(source)}, systems: systems, lines: map[string]int{}, excused: excused}
	sections := map[string]func(int, string) error{"scene": p.header, "cluster": p.nodes, "variants": p.variant,
		"settings": p.setting, "script": p.script, "challenge": p.challenge, "notes": p.notes}
	archive := txtar.Parse(proofread.PlainLines(source))
	at := 1 + strings.Count(string(archive.Comment), "\n")
	var seen []string
	for _, f := range archive.Files {
		p.section, p.reading = "", at
		read, ok := sections[f.Name]
		if !ok {
			return nil, p.errorf(at, "unknown section %q: want scene, cluster, variants, settings, script, challenge or notes", f.Name)
		}
		if slices.Contains(seen, f.Name) {
			return nil, p.errorf(at, "section %q stands twice", f.Name)
		}
		if p.recorded() && (f.Name == "cluster" || f.Name == "settings") {
			return nil, p.errorf(at, "a recorded scene has no section %q: its nodes are those of its logs", f.Name)
		}
		if f.Name == "script" && !p.recorded() {
			if err := p.startProbeCluster(at); err != nil {
				return nil, err
			}
		}
		seen = append(seen, f.Name)
		lines := strings.Split(strings.TrimSuffix(string(f.Data), "\n"), "\n")
		for i, text := range lines {
			trimmed := strings.TrimSpace(text)
			if f.Name != "notes" && (trimmed == "" || strings.HasPrefix(trimmed, "#")) {
				continue
			}
			p.section, p.reading = f.Name, at+1+i
			if err := p.unexcused(read(at+1+i, trimmed)); err != nil {
				return nil, err
			}
		}
		at += 1 + strings.Count(string(f.Data), "\n")
	}
	p.section, p.reading = "", at
	if len(excused) > 0 && slices.Contains(seen, "scene") { // what a line that was passed over should have given is missing too
		return nil, cmp.Or(p.captioned(), p.identified())
	}
	for _, want := range []string{"scene", "cluster", "variants", "script"} {
		if !slices.Contains(seen, want) && (want != "cluster" || !p.recorded()) {
			return nil, p.errorf(at, "there is no section %q", "-- "+want+" --")
		}
	}
	err := p.complete(at)
	p.scene.unlistEndedVariants()
	p.scene.taught = p.scene.withOpening()
	return p.scene, err
}

// outline reads the first section of a scene that comes with the program. Its Challenge says only that it has one.
func outline(name string, source []byte) *Scene {
	p := &parser{file: name, scene: &Scene{Kind: "simulation", Seed: 1}, lines: map[string]int{}}
	sections := txtar.Parse(source).Files
	if slices.ContainsFunc(sections, func(f txtar.File) bool { return f.Name == "challenge" }) {
		p.scene.Challenge = &Challenge{}
	}
	for i, text := range strings.Split(string(sections[0].Data), "\n") {
		if text = strings.TrimSpace(text); text == "" || strings.HasPrefix(text, "#") {
			continue
		}
		if err := p.header(i+1, text); err != nil {
			panic("scenes: " + err.Error()) // a test parses them all
		}
	}
	return p.scene
}

// recorded reports whether the scene is played from logs.
func (p *parser) recorded() bool { return p.scene.Kind == Recorded }

// complete reports what only the whole file shows to be missing.
func (p *parser) complete(at int) error {
	if err := p.identified(); err != nil {
		return err
	}
	switch {
	case len(p.scene.Variants) == 0:
		return p.errorf(at, "the scene has no variant")
	case len(p.scene.script) == 0 && !p.scene.Sandbox:
		return p.errorf(at, "the script is empty: want a command, a wait, a stop or an expectation")
	case p.scene.theme.Client != "" && !slices.Contains(p.scene.Clients, p.scene.theme.Client):
		return p.errorf(p.lines["follow"], "follow %s: want one of the clients in the section cluster", p.scene.theme.Client)
	}
	return cmp.Or(p.captioned(), p.completeChallenge(), p.completeKnob(), p.completeDecision(), p.completeQuantities(),
		p.completeTeaching())
}

// identified reports a scene without an id or a title.
func (p *parser) identified() error {
	lacks := func(key, value, example string) error {
		if value != "" {
			return nil
		}
		return p.unexcused(p.errorf(p.reading, "the scene has no %s: a line such as %q is expected in its section scene", key, key+" "+example))
	}
	return cmp.Or(lacks("id", p.scene.ID, "my-scene"), lacks("title", p.scene.Title, "Two leaders"))
}

// captioned reports a stop without a caption, or with half a question.
func (p *parser) captioned() error {
	if p.last == nil {
		return nil
	}
	if p.last.caption == "" {
		if err := p.unexcused(p.errorf(p.last.at, "the stop has no caption")); err != nil {
			return err
		}
	}
	if err := p.last.asked(); err != nil {
		return p.unexcused(p.errorf(p.last.questions[len(p.last.questions)-1].at, "%s", err))
	}
	return nil
}

func (p *parser) errorf(at int, format string, args ...any) error {
	return &parseError{Mistake{File: p.file, Line: at, Text: fmt.Sprintf(format, args...)}, p}
}

// at gives an error the place and the first word of its line.
func (p *parser) at(l line, key string, err error) error {
	if err == nil {
		return nil
	}
	return p.errorf(l.at, "%s: %s", key, err)
}

func (p *parser) header(at int, text string) error {
	key, value, _ := strings.Cut(text, " ")
	value = strings.TrimSpace(value)
	field := map[string]*string{"id": &p.scene.ID, "title": &p.scene.Title, "system": &p.scene.System,
		"source": &p.scene.Source, "story": &p.scene.Story, "recording": &p.scene.Recording,
		"question": &p.scene.Question, "next": &p.scene.Next, "today": &p.scene.Today,
		"opens": &p.scene.Opens, "cure": &p.scene.cure, "follow": &p.scene.theme.Client}[key]
	switch {
	case value == "":
		return p.errorf(at, "%q has no value", key)
	case strings.ContainsFunc(value, unicode.IsControl):
		return p.errorf(at, "%q has a control character", key)
	case field != nil:
		*field, p.lines[key] = value, at
		if i := slices.IndexFunc(p.systems, func(s engine.System) bool { return s.Name == p.scene.System }); i >= 0 {
			p.scene.custom = &p.systems[i]
		}
	case key == "remember":
		p.scene.Remember = append(p.scene.Remember, value)
	case key == "without":
		return p.without(at, value)
	case key == "name":
		return p.at(line{at: at}, key, p.displayName(value))
	case key == "leads-to":
		return p.at(line{at: at}, key, p.leadsTo(value))
	case key == "at-work":
		return p.at(line{at: at}, key, p.atWork(value))
	case key == "happened":
		p.scene.Happened = append(p.scene.Happened, value)
	case key == "kind" && value == Recorded:
		p.scene.Kind = value
	case key == "kind":
		return p.errorf(at, "kind %q: want %s, or no such line for a simulation", value, Recorded)
	case key == "mode":
		if p.scene.Sandbox = value == "sandbox"; !p.scene.Sandbox {
			return p.errorf(at, "mode %q: want sandbox, or no such line for a lesson", value)
		}
	case key == "seed":
		seed, err := strconv.ParseUint(value, 10, 64)
		if err != nil || seed == 0 || seed > MaxSeed {
			return p.errorf(at, "seed %q: want a positive number", value)
		}
		p.scene.Seed = seed
	default:
		return p.errorf(at, "unknown key %q: want id, title, system, source, question, story, remember, next, "+
			"leads-to, happened, today, at-work, opens, cure, follow, without, recording, seed, mode or kind", key)
	}
	return nil
}

// undecided is "linearizable" for a variant in which the checker may give no verdict, as when every request times out.
const undecided = "maybe-linearizable"

// variant reads "ID OUTCOME linearizable|not-linearizable [KEY=VALUE]… TEXT".
func (p *parser) variant(at int, text string) error {
	words := strings.Fields(text)
	declares := len(words) >= 3 && slices.Contains([]string{"linearizable", "not-linearizable", undecided}, words[2]) // whatever its name
	if words[0] == "assumes" && !declares {
		return p.variantAssumes(at, words[1:])
	}
	if words[0] == "title" && !declares {
		return p.variantTitle(at, words[1:])
	}
	if (words[0] == "measure" || words[0] == "price") && !declares {
		return p.variantQuantity(at, words[0], strings.Join(words[1:], " "))
	}
	if words[0] == "aside" && len(words) > 1 && !declares {
		return p.variantsAside(at, words[1:])
	}
	if words[0] == "luck" && (len(words) == 2 || len(words) > 3 && words[2] == ":") {
		return p.variantLuck(at, words[1], strings.Join(words[min(3, len(words)):], " "))
	}
	if len(words) < 4 {
		return p.errorf(at, "want ID OUTCOME linearizable|not-linearizable [KEY=VALUE]… TEXT")
	}
	if slices.ContainsFunc(p.scene.Variants, func(v Variant) bool { return v.ID == words[0] }) {
		return p.errorf(at, "variant %q stands twice", words[0])
	}
	v := Variant{ID: words[0], Outcome: check.Outcome(words[1]), Linearizable: words[2] != "not-linearizable", at: at}
	v.mayBeUndecided = words[2] == undecided
	if !slices.Contains([]check.Outcome{check.Anomaly, check.Clean, check.Timeout}, v.Outcome) {
		return p.errorf(at, "unknown outcome %q: want anomaly, clean or timeout", words[1])
	}
	if !declares {
		return p.errorf(at, "%q: want linearizable or not-linearizable", words[2])
	}
	words = words[3:]
	if number, ok := strings.CutPrefix(words[0], "cluster="); ok && p.recorded() {
		n, err := strconv.Atoi(number)
		if err != nil || n < 0 {
			return p.errorf(at, "cluster %q: want a number from 0", number)
		}
		v.cluster, words = n, words[1:]
	}
	for ; len(words) > 0 && strings.Contains(words[0], "="); words = words[1:] {
		key, value, _ := strings.Cut(words[0], "=")
		knob, err := p.findSetting(key)
		if p.recorded() {
			err = fmt.Errorf("a recorded scene has no settings: want cluster=N or none")
		}
		if err == nil {
			err = knob.Check(value)
		}
		if err != nil {
			return p.errorf(at, "%s", err)
		}
		v.set = append(v.set, trace.Setting{Key: key, Value: value})
	}
	v.Text = strings.Join(words, " ")
	if len(p.scene.Variants) == 0 {
		p.scene.DefaultVariant = v.ID
	}
	p.scene.Variants, p.lines["variant "+v.ID] = append(p.scene.Variants, v), at
	return nil
}

// variantLuck reads the id behind the word luck, and the verdict if there is one.
func (p *parser) variantLuck(at int, id, verdict string) error {
	i := slices.IndexFunc(p.scene.Variants, func(v Variant) bool { return v.ID == id })
	if i < 0 {
		return p.errorf(at, "luck: there is no variant %q above", id)
	}
	p.scene.Variants[i].Luck, p.scene.Variants[i].LuckVerdict = true, verdict
	return nil
}

// variantsAside reads the ids behind the word aside.
func (p *parser) variantsAside(at int, ids []string) error {
	for _, id := range ids {
		i := slices.IndexFunc(p.scene.Variants, func(v Variant) bool { return v.ID == id })
		if i < 1 {
			return p.errorf(at, "aside %q: want variants above, other than the first", id)
		}
		p.scene.Variants[i].Aside = true
	}
	return nil
}

// variantAssumes reads "ID TEXT" behind the word assumes.
func (p *parser) variantAssumes(at int, words []string) error {
	i := slices.IndexFunc(p.scene.Variants, func(v Variant) bool { return len(words) > 1 && v.ID == words[0] })
	if i < 0 {
		return p.errorf(at, "assumes: want the id of a variant above, and a sentence")
	}
	p.scene.Variants[i].Assumes = strings.Join(words[1:], " ")
	return nil
}

// variantTitle reads "ID TEXT" behind the word title.
func (p *parser) variantTitle(at int, words []string) error {
	if len(words) < 2 {
		return p.errorf(at, "title: want the id of a variant above, and its title")
	}
	i := slices.IndexFunc(p.scene.Variants, func(v Variant) bool { return v.ID == words[0] })
	title := strings.Join(words[1:], " ")
	switch {
	case i < 0:
		return p.errorf(at, "title: there is no variant %q above", words[0])
	case p.scene.Variants[i].Title != "":
		return p.errorf(at, "title: variant %q has one", words[0])
	case strings.ContainsFunc(title, unicode.IsControl):
		return p.errorf(at, "title: it has a control character")
	}
	p.scene.Variants[i].Title = title
	return nil
}

// setting reads "KEY DEFAULT" for one of the engine's, or "KEY = DURATION HELP" for one of the script's own.
func (p *parser) setting(at int, text string) error {
	words := strings.Fields(text)
	var s engine.Setting
	if len(words) > 2 && words[1] == "=" {
		s = engine.Setting{Key: words[0], Type: "duration", Default: words[2], Help: strings.Join(words[3:], " ")}
		if _, err := p.findSetting(s.Key); err == nil && !p.scene.sandboxOnly(s.Key) { // scene files older than the sandbox may use its keys
			return p.errorf(at, "setting %s is the engine's: want %s DEFAULT", s.Key, s.Key)
		}
	} else {
		k, err := p.findSetting(words[0])
		if err != nil {
			return p.errorf(at, "%s", err)
		}
		s = k
		if len(words) > 1 {
			s.Default = words[1]
		}
	}
	if err := s.Check(s.Default); err != nil {
		return p.errorf(at, "%s", err)
	}
	if slices.ContainsFunc(p.scene.Settings, func(o engine.Setting) bool { return o.Key == s.Key }) {
		return p.errorf(at, "setting %s stands twice", s.Key)
	}
	p.scene.Settings, p.lines["setting "+s.Key] = append(p.scene.Settings, s), at
	return nil
}

func (p *parser) notes(_ int, text string) error {
	p.scene.Notes += text + "\n"
	return nil
}
