package condition

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Scope is what a condition may name at its place in a script.
type Scope struct {
	Recorded   bool
	Operations []Operation
	HasMark    func(name string) bool
	CheckNode  func(name string) error
	// CheckMember returns an error if a node cannot have a role in the main raft group. For the empty name, it returns
	// an error only if the system has no such group.
	CheckMember func(name string) error
}

// Operation describes the syntax of one of a system's operations.
type Operation struct {
	Verb    string
	Targets int  // how many words follow the verb
	Phrase  bool // the operation's result may have several words
}

// ParseAll reads conditions that are joined by "and".
func ParseAll(text string, scope Scope) (all []Condition, err error) {
	for part := range strings.SplitSeq(text, " and ") {
		c, err := Parse(part, scope)
		if err != nil {
			return nil, err
		}
		all = append(all, c)
	}
	return all, nil
}

// Parse reads one condition.
func Parse(text string, scope Scope) (Condition, error) {
	r := reader{Scope: scope}
	words := vocab.Arguments(text)
	if len(words) > 1 && words[0] == "not" {
		r.Not, words = true, words[1:]
	}
	i := slices.IndexFunc(kinds, func(k *Kind) bool { return len(words) > 0 && k.Name == words[0] })
	if i < 0 {
		return Condition{}, fmt.Errorf("condition %q: %s", strings.TrimSpace(text), adviceFor(words, scope))
	}
	r.Kind = kinds[i]
	if scope.Recorded && r.onlySimulated {
		return Condition{}, fmt.Errorf("%s: a recorded scene cannot ask for it: want elections, ready or role", r.Name)
	}
	if err := r.read(&r, words[1:]); err != nil {
		return Condition{}, err
	}
	return r.Condition, scope.CheckNode(r.Node)
}

func (k *Kind) usage() string { return strings.TrimSpace(k.Name + " " + k.arguments) }

// reader parses the words after a condition's keyword into a Condition.
type reader struct {
	Condition
	Scope
}

func (r *reader) malformed() error { return fmt.Errorf("%s: want %s", r.Name, r.usage()) }

func (r *reader) checkMember() error {
	if err := r.CheckMember(r.Node); err != nil {
		return fmt.Errorf("%s: %w", r.Name, err)
	}
	return nil
}

// since removes a trailing "since MARK" from the words, and stores the mark in the condition.
func (r *reader) since(words []string) ([]string, error) {
	n := len(words)
	if n < 2 || words[n-2] != "since" {
		return words, nil
	}
	r.Mark = words[n-1]
	if !r.HasMark(r.Mark) {
		return nil, fmt.Errorf("%s: there is no mark %q above", r.Name, r.Mark)
	}
	return words[:n-2], nil
}

func (r *reader) nothing(words []string) error {
	if len(words) > 0 {
		return r.malformed()
	}
	return nil
}

// member reads NODE [since MARK].
func (r *reader) member(words []string) error {
	words, err := r.since(words)
	if err != nil {
		return err
	}
	if len(words) != 1 {
		return r.malformed()
	}
	r.Node = words[0]
	return r.checkMember()
}

func (r *reader) ready(words []string) error {
	if err := r.member(words); err != nil {
		return err
	}
	if _, isReplica := vocab.ParseReplicaName(r.Node); isReplica {
		return fmt.Errorf("ready: only a master loads the catalog: want role %s leader", r.Node)
	}
	return nil
}

// memberSince reads NODE since MARK.
func (r *reader) memberSince(words []string) error {
	if err := r.member(words); err != nil {
		return err
	}
	if r.Mark == "" {
		return r.malformed()
	}
	return nil
}

func (r *reader) role(words []string) error {
	if len(words) != 2 {
		return r.malformed()
	}
	r.Node, r.Want = words[0], words[1]
	// In "role ts-1 leader of orders #1" the tablet is written after the role. Move it to the node, because it says
	// which of ts-1's replicas is meant.
	if role, hasTablet := vocab.ParseReplicaName(r.Want); hasTablet {
		r.Node, r.Want = vocab.ReplicaName{Node: r.Node, Tablet: role.Tablet}.String(), role.Node
	}
	if !slices.Contains([]string{"leader", "candidate", "pre-candidate", "follower", "learner"}, r.Want) {
		return fmt.Errorf("unknown role %q: want leader, candidate, pre-candidate, follower or learner", r.Want)
	}
	return r.checkMember()
}

func (r *reader) process(words []string) error {
	if len(words) != 2 {
		return r.malformed()
	}
	r.Node, r.Want = words[0], words[1]
	if !slices.Contains([]string{"running", "paused", "crashed"}, r.Want) {
		return fmt.Errorf("unknown process state %q: want running, paused or crashed", r.Want)
	}
	return nil
}

