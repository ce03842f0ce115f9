package wasmbuild

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAwayFromATerminalEachQuarterOfAPhaseIsOneLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		j := newJob(nil)
		j.printTo = &log
		go func() {
			for percent := range 100 {
				j.advance(percent)
				time.Sleep(time.Second)
			}
			for _, file := range []string{MainFile, WorkerFile} {
				j.publish(file, nil)
				time.Sleep(10 * time.Second)
			}
			j.end(nil)
		}()
		_, err := j.Wait()
		require.NoError(t, err)
		assert.Equal(t, `building the page: compiling the simulator
building the page: compiling the simulator, 25 %
building the page: compiling the simulator, 50 %
building the page: compiling the simulator, 75 %
building the page: lessons run, now compiling the reader of logs
building the page: logs can be read, now saving for the next start
built the page in 120 s
`, log.String())
	})
}
