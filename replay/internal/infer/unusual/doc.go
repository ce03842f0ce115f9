// Package unusual finds the lines around an incident that a reader with grep would stop at: those whose template is new there, or far
// more frequent than elsewhere in their node's log. It knows no dialect, so it also finds what no rule does.
//
// A line of any level is unusual if, from 10 s before an incident until a minute into it, its template is new in its
// node's log or ten times as frequent as elsewhere. Errors come first, then what no rule understands, then what is
// nearest to the beginning. Beside a known cause, lines that a rule understands are left out.
package unusual
