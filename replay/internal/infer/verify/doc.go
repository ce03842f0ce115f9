// Package verify checks each claim against the logs before it is said. Its rules are general, and use none of the stages
// that infer: they look at a claim and at the index of what lines state.
//
// A claim that fails is withheld, and its lines are quoted in its place. That is always a bug in the stage that made it,
// so tests expect that nothing is withheld.
//
// The rules that a claim must pass, by their names:
//
//   - value: No figure of the sentence is missing.
//   - time: It cites a line of its time.
//   - count: A count or maximum of slow syncs, collections, slow requests or refusals is that of all such lines in its
//     time, or is marked as a bound.
//   - order: A cause is not later than its effect.
//   - running: A node wrote nothing while it is said to be down or paused.
//   - leader: It agrees with the table of leaders, and nobody leads after its process has ended.
//   - coverage: If it rests on a missing line, as a pause, a crash and "no fault" do, the logs would have that line.
package verify
