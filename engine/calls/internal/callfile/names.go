package callfile

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"
)

// Field is a field of the paper's RPCs.
type Field string

// The fields. IsPreVote is not in the paper: it tells a pre-vote from a vote where one RPC does both. Nor is MatchIndex, by which
// a follower may accept less than it was sent.
const (
	Term              Field = "Term"
	LastLogIndex      Field = "LastLogIndex"
	LastLogTerm       Field = "LastLogTerm"
	IsPreVote         Field = "IsPreVote"
	PrevLogIndex      Field = "PrevLogIndex"
	PrevLogTerm       Field = "PrevLogTerm"
	Entries           Field = "Entries"
	LeaderCommit      Field = "LeaderCommit"
	LastIncludedIndex Field = "LastIncludedIndex"
	LastIncludedTerm  Field = "LastIncludedTerm"
	ReplyTerm         Field = "Reply.Term"
	VoteGranted       Field = "VoteGranted"
	Success           Field = "Success"
	MatchIndex        Field = "MatchIndex"
	EntryTerm         Field = "Entry.Term"
	EntryIndex        Field = "Entry.Index"
	EntryCommand      Field = "Entry.Command"
)

// spellings has the names that a field goes by, as plain writes them, the most certain first.
var spellings = map[Field]string{
	Term:              "term currentterm curterm currterm candidateterm candidatesterm leaderterm leadersterm senderterm termid termnumber",
	LastLogIndex:      "lastlogindex lastindex lastlogentryindex lastentryindex candidatelastlogindex logindex",
	LastLogTerm:       "lastlogterm lastterm lastlogentryterm lastentryterm candidatelastlogterm logterm",
	IsPreVote:         "prevote isprevote pre ispre preelection ispreelection precandidate",
	PrevLogIndex:      "prevlogindex previndex prelogindex preindex prevlogentryindex preventryindex prevlogentry",
	PrevLogTerm:       "prevlogterm prevterm prelogterm preterm prevlogentryterm preventryterm",
	Entries:           "entries logentries logs entry log newentries ents",
	LeaderCommit:      "leadercommit leadercommitindex commitindex commit leadercommitted committed commited committedindex commitedindex leadercommitid",
	LastIncludedIndex: "lastincludedindex lastincludeindex snapshotindex lastsnapshotindex lastindex lastlogindex index",
	LastIncludedTerm:  "lastincludedterm lastincludeterm snapshotterm lastsnapshotterm lastterm lastlogterm",
	ReplyTerm:         "term currentterm curterm currterm replyterm followerterm voterterm",
	VoteGranted:       "votegranted granted grant grantvote votegrant isgranted isvotegranted voted vote agree success ok",
	Success:           "success succeeded succeed succ issuccess successful accepted accept ok",
	MatchIndex:        "matchindex match matchedindex",
	EntryTerm:         "term terms entryterm logterm commandterm termreceived receivedterm termid",
	EntryIndex:        "index logindex entryindex",
	EntryCommand:      "command commands cmd cmds data value op logs payload",
}

// kindNames are the paper's names of the RPCs.
var kindNames = [...]string{Other: "", Vote: "RequestVote", PreVote: "PreVote", Append: "AppendEntries", Heartbeat: "Heartbeat", Snapshot: "InstallSnapshot"}

func (k Kind) String() string { return kindNames[k] }

// Fields returns those of a kind's arguments and those of its reply. Term comes last, since any nested field named so could be taken for it.
func (k Kind) Fields() (args, reply []Field) {
	switch k {
	case Vote, PreVote:
		return []Field{LastLogIndex, LastLogTerm, IsPreVote, Term}, []Field{VoteGranted, ReplyTerm}
	case Append:
		return []Field{PrevLogIndex, PrevLogTerm, Entries, LeaderCommit, Term}, []Field{Success, MatchIndex, ReplyTerm}
	case Heartbeat:
		return []Field{LeaderCommit, Term}, []Field{ReplyTerm}
	case Snapshot:
		return []Field{LastIncludedIndex, LastIncludedTerm, Term}, []Field{ReplyTerm}
	}
	return nil, nil
}

