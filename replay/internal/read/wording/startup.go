package wording

import "regexp"

var startupCheck = regexp.MustCompile(`^(?:jemalloc shared library could not be preloaded|JMX is not enabled|` +
	`The JVM is not configured to stop|Maximum number of memory map areas|Cassandra server running in degraded mode)`)

// IsStartupCheck reports whether a warning is one that Cassandra writes only as it starts, when it checks its setup.
func IsStartupCheck(message string) bool { return startupCheck.MatchString(message) }
