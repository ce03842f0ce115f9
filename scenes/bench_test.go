package scenes

import "testing"

func BenchmarkRun(b *testing.B) {
	s := find(b, "kudu-3266")
	seed := uint64(0)
	for b.Loop() {
		seed++
		run(b, s, Options{Seed: seed})
	}
}

func BenchmarkMeasure(b *testing.B) {
	s := find(b, "kudu-3266")
	seed := uint64(0)
	for b.Loop() {
		seed++
		if _, err := s.Measure(Options{Seed: seed}); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkVerdict is one run of each knob's count.
func BenchmarkVerdict(b *testing.B) {
	for _, s := range Catalogue() {
		if s.Knob == nil {
			continue
		}
		b.Run(s.ID, func(b *testing.B) {
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				o := s.Knob.Options(s.Knob.Values[i%len(s.Knob.Values)])
				o.Seed = uint64(1 + i)
				if _, err := s.Verdict(o); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
