package main

// The pictures of the README and of the page's manual are exports, except for the sandbox, which is recorded in Chromium.
//go:generate env TABLETOP_LONG=1 go test -tags e2e ./internal/e2e -run RecordTheSandbox -sandbox-gif ../../../../docs/sandbox.gif
//go:generate go run . export soft-state --at 6 --to png --theme light --out ../../docs/soft-state.png
//go:generate go run . export kudu-3266 --at 8 --to png --theme light --out ../../docs/learn.png
//go:generate go run . export ../../engine/calls/testdata/vote-for-older-log.ndjson --to png --theme light --out ../../docs/own-raft.png
//go:generate go run . export kudu-3266 --variant read-index --to cure --theme light --out ../../docs/cure.png
//go:generate go run . export raft-partition --at 5 --to png --theme light --out ../../docs/talk.png
//go:generate go run . export kudu-3266 --at 8 --to png --out ../../docs/talk/stale-answer.png
//go:generate go run . export ../../scenes/recorded/example-lost-tablets --to png --theme light --out ../../docs/incident.png
