// Package incidents is the stage of an import that ties each fault to its effects: findings, changes of leader, times without one, and
// the operations that failed. It cuts incidents as an engineer would, and infers no fault of its own.
//
// Faults that together leave no majority are one incident, and the lost quorum is its headline. So are faults that
// together cost a tablet its majority, and so is the same fault on several nodes within 2 s, or a stop of a whole Kudu
// cluster. Each finding, change of leader and failed operation goes to the cause that held then, or had ended up to 7 s
// before: of several, that on the same node, then the latest.
//
// The summary leaves out overlaps of leaders within the clocks' error or under 10 ms, and warnings of a process that
// starts or stops.
package incidents
