// Package history reads what clients did: an NDJSON file beside the logs, in our own form or in that of the etcd captures,
// the register history of a Jepsen test, and members.json, which gives nodes their names.
//
// Operations are evidence; every other line is kept as a mark for the viewer. The package never judges an answer and
// never guesses one: an operation whose effect is not known stays open. A line that does not parse is an error with its
// number, and the others are read all the same.
//
//	h, err := history.Read("client.ndjson", file)
//	h.Operations[0].Text   // "open table-3"
//	h.Operations[0].Result // "NotFound"
//	h.Errors[0].Error()    // client.ndjson:17: begin "yesterday": expected a time as in 2026-11-21T05:04:17.879670Z
//
// # Corner cases of Jepsen and Maelstrom
//
// All calls must fit one row of the table in docs/histories.md. Another :f, a V that is a pair, or a read of a
// collection that nothing writes means another workload, whose verdict is unknown. So does a history without :cas whose
// reads are all invoked with a value, as in a dirty-read test. A keyed read must name its key when it is invoked.
//
//   - Values compare as in Clojure: 1, 1.0 and "1" differ. A read of nil is right whatever the register holds.
//   - A register starts as nil or 0. In a Maelstrom store, known by node-logs, net-journal or the folder lin-kv above
//     it, it starts absent. A trace has that as the note "starts as nil or 0: K" or "starts as nil: K".
//   - A version starts at 0, and each write and applied :cas raises it by one.
//   - :info has an unknown effect. :fail had none; with an :error it counts among what clients suffered, as no_effect.
//     A cas that does not match, or finds no key, is an ordinary answer.
//   - The order of the lines counts. Without dates, times count from 1970-01-01.
//   - Files with the same operations are one history. In a store a sound history.edn decides, and jepsen.log only dates
//     it. Plots, pages and the copies in independent/ are skipped.
//   - Where results.edn has another verdict, a caveat says so. Its :linearizable, :linear or :workload counts before
//     the overall :valid?. Several stores get one verdict. If that is "no", only those with a named wrong answer are
//     compared, so give one at a time.
//   - A broken map, one over 1 MiB or nested over 100 deep, other text, and an :ok without its :invoke are unreadable
//     lines. If such a line comes after the last operation, it cannot explain an earlier wrong answer, so the history
//     is still not linearizable.
//
// # Corner cases of our own form
//
//   - The value 1 equals 1.0, unless the history writes both to one key.
//   - "write K V" is Kudu's "write TABLE ROWS" if nothing else uses K as a register, and K is a table or the history
//     has no registers.
//
// # Unchecked operations and unreadable lines
//
// An operation with an unknown verb or unreadable arguments is "unchecked": it may have left any value in the keys that
// it names, or in all. "No" stands only if it holds whatever that wrote. "Yes" stands only if the operation got no
// answer or shares no key with another.
//
// A line that does not parse, or lacks a required field, is an unchecked operation at any time. A readable what narrows
// that to its keys, and a readable begin to the time after it. In a trace it is a note of the client "unread lines",
// "unreadable line: WHAT" or "unreadable line, time unknown: WHAT", so a saved trace gives the same verdict unless a
// window cut it off.
//
// Jepsen's operations may be maps or tagged records: alone, in a vector, or in the :history of a map of up to 1 MiB.
package history
