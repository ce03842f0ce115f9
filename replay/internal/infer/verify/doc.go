// Package verify checks each claim against the logs before it goes into a report. Its rules are independent of the
// stages that made the claim: they compare the claim directly with the index of parsed log lines.
//
// A claim that fails is withheld, and its log lines are quoted instead. A failure always means a bug in the stage that
// made the claim, so tests expect that nothing is withheld.
//
// A claim must pass these rules:
//
//   - value: The claim has every value that its sentence needs.
//   - time: The claim cites a line from the time that it describes.
//   - count: A count or maximum of slow syncs, garbage collections, slow requests or refusals matches the lines of that
//     time, or is marked as a bound.
//   - order: A cause is not later than its effect.
//   - running: A node logged nothing while it is said to be down or paused.
//   - leader: The claim agrees with the list of leaders, and no node leads after its process has ended.
//   - coverage: If the claim depends on the absence of a line, as a pause and a crash do, the logs are complete for
//     that time.
package verify
