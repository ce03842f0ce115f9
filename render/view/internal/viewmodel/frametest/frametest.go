// Package frametest gives tests a frame of a small simulated Kudu cluster.
package frametest

import (
	"strings"
	"testing"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/view/internal/viewmodel"
	"tabletop/scenes"
)

const setUp = `-- scene --
id      frametest
title   A cluster for tests of the view
system  kudu
source  no ticket
mode    sandbox
story   M1 leads, and the table orders has one tablet.

-- cluster --
masters  M1 M2 M3
servers  ts-1 ts-2 ts-3 ts-4
clients  client

-- variants --
default  clean  linearizable  Nothing is varied.

-- script --
lead M1
wait 3s
create-table orders on=ts-1,ts-2,ts-3
lead ts-1 of orders #1
wait 10s
`

// After runs lines of a scene's script, and returns the frame at the end of the run. As in a live run, there is no stop.
//
// The cluster has the masters M1 to M3, the tablet servers ts-1 to ts-4, and a node named client. Before the script
// begins, M1 leads the masters, and the table orders has one tablet on ts-1, ts-2 and ts-3, which ts-1 leads.
func After(t testing.TB, script ...string) *viewmodel.Frame {
	t.Helper()
	scene, err := scenes.Parse("frametest.scene", []byte(setUp+strings.Join(script, "\n")+"\n"))
	if err != nil {
		t.Fatal(err)
	}
	run, err := scene.Run(scenes.Options{Details: true})
	if err != nil {
		t.Fatal(err)
	}
	if len(run.Refused) > 0 {
		t.Fatalf("the cluster refused commands: %v", run.Refused)
	}

	cursor := run.Trace.Cursor()
	cursor.Seek(trace.EventID(len(run.Trace.Events) - 1))
	request := viewmodel.Request{
		State:     new(query.Index).At(cursor),
		History:   &viewmodel.History{},
		At:        run.Trace.End(),
		Group:     run.Trace.MainGroup(),
		About:     trace.NoEvent,
		Since:     trace.NoEvent,
		Inspected: trace.NoEvent,
	}
	request.History.Follow(run.Trace)
	return Read(request)
}

// Read returns the frame for a request, with all nodes in the picture. Use it after changing another frame's Request.
func Read(r viewmodel.Request) *viewmodel.Frame {
	var stage []trace.NodeID
	for _, kind := range []trace.NodeKind{trace.Master, trace.TabletServer, trace.Client} {
		stage = append(stage, r.State.NodesOf(kind)...)
	}
	var f viewmodel.Frame
	f.Read(r, stage, false)
	return &f
}

// Node returns the master or tablet server with a name.
func Node(f *viewmodel.Frame, name string) *viewmodel.Node { return f.Node(f.Trace().Lookup(name)) }
