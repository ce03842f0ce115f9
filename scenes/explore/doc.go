// Package explore looks for a failure in a scene's cluster, shrinks the script that led to it, and tells it as a scene file.
//
// A run is a function of its seed, and runs are independent, so a caller may spread them over goroutines. The package
// starts none, but Tell uses those that [Cores] gives it.
//
//	s, err := explore.New(scene, explore.Options{Faults: []string{"pause"}})
//	result, err := s.Try(seed)        // for one seed after another, until it is explore.Failed
//	story, err := s.Tell(seed, nil)
//
// # Method
//
//  1. Draw a script. A run picks one to three kinds of fault, and gives 4 to 14 commands. Each command comes at once,
//     after an election or an answer, or after about a timeout. Faults hit only servers, and most often the leader.
//  2. Shrink it. Commands are removed as long as the same kind of operation still fails. Many failures are races, so
//     each removal is also tried with other times, seeds and nodes. The result need not be the shortest possible
//     script.
//  3. Generalize it. Node names are replaced by roles, and waits are lengthened, where that makes more seeds fail. If
//     fewer than one seed in ten fails, the search reports a more common failure from the next 1,000 runs instead.
//  4. Try cures. A setting cures the script if none of 100 seeds fails with it, and at least ten fail without it. A
//     rare failure gets up to 1,000 seeds, and may still be too rare to tell. A setting that is no cure, but happens
//     to pass with the lesson's seed, is left out of the lesson, because it would look like a cure there. Another
//     script may still fail despite a cure, so search again with that setting.
//
// # Settings that are expected to hold
//
// In 3,000 runs each, searches found no wrong answer with etcd's defaults, with "read=read-index" in Kudu 0.10 or
// later, or with Paxos v2 and three or more replicas. With both "check-quorum" and "prevote", "--find no-leader" found
// nothing. For these settings, [Search.Guarantee] suggests weaker settings to try.
package explore
