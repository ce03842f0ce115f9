// Package label gives operations, refusals and other labels of a trace as typed values.
//
// A trace stores them as text, which is part of its format and of its hash. Only this package parses that text, so that
// code which draws or narrates never has to match words.
package label

import (
	"strconv"
	"strings"

	"tabletop/engine/trace"
)

// Verb says what an operation does. A system or a client's history may have other verbs than those below.
type Verb string

// The verbs that the readers of traces distinguish.
const (
	Create        Verb = "create"
	Open          Verb = "open"
	Alter         Verb = "alter"
	Rename        Verb = "rename"
	Delete        Verb = "delete"
	List          Verb = "list"
	IsCreated     Verb = "created" // The client asks whether a Create is done.
	IsAltered     Verb = "altered" // The client asks whether an Alter is done.
	AddMaster     Verb = "add-master"
	RemoveMaster  Verb = "remove-master"
	MemberAdd     Verb = "member-add"
	MemberPromote Verb = "member-promote"
	MemberRemove  Verb = "member-remove"
	Write         Verb = "write"
	Scan          Verb = "scan"
	Read          Verb = "read"
	Get           Verb = "get"
	Put           Verb = "put"
	Insert        Verb = "insert"
	CompareAndSet Verb = "cas"
)

// ChangesTable reports whether the verb changes a table's entry in the catalog.
func (v Verb) ChangesTable() bool { return v == Create || v == Delete || v == Rename || v == Alter }

// ChangesMembers reports whether the verb is one of etcd's commands for members.
func (v Verb) ChangesMembers() bool { return v == MemberAdd || v == MemberPromote || v == MemberRemove }

// ChangesCluster reports whether the verb is an operator's change of who belongs to the cluster, in any system.
func (v Verb) ChangesCluster() bool { return v.ChangesMembers() || v == AddMaster || v == RemoveMaster }

// Operation is what a client asks for, such as "rename orders sales" or "put k = v". The request that carries it and
// the log entry that stores it have labels of the same form.
type Operation struct {
	Verb      Verb
	Object    string   // Object is the table, key or master, or "" if there is none.
	Arguments []string // Arguments are the words after the object.
	Value     string   // Value is the written value, if the label contains " = ".
}

// ParseOperation reads an operation. It accepts any text, so the verb may be one that the caller does not know.
func ParseOperation(text string) Operation {
	written := trace.ParseOperation(text)
	o := Operation{Verb: Verb(written.Verb), Value: written.Value}
	object, rest, hasArguments := strings.Cut(written.Target, " ")
	o.Object = object
	if hasArguments {
		o.Arguments = strings.Split(rest, " ")
	}
	return o
}

// OperationOf returns the operation that an Invoke begins or a Request carries.
func OperationOf(t *trace.Trace, id trace.EventID) Operation {
	return ParseOperation(t.Text(t.Events[id].Text))
}

func (o Operation) String() string {
	text := string(o.Verb)
	if target := o.Target(); target != "" {
		text += " " + target
	}
	if o.Value != "" {
		text += " = " + o.Value
	}
	return text
}

// Target returns the object with its arguments. In a real log, that may be the name of one table with spaces in it.
func (o Operation) Target() string {
	if len(o.Arguments) == 0 {
		return o.Object
	}
	return o.Object + " " + strings.Join(o.Arguments, " ")
}

// CreatedTable returns the table of a Create, and false for any other operation.
func (o Operation) CreatedTable() (string, bool) {
	if o.Verb != Create || o.Object == "" {
		return "", false
	}
	return o.Target(), true
}

// NewName returns the name that a Rename gives its table, and false for any other operation.
func (o Operation) NewName() (string, bool) {
	if o.Verb != Rename || len(o.Arguments) != 1 {
		return "", false
	}
	return o.Arguments[0], true
}

// RowsWritten returns how many rows a Write has. It returns false for any other operation, and for a Write without a
// row count.
func (o Operation) RowsWritten() (int, bool) {
	if o.Verb != Write || len(o.Arguments) != 1 {
		return 0, false
	}
	rows, err := strconv.Atoi(o.Arguments[0])
	return rows, err == nil
}

// AddsColumn reports whether the operation is an Alter that adds a column.
func (o Operation) AddsColumn() bool {
	return o.Verb == Alter && len(o.Arguments) > 1 && o.Arguments[0] == "add-column"
}

// AsLearner is the argument of a MemberAdd that adds a learner.
const AsLearner = "learner"

// AddsLearner reports whether the operation adds a member that has no vote.
func (o Operation) AddsLearner() bool {
	return o.Verb == MemberAdd && len(o.Arguments) == 1 && o.Arguments[0] == AsLearner
}

// Serializable reports whether the operation is a Get that one member may answer from its own copy.
func (o Operation) Serializable() bool {
	return o.Verb == Get && len(o.Arguments) == 1 && o.Arguments[0] == "serializable"
}
