// Package incidents is the stage of an import that ties each fault to its effects: outages, findings, changes of leader and
// the operations that failed. It cuts incidents as an engineer would, and infers no fault of its own. An outage that no
// fault explains is an incident too, and planned work that did no harm is none.
//
// Faults that together leave no majority are one incident. So are faults that
// together cost a tablet its majority, and so is the same fault on several nodes within 2 s, or a stop of a whole Kudu
// cluster. Each finding, change of leader and failed operation goes to the cause that held then, or had ended up to 7 s
// before: of several, that on the same node, then the latest.
//
// The summary leaves out overlaps of leaders within the clocks' error or under 10 ms, and warnings of a process that
// starts or stops.
package incidents
