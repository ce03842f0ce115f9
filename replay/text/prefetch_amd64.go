package text

// prefetch asks the processor for as many bytes as a line has, some lines ahead of it. A mapped file comes straight from main memory,
// and what the processor fetches ahead on its own ends with each page. It is a hint: no address faults, mapped or not.
//
//go:noescape
func prefetch(line []byte)
