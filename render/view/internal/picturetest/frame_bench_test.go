package picturetest

import (
	"testing"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/scenes"
)

// BenchmarkStop draws the stops of a lesson in turn. It draws each stop several times, as the page does while it waits
// at a stop.
func BenchmarkStop(b *testing.B) {
	const framesAtAStop = 20
	for _, id := range []string{"kudu-3266", "kudu-1353-stuck-alter", "kudu-server-dies", "lease-clock", "raft-partition"} {
		sc := sceneNamed(b, id)
		l := playOnce(b, sc, scenes.Options{})
		b.Run(id, func(b *testing.B) {
			var list draw.List
			m, frame := l.model(), 0
			b.ReportAllocs()
			for b.Loop() {
				if frame%framesAtAStop == 0 {
					l.toStop(m, 1+frame/framesAtAStop%len(l.Story.Stops))
				}
				layout, _ := m.Fit(desktop)
				list.Reset()
				m.Stage(&list, layout)
				frame++
			}
		})
	}
}

// BenchmarkLiveFrame draws the last events of a short and of a long run with a workload. Both should cost the same.
func BenchmarkLiveFrame(b *testing.B) {
	const events = 1000
	const short, long, paused = "wait 20s", "wait 10m; wait 10m; wait 9m", "pause M1 ts-2; "
	for _, commands := range []string{short, long, paused + short, paused + long} {
		b.Run(commands, func(b *testing.B) {
			var list draw.List
			m, frame := liveAfter(b, commands), trace.EventID(0)
			last := m.Cursor.Event()
			pictureOf(m, liveDesktop) // The first frame indexes the trace.
			for b.Loop() {
				seek(m, last-events+frame%events)
				layout, _ := m.Fit(liveDesktop)
				list.Reset()
				m.Stage(&list, layout)
				frame++
			}
			b.ReportMetric(float64(last), "events")
		})
	}
}
