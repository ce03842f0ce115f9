//go:build !unix && !js

package bench

import "time"

// processorTime returns the time of day: what processors do for one process is not to be had here.
func processorTime() time.Duration { return time.Duration(time.Now().UnixNano()) }
