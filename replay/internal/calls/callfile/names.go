package callfile

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"tabletop/assets/sorting"
)

// Field is the name of a field of the RPCs in the Raft paper.
type Field string

// The fields. Two are not in the paper. IsPreVote distinguishes a pre-vote from a vote where one RPC does both.
// MatchIndex lets a follower say that it accepted fewer entries than it was sent.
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

// spellings lists the names that implementations give to each field, in normalized form. The most reliable name comes
// first.
var spellings = map[Field]string{
	Term: "term currentterm curterm currterm candidateterm candidatesterm leaderterm leadersterm " +
		"senderterm termid termnumber",
	LastLogIndex: "lastlogindex lastindex lastlogentryindex lastentryindex candidatelastlogindex logindex",
	LastLogTerm:  "lastlogterm lastterm lastlogentryterm lastentryterm candidatelastlogterm logterm",
	IsPreVote:    "prevote isprevote pre ispre preelection ispreelection precandidate",
	PrevLogIndex: "prevlogindex previndex prelogindex preindex prevlogentryindex preventryindex prevlogentry",
	PrevLogTerm:  "prevlogterm prevterm prelogterm preterm prevlogentryterm preventryterm",
	Entries:      "entries logentries logs entry log newentries ents",
	LeaderCommit: "leadercommit leadercommitindex commitindex commit leadercommitted committed commited " +
		"committedindex commitedindex leadercommitid",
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
var kindNames = [...]string{
	Other:     "",
	Vote:      "RequestVote",
	PreVote:   "PreVote",
	Append:    "AppendEntries",
	Heartbeat: "Heartbeat",
	Snapshot:  "InstallSnapshot",
}

func (k Kind) String() string { return kindNames[k] }

// Fields returns the fields of a kind's arguments and of its reply, in the order in which they must be matched. Term
// comes last, because a nested field that is also called Term could be mistaken for it.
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

// PaperName returns the proper spelling of the field or RPC that a user's correction names.
func PaperName(name string) (string, error) {
	all := slices.Clone(kindNames[1:])
	for _, f := range sorting.Sorted(maps.Keys(spellings)) {
		all = append(all, string(f))
	}
	if i := slices.IndexFunc(all, func(known string) bool { return normalize(known) == normalize(name) }); i >= 0 {
		return all[i], nil
	}
	return "", fmt.Errorf("unknown field %q; valid: %s", name, strings.Join(all, ", "))
}

var abbreviations = strings.NewReplacer("idx", "index", "previous", "prev")

// normalize returns a name in lower case and without separators, with "idx" spelled out and "previous" shortened.
func normalize(name string) string {
	return abbreviations.Replace(strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.IsDigit(c) {
			return unicode.ToLower(c)
		}
		return -1
	}, name))
}

// Type describes all calls that have the same type name in a file, and the fields that were found in them.
type Type struct {
	Name  string
	Kind  Kind
	Calls int
	// Found maps each field of the paper to its name in the file. The name of a nested field is a path with dots.
	Found map[Field]string
	// Replied is true if some call has a reply, and HasEntries is true if some call carries an entry. Without any reply
	// or entry to look at, a field of replies or entries that was not found may still exist.
	Replied, HasEntries bool
	// Handled is true if some call is known to have reached its receiver.
	Handled bool
	// HasList is true if the arguments contain a list. Such calls may carry entries even if their kind is unknown.
	HasList bool
	// Internal is true if the type is none of Raft's known RPCs (its Kind is Other), and yet some call of it goes from
	// one server of the cluster to another.
	Internal bool
	// Handover is true for TimeoutNow, by which a leader makes another server campaign at once. That RPC carries no
	// entries.
	Handover bool

	args, reply map[string]*key
	entryKeys   map[string]Field // entryKeys maps each key of an entry to the paper's field, or to "" if it matches none.
	corrections map[string]string
}

// key describes one key of the arguments or the reply in the file.
type key struct {
	field  Field // field is the paper's field that the key matches, or "" if it matches none.
	object bool
}

func newType(name string) *Type {
	return &Type{Name: name, Found: map[Field]string{}, args: map[string]*key{},
		reply: map[string]*key{}, entryKeys: map[string]Field{}}
}

// Has reports whether a field was found in any call of the type. A call without that field is read as having the zero
// value, because many encoders omit zero values.
func (t *Type) Has(f Field) bool { return t.Found[f] != "" }

// MayCarryEntries reports whether the calls are of an unknown kind and may bring log entries to a server. That is so if
// their arguments contain a list. It is also so for other calls between servers, except TimeoutNow, because they may
// carry a snapshot.
func (t *Type) MayCarryEntries() bool {
	return t.Kind == Other && (t.HasList || t.Internal && !t.Handover)
}

