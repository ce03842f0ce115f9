package client

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Pool holds a cluster's clients, and the default server and timeout for their operations.
type Pool struct {
	Clients []*Client
	Record  *trace.Builder
	Within  trace.Time
	// Server chooses the server for a command that has no at= option.
	Server func() trace.NodeID
	// MayTimeOut is copied to each operation that a command starts. If it is true, a timeout of that operation is
	// expected, and does not count towards the outcome of the run.
	MayTimeOut bool
	// WaitsForConnection makes a single operation try again after a refused connection, until its deadline.
	WaitsForConnection bool
}

// Action carries out a command, such as "put x 1", at a client. It receives an Order that holds only the command's
// options, and must fill in Text and Body itself. The Order's Server is 0 unless the command had an at= option.
type Action func(c *Client, o Order, cause trace.EventID)

// Once returns the action that begins one operation.
func (p *Pool) Once(text string, body any) Action {
	return func(c *Client, o Order, cause trace.EventID) {
		named := o.Server
		choose := func() trace.NodeID { return cmp.Or(named, p.Server()) }
		o.Text, o.Body, o.Server = text, body, choose()
		if p.WaitsForConnection {
			o.Reconnect = choose
		}
		c.Begin(o, cause)
	}
}

// Verb returns v with the options at=, by= and within= added, which all client commands share. The function read turns
// a command's remaining words into the action to run. The caller sets v.Args to the minimum and maximum number of those
// remaining words.
func (p *Pool) Verb(v sim.Verb, resolve sim.Resolver, read func(words []string) (Action, error)) sim.Verb {
	least, most := v.Args[0], v.Args[1]
	v.Args = [2]int{0, -1}
	v.Usage = strings.TrimSpace(v.Usage + " [at=MEMBER] [by=CLIENT] [within=DURATION]")
	parse := func(args []string) (a arguments, do Action, err error) {
		a, err = p.parse(args)
		if err != nil {
			return a, nil, err
		}
		if n := len(a.words); n < least || n > most {
			return a, nil, fmt.Errorf("want %s %s", v.Name, v.Usage)
		}
		do, err = read(a.words)
		return a, do, err
	}
	v.Check = func(args []string) error {
		_, _, err := parse(args)
		return err
	}
	v.Do = func(args []string, cause trace.EventID) error {
		a, do, err := parse(args)
		o := Order{Within: a.within, MayTimeOut: p.MayTimeOut}
		if err == nil && a.at != "" {
			o.Server, err = resolve(a.at)
		}
		if err != nil {
			return err
		}
		if a.client.Process.State() != trace.Running {
			return fmt.Errorf("%s is not running", p.Record.Info(a.client.Process.ID).Name)
		}
		do(a.client, o, cause)
		return nil
	}
	return v
}

type arguments struct {
	words  []string
	at     string // at names the server to ask, from the option at=. The engine has already checked that name.
	client *Client
	within trace.Time
}

func (p *Pool) parse(args []string) (a arguments, err error) {
	if len(p.Clients) == 0 {
		return a, fmt.Errorf("the cluster has no client")
	}
	a.client, a.within = p.Clients[0], p.Within
	for _, word := range args {
		switch key, value, _ := strings.Cut(word, "="); {
		case key == word:
			a.words = append(a.words, word)
		case key == "at":
			a.at = value
		case key == "by":
			a.client, err = p.Named(value)
			if err != nil {
				return a, err
			}
		case key == "within":
			a.within, err = trace.ParseDuration(value)
			if err != nil {
				return a, fmt.Errorf("within: %w", err)
			}
			if a.within == 0 {
				return a, fmt.Errorf("within: %q leaves no time for an answer", value)
			}
		default:
			a.words = append(a.words, word)
		}
	}
	return a, nil
}

// Named returns the client with an id.
func (p *Pool) Named(id string) (*Client, error) {
	var ids []string
	for _, c := range p.Clients {
		ids = append(ids, p.Record.Info(c.Process.ID).ID)
		if ids[len(ids)-1] == id {
			return c, nil
		}
	}
	return nil, fmt.Errorf("there is no client %q: want one of %s", id, strings.Join(ids, ", "))
}

const longestWord = 40

// CheckWord returns an error for a key or a value that would be ambiguous in a trace: one that is too long, has special
// characters, or looks like a result.
func CheckWord(what, word string) error {
	plain := func(r rune) bool {
		return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("-_./:", r)
	}
	if len([]rune(word)) > longestWord || strings.ContainsFunc(word, func(r rune) bool { return !plain(r) }) {
		return fmt.Errorf("%q is not a %s: want at most %d letters, digits or characters of \"-_./:\"", word, what, longestWord)
	}
	if slices.Contains([]string{vocab.ResultNotFound, vocab.ResultTimedOut, vocab.ResultUnavailable}, word) {
		return fmt.Errorf("%q is not a %s: it is a result, want another word", word, what)
	}
	return nil
}