// PaperName returns the field or RPC that a correction names, in its proper spelling.
func PaperName(name string) (string, error) {
	all := slices.Clone(kindNames[1:])
	for _, f := range slices.Sorted(maps.Keys(spellings)) {
		all = append(all, string(f))
	}
	if i := slices.IndexFunc(all, func(known string) bool { return plain(known) == plain(name) }); i >= 0 {
		return all[i], nil
	}
	return "", fmt.Errorf("unknown field %q; valid: %s", name, strings.Join(all, ", "))
}

var abbreviations = strings.NewReplacer("idx", "index", "previous", "prev")

// plain writes a name without case, separators and the usual variations.
func plain(name string) string {
	return abbreviations.Replace(strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.IsDigit(c) {
			return unicode.ToLower(c)
		}
		return -1
	}, name))
}

// Type is the calls of one name, with the fields that were found in them.
type Type struct {
	Name  string
	Kind  Kind
	Calls int
	// Found has, for each field of the paper, the name that it has here. That of a nested field has dots.
	Found map[Field]string
	// Replied says that some call has a reply, and Carried that some has an entry: without one, their fields cannot be missed.
	Replied, Carried bool
	// Handled says that some call is known to have reached its receiver.
	Handled bool
	// Bulky says that its arguments hold a list, so that it may carry entries even if it is of no known kind.
	Bulky bool
	// Internal says that some call of it goes from one voter to another.
	Internal bool
	// Handover says that it is TimeoutNow, by which a leader has another server campaign at once. It carries no entries.
	Handover bool

	args, reply map[string]*key
	entryKeys   map[string]Field // what each key of an entry is, empty for nothing
	corrections map[string]string
}

// key is a field as the file names it.
type key struct {
	field  Field // empty if the paper does not have it
	object bool
}

func newType(name string) *Type {
	return &Type{Name: name, Found: map[Field]string{}, args: map[string]*key{}, reply: map[string]*key{}, entryKeys: map[string]Field{}}
}

// Has reports whether a field was found. Where one call lacks it, it is zero: many encoders leave those out.
func (t *Type) Has(f Field) bool { return t.Found[f] != "" }

// MayCarry reports whether calls of no known kind may bring entries. A snapshot needs no list for that.
func (t *Type) MayCarry() bool { return t.Kind == Other && (t.Bulky || t.Internal && !t.Handover) }

// MayTellCommits reports whether its calls may tell a commit index that is not read, as some do with a vote.
func (t *Type) MayTellCommits() bool {
	for _, keys := range []map[string]*key{t.args, t.reply} {
		for path, k := range keys {
			if name := plain(path); k.field == "" && (strings.Contains(name, "commit") || strings.Contains(name, "applied")) {
				return true
			}
		}
	}
	return t.Kind == Heartbeat && !t.Has(LeaderCommit)
}

// Resembles returns the kind to suggest for calls that MayCarry.
func (t *Type) Resembles() Kind {
	if t.Bulky && t.find(LastIncludedTerm, t.args) == "" {
		return Append
	}
	return Snapshot
}

// walk visits the fields of an object and of those in it, with their paths.
func walk(object, path []byte, depth int, visit func(path, value []byte)) {
	const deepest = 3
	for name, v := range members(object) {
		full := name
		if len(path) > 0 {
			full = slices.Concat(path, []byte("."), name)
		}
		if visit(full, v); isObject(v) && depth < deepest {
			walk(v, full, depth+1, visit)
		}
	}
}

// learn takes down the names in a call.
func (t *Type) learn(c *Call) {
	t.Calls++
	t.Replied, t.Handled = t.Replied || c.reply != nil, t.Handled || c.Handled != Never
	note := func(keys map[string]*key, path, v []byte) {
		k := keys[string(path)]
		if k == nil {
			k = &key{}
			keys[string(path)] = k
		}
		k.object = k.object || isObject(v)
	}
	walk(c.args, nil, 1, func(path, v []byte) {
		note(t.args, path, v)
		t.Bulky = t.Bulky || isList(v)
	})
	walk(c.reply, nil, 1, func(path, v []byte) { note(t.reply, path, v) })
}