// MayHideCommitIndex reports whether the calls may carry a commit index in a field that is not read. Some
// implementations send one with a vote, for example.
func (t *Type) MayHideCommitIndex() bool {
	for _, keys := range []map[string]*key{t.args, t.reply} {
		for path, k := range keys {
			name := normalize(path)
			suggestsCommit := strings.Contains(name, "commit") || strings.Contains(name, "applied")
			if k.field == "" && suggestsCommit {
				return true
			}
		}
	}
	return t.Kind == Heartbeat && !t.Has(LeaderCommit)
}

// LikelyKind guesses whether calls of an unknown kind that may carry entries are AppendEntries or InstallSnapshot. The
// guess is only suggested to the user.
func (t *Type) LikelyKind() Kind {
	if t.HasList && t.find(LastIncludedTerm, t.args) == "" {
		return Append
	}
	return Snapshot
}

// walk visits the fields of an object and of its nested objects, each with its dotted path.
func walk(object, path []byte, depth int, visit func(path, value []byte)) {
	const deepest = 3
	for name, v := range members(object) {
		full := name
		if len(path) > 0 {
			full = slices.Concat(path, []byte("."), name)
		}
		visit(full, v)
		if isObject(v) && depth < deepest {
			walk(v, full, depth+1, visit)
		}
	}
}

// collectKeys records the keys that occur in a call's arguments and reply.
func (t *Type) collectKeys(c *Call) {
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
		t.HasList = t.HasList || isList(v)
	})
	walk(c.reply, nil, 1, func(path, v []byte) { note(t.reply, path, v) })
}

// match decides which RPC the type is, and which of its keys is which field of the paper.
func (t *Type) match(corrections map[string]string) {
	t.corrections = corrections
	t.Kind = t.kind()
	t.Handover = t.Kind == Other && strings.Contains(normalize(t.Name), "timeoutnow")
	args, reply := t.Kind.Fields()
	for _, side := range []struct {
		fields []Field
		keys   map[string]*key
	}{{args, t.args}, {reply, t.reply}} {
		// The fields whose names the user has given are matched first, so that no guess can take one of their keys.
		for _, corrected := range []bool{true, false} {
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
	name := normalize(t.Name)
	for k, known := range kindNames {
		if own := t.corrections[known]; own != "" && normalize(own) == name {
			return Kind(k)
		}
	}
	has := func(f Field) bool { return t.find(f, t.args) != "" }
	nameHas := func(part string) bool { return strings.Contains(name, part) }
	switch {
	case nameHas("prevot") || nameHas("preelect") || nameHas("prerequestvote") || nameHas("votepre"):
		return PreVote
	case nameHas("vote"):
		return Vote
	case nameHas("snap"):
		return Snapshot
	case nameHas("appendentr") || has(PrevLogIndex):
		return Append
	case nameHas("heartbeat") && !t.HasList:
		return Heartbeat
	}
	return Other
}

// names returns the spellings of a field, with the user's correction first. An empty correction means that the file has
// no such field.
func (t *Type) names(f Field) []string {
	own, given := t.corrections[string(f)]
	if !given {
		return strings.Fields(spellings[f])
	}
	if own == "" {
		return nil
	}
	return append([]string{normalize(own)}, strings.Fields(spellings[f])...)
}

// find returns the key that matches a field best, or "" if no single key does. It compares whole paths first. Then it
// compares their last parts, which finds the fields of embedded structs.
func (t *Type) find(f Field, keys map[string]*key) string {
	for _, whole := range []bool{true, false} {
		for _, spelling := range t.names(f) {
			var fits []string
			for path, k := range keys {
				name := path
				if !whole {
					name = path[strings.LastIndexByte(path, '.')+1:]
				}
				if k.field == "" && (!k.object || f == Entries) && normalize(name) == spelling {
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

// entryField returns the paper's field for a key of an entry. If two keys match the same field, the first one seen is
// used.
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
		if f == "" && !t.Has(candidate) && slices.Contains(names, normalize(string(name))) {
			f, t.Found[candidate] = candidate, string(name)
		}
	}
	t.entryKeys[string(name)] = f
	return f
}

// noteUnused records the corrections that match nothing in the file. Without a warning, the user would assume that they
// were applied.
func (r *reader) noteUnused() {
	for _, name := range sorting.Sorted(maps.Keys(r.fields)) {
		own := normalize(r.fields[name])
		used := func(t *Type) bool {
			found := t.Found[Field(name)]
			namesType := t.Kind.String() == name && normalize(t.Name) == own
			lastPart := found[strings.LastIndexByte(found, '.')+1:]
			return namesType || normalize(found) == own || normalize(lastPart) == own
		}
		if own != "" && !slices.ContainsFunc(r.Types, used) {
			r.Unused = append(r.Unused, name+"="+r.fields[name])
		}
	}
}