func (r *reader) cell(words []string) error {
	if len(words) > 1 && (words[1] == "disk" || words[1] == "memory") {
		r.Shelf = words[1]
		words = slices.Delete(words, 1, 2)
	}
	if len(words) < 3 {
		return r.malformed()
	}
	r.Node, r.Key, r.Want = words[0], words[1], strings.Join(words[2:], " ")
	return nil
}

// operation returns the system's operation with the given verb. The verb "key" is always known, because imported client
// histories use it for their counters.
func (r *reader) operation(verb string) (Operation, error) {
	counter := Operation{Verb: "key", Targets: 1, Phrase: true}
	var verbs []string
	for _, o := range r.Operations {
		if o.Verb == verb {
			return o, nil
		}
		verbs = append(verbs, o.Verb)
	}
	if verb == counter.Verb {
		return counter, nil
	}
	want := strings.TrimPrefix(strings.Join(verbs, ", ")+" or "+counter.Verb, " or ")
	return Operation{}, fmt.Errorf("answered: unknown operation %q: want %s", verb, want)
}

func (r *reader) answered(words []string) error {
	if len(words) == 0 {
		return r.malformed()
	}
	operation, err := r.operation(words[0])
	if err != nil {
		return err
	}
	n := operation.Targets
	if len(words) <= n {
		return fmt.Errorf("answered: %s: want its %s", operation.Verb, []string{"", "target", "name and its new name"}[n])
	}
	r.Text, words = strings.Join(words[:n+1], " "), words[n+1:]
	words, err = r.since(words)
	if err != nil {
		return err
	}
	if i := slices.Index(words, "to"); i >= 0 {
		if i != len(words)-2 {
			return r.malformed()
		}
		r.Peer, words = words[i+1], words[:i]
		if err := r.CheckNode(r.Peer); err != nil {
			return err
		}
	}
	if i := slices.Index(words, "by"); i >= 0 {
		if i == 0 || len(words) != i+2 {
			return r.malformed()
		}
		r.Node, words = words[i+1], words[:i]
	}
	if len(words) > 1 && !operation.Phrase {
		return r.malformed()
	}
	r.Want = strings.Join(words, " ")
	return nil
}

// message reads NODE TEXT [PREPOSITION NODE] since MARK. The text may have several words.
func message(preposition string) func(*reader, []string) error {
	return func(r *reader, words []string) error {
		words, err := r.since(words)
		if err != nil {
			return err
		}
		if n := len(words); n > 3 && words[n-2] == preposition {
			if err := r.CheckNode(words[n-1]); err != nil {
				return err
			}
			r.Peer, words = words[n-1], words[:n-2]
		}
		if len(words) < 2 || r.Mark == "" {
			return r.malformed()
		}
		r.Node, r.Text = words[0], strings.Join(words[1:], " ")
		return nil
	}
}

// ofGroup parses the arguments of a condition about the main raft group: count words, followed by "since MARK". It
// returns those words.
func (r *reader) ofGroup(words []string, count int) ([]string, error) {
	words, err := r.since(words)
	if err != nil {
		return nil, err
	}
	if r.Mark == "" || len(words) != count {
		return nil, r.malformed()
	}
	return words, r.checkMember()
}

func (r *reader) twoLeaders(words []string) error {
	_, err := r.ofGroup(words, 0)
	return err
}

func (r *reader) elections(words []string) error {
	words, err := r.ofGroup(words, 1)
	if err != nil {
		return err
	}
	r.least, err = strconv.ParseInt(words[0], 10, 32)
	if err != nil || r.least < 1 {
		return fmt.Errorf("%s: %q: want a number from 1", r.Name, words[0])
	}
	return nil
}

func (r *reader) leaderless(words []string) error {
	words, err := r.ofGroup(words, 1)
	if err != nil {
		return err
	}
	d, err := trace.ParseDuration(words[0])
	r.least = int64(d)
	return err
}

func (r *reader) tablets(words []string) error {
	words, err := r.since(words)
	if err != nil {
		return err
	}
	r.AcrossCuts = r.Mark != "" && len(words) == 2 && words[1] == "across-cuts"
	if r.AcrossCuts {
		words = words[:1]
	}
	known := []string{query.Healthy.String(), query.UnderReplicated.String(), query.Unavailable.String(), copying}
	if len(words) != 1 || !slices.Contains(known, words[0]) {
		return r.malformed()
	}
	r.Want = words[0]
	return nil
}
