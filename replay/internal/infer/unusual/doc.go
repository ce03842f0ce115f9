// Package unusual finds the log lines around an incident that stand out from the rest of their node's log. It compares
// templates, which are messages without their numbers and IDs. It knows no log format, so it also finds lines that no
// rule recognizes.
//
// A line of any level is unusual if it is written between 10 s before an incident and a minute into it, and its
// template occurs only there or is ten times as frequent as elsewhere. Errors are listed first, then unrecognized
// lines, then the lines nearest to the start of the incident. If the incident's cause is known, the report leaves
// recognized lines out.
//
// Long logs are sampled, so a rare line may pass for new. Only the 100 worst incidents are searched.
package unusual
