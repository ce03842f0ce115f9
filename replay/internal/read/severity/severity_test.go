package severity

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

var examples = map[string]Level{
	"panic: runtime error: index out of range":                   Fatal,
	"Mar 05 10:05:44 m2 run.sh[812]: fatal error: out of memory": Fatal,
	`{"level":"fatal","msg":"info lost"}`:                        Fatal,
	"F0305 06:10:02.300000  2200 a.cc:80] no":                    Fatal,
	"2024-03-05 09:10:20.000000 C | etcdmain: no":                Fatal,
	"*** SIGSEGV (@0x0) received by PID 7":                       Fatal,
	"java.lang.OutOfMemoryError: Java heap space":                Fatal,
	"==> Error starting agent: no":                               Error,
	`time="10:00:00" level=warning msg="panic: recovered"`:       Warning,
	"I0305 06:10:02.300000  2200 a.cc:80] FATAL is a level":      Info,
	"*** SIGTERM (@0x0) received by PID 7":                       Unknown,
	"    Row[info=[ts=1795238506911000] ]: table_name=t":         Unknown,
	"  Result[error=none]":                                       Unknown,
	"see kudu-master.FATAL, and do not panic":                    Unknown,
	"\t/usr/lib/go/src/runtime/panic.go:1038 +0x215":             Unknown,
}

func TestTheFirstWordForALevelDecides(t *testing.T) {
	for line, want := range examples {
		assert.Equal(t, want, Of([]byte(line)), line)
	}
}

func FuzzOf(f *testing.F) {
	for line := range examples {
		f.Add(line)
	}
	f.Fuzz(func(t *testing.T, line string) {
		assert.LessOrEqual(t, Of([]byte(line)), Fatal)
		assert.Equal(t, Info, Of([]byte("[INFO] "+line)))
	})
}
