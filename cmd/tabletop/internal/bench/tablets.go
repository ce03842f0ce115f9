package bench

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"time"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/replay"
	"tabletop/replay/formats"
)

// benchTablets measures the import of a large Kudu cluster's logs, and the drawing of its tablets.
func benchTablets(b *bencher) ([]Figure, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(45)) // "tabletop replay" uses the same value.
	servers, tablets := b.size(100, 6), b.size(10_000, 200)
	b.say("tablets: logs of %d servers with %d tablets, and with a tenth of them", servers, tablets)
	_, tenth, _, err := importTablets(servers, tablets/10)
	if err != nil {
		return nil, err
	}
	imported, whole, lines, err := importTablets(servers, tablets)
	if err != nil {
		return nil, err
	}
	still, changed := tabletFrames(imported)
	return []Figure{
		measured("tablets", whole.Seconds(), "s", "%d servers, %s tablets and %s lines, on all cores",
			servers, readable(float64(tablets)), readable(float64(lines))).most(7),
		measured("tablets-10x", whole.Seconds()/tenth.Seconds(), "×", "as long as a tenth of those tablets").most(12),
		measured("tablets-frame", still, "ms", "the display list of their picture during the outage").most(8),
		measured("tablets-frame-changed", changed, "ms", "the same where a tablet has changed since the frame before").most(8),
	}, nil
}

// importTablets generates the logs of a Kudu cluster, and times their import. It fails unless the imported trace agrees
// with the generator on how many tablets there are, and on how many of them are unavailable or under-replicated.
func importTablets(servers, tablets int) (imported *replay.Import, took time.Duration, lines int, err error) {
	logs := newTabletLogs(servers, tablets)
	files, lines := logs.files()
	logs.lines = nil
	runtime.GC()
	took = fastest(1, func() {
		imported, err = replay.Read(files, replay.Options{Dialects: formats.All().Dialects, Workers: runtime.NumCPU() + 1})
	})[0]
	if err != nil {
		return nil, 0, 0, err
	}
	var found query.TableCounts
	for _, table := range new(query.TabletReader).Read(imported.Trace).Tables() {
		counts := table.At(duringOutage(imported.Trace))
		found.Tablets += counts.Tablets
		found.Unavailable += counts.Unavailable
		found.UnderReplicated += counts.UnderReplicated
	}
	want := query.TableCounts{Tablets: tablets, Unavailable: logs.unavailable, UnderReplicated: logs.underReplicated}
	if found != want {
		return nil, 0, 0, fmt.Errorf("the logs have the tablets %+v, and %+v were found", want, found)
	}
	return imported, took, lines, nil
}

func duringOutage(t *trace.Trace) trace.EventID {
	return t.At(trace.Time(((killedAt + backAt) / 2).Microseconds()))
}

// tabletFrames returns two median times, in milliseconds, for drawing a frame of the tablets. The result still is
// measured while every frame shows the same instant, and changed while the frames alternate between two instants.
func tabletFrames(imported *replay.Import) (still, changed float64) {
	const frames = 21
	t := imported.Trace
	m := &view.Model{Cursor: t.Cursor(), Wall: true, Focus: query.Focus{Diagram: query.TabletsDiagram}}
	var list draw.List
	measure := func(event func(frame int) trace.EventID) float64 {
		var took []time.Duration
		for frame := range frames {
			m.Cursor.Seek(event(frame))
			m.At = t.TimeOf(m.Cursor.Event())
			began := time.Now()
			drawLearn(m, &list)
			took = append(took, time.Since(began))
		}
		return quantile(took, 0.5)
	}
	still = measure(func(int) trace.EventID { return duringOutage(t) })
	changed = measure(func(frame int) trace.EventID {
		if frame%2 == 0 {
			return trace.EventID(len(t.Events) - 1)
		}
		return duringOutage(t)
	})
	return still, changed
}
