// Package bench holds the benchmarks of `tabletop bench`, each with its budget.
package bench

import (
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"time"

	"tabletop/assets/sorting"
)

// Row is one benchmark: an independent function that measures one or more figures. To add a benchmark, list it in Rows.
type Row struct {
	Name string
	Help string
	run  func(b *bencher) ([]Figure, error)
}

// Run runs the benchmark. With tiny, it does only the minimum of work that yields a figure.
func (r Row) Run(tiny bool, progress io.Writer) ([]Figure, error) {
	return r.run(&bencher{tiny: tiny, err: progress})
}

// Rows lists the benchmarks.
func Rows() []Row {
	return []Row{
		{"hunt", "runs of kudu-3266 a second, on all cores and on one, and what raft alone takes of that", benchHunt},
		{"engine", "kernel events a second of a cluster of three masters, and one whole run of kudu-3266", benchEngine},
		{"catalog", "simulated seconds a second of 3 masters, 20 tablet servers and 200 tablets, and memory for each event",
			benchCatalog},
		{"frame", "processor time of a frame at 1280×720 with 5 masters, 20 servers and many messages", benchFrame},
		{"seek", "going to random instants of a trace of a million events, and what it holds in memory", benchSeek},
		{"import", "from the logs of three masters to a trace: bytes a second, memory, and beside lnav", benchImport},
		{"dense", "the import of logs of etcd, Consul and Cassandra in which nearly every line is an event, beside jq", benchDense},
		{"tablets", "the import of 100 tablet servers with 10,000 tablets, and a frame of their picture", benchTablets},
		{"calls", "from a file of 100,000 calls to its report, and ten times as many", benchCalls},
		{"node", "engine, catalog, frame, seek and import again as WebAssembly, in node", benchNode},
	}
}

// Figure is one number that a benchmark has measured. If it is compared with a reference measurement, Of names that
// reference, and Ratio is Value divided by it. Budget is the limit that Value should meet, in the same unit.
type Figure struct {
	Name    string   `json:"name"`
	Value   *float64 `json:"value"` // Nil if the benchmark was skipped.
	Unit    string   `json:"unit"`
	Ratio   *float64 `json:"ratio"`
	Of      string   `json:"of"`
	Budget  *float64 `json:"budget"`
	Bound   string   `json:"bound,omitempty"` // Whether Budget is a minimum ("least") or a maximum ("most").
	OK      *bool    `json:"ok"`
	What    string   `json:"what"`
	Skipped string   `json:"skipped,omitempty"` // The reason why the benchmark was skipped.
}

func measured(name string, value float64, unit, what string, args ...any) Figure {
	return Figure{Name: name, Value: &value, Unit: unit, What: fmt.Sprintf(what, args...)}
}

// against sets the reference value that the figure is compared with, and the name of that reference.
func (f Figure) against(value float64, of string) Figure {
	f.Ratio, f.Of = new(*f.Value/value), of
	return f
}

// least sets a budget that the figure should reach.
func (f Figure) least(budget float64) Figure {
	f.Budget, f.Bound, f.OK = &budget, "least", new(*f.Value >= budget)
	return f
}

// most sets a budget that the figure should not exceed.
func (f Figure) most(budget float64) Figure {
	f.Budget, f.Bound, f.OK = &budget, "most", new(*f.Value <= budget)
	return f
}

// bencher tells a benchmark how much work to do, and where to report its progress.
type bencher struct {
	tiny bool // Tests set tiny, to do only the minimum of work.
	err  io.Writer
}

// size returns the amount of work to do: tiny in tests, and otherwise full.
func (b *bencher) size(full, tiny int) int {
	if b.tiny {
		return tiny
	}
	return full
}

// say reports which slow step is starting.
func (b *bencher) say(format string, args ...any) {
	fmt.Fprintf(b.err, "bench: "+format+"\n", args...)
}

// alone runs f on one core, after freeing the garbage of earlier benchmarks. As in a browser, the garbage collector has
// to share that core.
func alone(f func()) {
	runtime.GC()
	debug.FreeOSMemory()
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	f()
}

// fastest runs all functions in each of several rounds, and returns the shortest time of each. It takes the minimum
// because other load on the machine can only slow them down.
func fastest(rounds int, work ...func()) []time.Duration {
	began := time.Now()
	return least(func() time.Duration { return time.Since(began) }, rounds, work)
}

// cheapest is like fastest, but measures the processor time of this process. It suits work so long that a busy machine
// would interrupt it in every round.
func cheapest(rounds int, work ...func()) []time.Duration { return least(processorTime, rounds, work) }

func least(clock func() time.Duration, rounds int, work []func()) []time.Duration {
	best := make([]time.Duration, len(work))
	for range rounds {
		for i, f := range work {
			began := clock()
			f()
			if took := max(1, clock()-began); best[i] == 0 || took < best[i] {
				best[i] = took
			}
		}
	}
	return best
}

// quantile returns a quantile of the durations in milliseconds, such as the median for part 0.5.
func quantile(all []time.Duration, part float64) float64 {
	sorted := sorting.Sorted(slices.Values(all))
	return float64(sorted[min(len(sorted)-1, int(part*float64(len(sorted))))].Nanoseconds()) / 1e6
}

// Print prints a line for each figure, with its name, value, budget, ratio and description.
func Print(w io.Writer, figures []Figure) {
	for _, f := range figures {
		if f.Value == nil {
			fmt.Fprintf(w, "%-20s %18s  %s\n", f.Name, "skipped", f.Skipped)
			continue
		}
		budget, ratio := "", ""
		if f.Budget != nil {
			budget = map[string]string{"least": "≥ ", "most": "≤ "}[f.Bound] + readable(*f.Budget) +
				map[bool]string{true: " ✓", false: " ✗"}[*f.OK]
		}
		if f.Ratio != nil {
			ratio = readable(*f.Ratio) + " × " + f.Of
		}
		fmt.Fprintf(w, "%-20s %18s  %-14s %-24s %s\n", f.Name, readable(*f.Value)+" "+f.Unit, budget, ratio, f.What)
	}
}

// readable formats a number with more decimals the smaller it is, and with commas between thousands.
func readable(v float64) string {
	switch {
	case v < 0.01:
		return strconv.FormatFloat(v, 'g', 2, 64)
	case v < 10:
		return strconv.FormatFloat(v, 'f', 2, 64)
	case v < 100:
		return strconv.FormatFloat(v, 'f', 1, 64)
	}
	digits := strconv.FormatFloat(v, 'f', 0, 64)
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}
