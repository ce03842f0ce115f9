// Package message is how every dialect reads what a line says: by a table, of which each row has a pattern, what a line that fits it
// states, and the versions that are known to log it.
//
//	row("3.4+", text.Statement{Kind: text.SlowDisk}, "slow fdatasync | took=<length>")
//
// A pattern must fit the whole message. In it * is anything, as little as possible, <term> is a Hole, and <lost|won> is either word.
// Behind " | " stands a field of a structured line, and its hole; a field may be missing. In the statement's Text, $0 is the message and
// $1 the value of the first hole or star.
//
// # Adding a message
//
// Each built-in dialect reads messages by a table. A row has the versions that log a message, what it states, and its
// pattern. This one, in replay/etcd/server.go, is all that etcd's slow syncs need:
//
//	row("3.4+", says{Kind: text.SlowDisk}, "slow fdatasync | took=<length>"),
//
// A pattern fits the whole message. A star is anything, <lost|won> is either word, and <length> or <peer> fills that
// field of the statement. Behind " | " stands a field of a structured line. In Text, $0 quotes the message. The first
// row that fits counts. The dialect's tests fail if an earlier row hides yours, or if a row for a failed call has no
// peer or reason. Kudu and Cassandra choose the table by the source file that wrote the line, so a new file needs a
// case in kudu/site.go or cassandra/cassandra.go.
//
// Another wording of a known failure is a row with its Reason. A new kind of failure needs:
//
//   - A Reason at the end of the list in replay/text/reason.go, because the numbers are released.
//   - A claim.Kind, with its sentence and next step in package words.
//   - An entry in failures in cause/stated_failure.go.
//   - A row in counted in verify/lines.go if the sentence has a count, which otherwise goes unchecked.
//
// # Using a detail of a message
//
// The stages that infer and give the account must not search a message for words. If a rule needs a detail that
// text.Statement has no field for, decode it into a typed value in one of these places:
//
//   - The dialect's meaning.go, for the words of one system. An example is kudu.ParseFatalError.
//   - Package wording, for words that any system may log, such as the error of a socket.
//   - timeline/forms.go, for a Text that the dialects themselves write in a fixed form.
package message