// match decides what the calls are, and which name is which field.
func (t *Type) match(corrections map[string]string) {
	t.corrections = corrections
	t.Kind = t.kind()
	t.Handover = t.Kind == Other && strings.Contains(plain(t.Name), "timeoutnow")
	args, reply := t.Kind.Fields()
	for _, side := range []struct {
		fields []Field
		keys   map[string]*key
	}{{args, t.args}, {reply, t.reply}} {
		for _, corrected := range []bool{true, false} { // no guess takes a name that was given
			for _, f := range side.fields {
				if _, given := corrections[string(f)]; given != corrected {
					continue
				}
				if name := t.find(f, side.keys); name != "" {
					t.Found[f], side.keys[name].field = name, f
				}
			}
		}
	}
}

func (t *Type) kind() Kind {
	name := plain(t.Name)
	for k, known := range kindNames {
		if own := t.corrections[known]; own != "" && plain(own) == name {
			return Kind(k)
		}
	}
	has := func(f Field) bool { return t.find(f, t.args) != "" }
	switch {
	case strings.Contains(name, "prevot") || strings.Contains(name, "preelect") || strings.Contains(name, "prerequestvote") || strings.Contains(name, "votepre"):
		return PreVote
	case strings.Contains(name, "vote"):
		return Vote
	case strings.Contains(name, "snap"):
		return Snapshot
	case strings.Contains(name, "appendentr") || has(PrevLogIndex):
		return Append
	case strings.Contains(name, "heartbeat") && !t.Bulky:
		return Heartbeat
	}
	return Other
}

// names returns the spellings of a field. A correction comes first; an empty one says that there is no such field.
func (t *Type) names(f Field) []string {
	own, given := t.corrections[string(f)]
	if !given {
		return strings.Fields(spellings[f])
	}
	if own == "" {
		return nil
	}
	return append([]string{plain(own)}, strings.Fields(spellings[f])...)
}

// find returns the one name that fits a field best: by its whole path, else by its last part, as in an embedded struct.
func (t *Type) find(f Field, keys map[string]*key) string {
	for _, whole := range []bool{true, false} {
		for _, spelling := range t.names(f) {
			var fits []string
			for path, k := range keys {
				name := path
				if !whole {
					name = path[strings.LastIndexByte(path, '.')+1:]
				}
				if k.field == "" && (!k.object || f == Entries) && plain(name) == spelling {
					fits = append(fits, path)
				}
			}
			if len(fits) == 1 {
				return fits[0]
			}
		}
	}
	return ""
}

// entryField returns what a key of an entry is. Of two keys that fit one field, the first that is met counts.
func (t *Type) entryField(name []byte) Field {
	f, met := t.entryKeys[string(name)]
	if met {
		return f
	}
	for _, candidate := range []Field{EntryTerm, EntryIndex, EntryCommand} {
		names := t.names(candidate)
		if t.corrections[string(candidate)] != "" {
			names = names[:1]
		}
		if f == "" && !t.Has(candidate) && slices.Contains(names, plain(string(name))) {
			f, t.Found[candidate] = candidate, string(name)
		}
	}
	t.entryKeys[string(name)] = f
	return f
}

// noteUnused lists the corrections that name nothing in the file, since their user would take them for applied.
func (r *reader) noteUnused() {
	for _, name := range slices.Sorted(maps.Keys(r.fields)) {
		own := plain(r.fields[name])
		used := func(t *Type) bool {
			found := t.Found[Field(name)]
			return t.Kind.String() == name && plain(t.Name) == own || plain(found) == own || plain(found[strings.LastIndexByte(found, '.')+1:]) == own
		}
		if own != "" && !slices.ContainsFunc(r.Types, used) {
			r.Unused = append(r.Unused, name+"="+r.fields[name])
		}
	}
}
