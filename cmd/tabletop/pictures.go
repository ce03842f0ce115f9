package main

// The pictures of the README and of the page's manual are exports.
//go:generate go run . export ../../docs/rebuild.scene --to gif --out ../../docs/rebuild.gif
//go:generate go run . export kudu-3266 --at 8 --to png --out ../../docs/learn.png
//go:generate go run . export ../../engine/calls/testdata/vote-for-older-log.ndjson --to png --out ../../docs/own-raft.png
