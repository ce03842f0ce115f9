// Package incidents links each fault to its effects: outages, findings, changes of leader and failed client operations.
// It groups the faults that earlier stages inferred, and infers none itself. An outage that no fault explains is an
// incident of unknown cause. Planned work that did no harm is not an incident.
//
// Several faults form one incident if together they cost the cluster or a tablet its majority. So do the same fault on
// several nodes within 2 s, and a stop of a whole Kudu cluster.
//
// Each effect is assigned to a fault that was active at the time, or had ended up to 7 s earlier. If there are several,
// an active fault is preferred, then a fault on the same node, then a fault of a known kind, and then the latest.
package incidents
