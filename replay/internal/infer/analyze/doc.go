// Package analyze is the stage of an import that lists findings. Some are views of the causes and of the leadership timeline; the others
// are what single lines show beside them. An analyzer makes claims, and infers no fault of its own.
//
// As in go/analysis, an analyzer has a name and a sentence of documentation. analyzers.go lists them all.
//
// # Adding a finding
//
// The model is handovers in replay/internal/infer/analyze/leader_change.go. A fault that can cause an incident belongs in
// package cause instead, as noSpace does.
//
//   - Add the kind, with its title and rank, to engine/check/kind.go.
//   - Add a claim.Kind, and its pattern in package words. Write a method of pass that asks the evidence and calls add
//     with a claim. One without log lines is dropped.
//   - List it in analyzers.go with a name, a sentence and its kinds.
//   - Add its row to docs/findings.md; "go test ./replay -run TheDocsList" prints the table. replay.ReadWith runs one
//     analyzer alone in the tests of package replay.
//
// If no statement carries what you need, add a Reason and have the dialect set it. Do not match a statement's Text.
package analyze
