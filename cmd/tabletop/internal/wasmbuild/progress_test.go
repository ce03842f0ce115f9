package wasmbuild

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAwayFromATerminalEachPhaseIsOneLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		j := newJob(nil)
		j.progress, j.began = &log, time.Now()
		go func() {
			for percent := range 100 {
				j.advance(float64(percent) / 100)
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
		assert.Equal(t, `building the page: compiling the simulator, which can take some minutes
building the page: the simulator is ready, now the reader of logs
building the page: all is compiled, now saving it for the next start
built the page in 120 s
`, log.String())
	})
}
