// Package analyze produces the report's list of findings. Some findings restate the results of packages cause and
// leadership, and the others come directly from log lines. An analyzer makes claims, but does not infer faults.
//
// As in go/analysis, an analyzer has a name and a sentence of documentation. analyzers.go lists them all.
//
// # Adding a finding
//
// Use handovers in leader_change.go as an example. A fault that can cause an incident belongs in package cause instead.
//
//   - Add the kind, with its title and rank, to engine/check/kind.go.
//   - Add a claim.Kind, and its pattern in package words. Write a method of pass that queries the evidence and calls add
//     with a claim. A claim that cites no log lines is dropped.
//   - List the method in analyzers.go with a name, a sentence and its kinds. The manual sends its readers there.
//     replay.ReadWith runs one analyzer alone in the tests of package replay.
//
// If no statement carries what you need, add a Reason and have the dialect set it. Do not match a statement's Text.
package analyze
