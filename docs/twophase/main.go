// Command twophase simulates a two-phase commit with Tabletop's exported API alone. It runs a scene file, hunts it over a thousand
// seeds, and writes the trace of the scene's own seed.
//
//	go run . blocked.scene blocked.ndjson
package main

import (
	"bytes"
	"fmt"
	"os"

	"tabletop/engine/trace"
	"tabletop/scenes"
)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: twophase FILE.scene TRACE.ndjson")
		os.Exit(2)
	}
	if err := run(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(sceneFile, traceFile string) error {
	text, err := os.ReadFile(sceneFile)
	if err != nil {
		return err
	}
	scene, err := scenes.ParseWith(sceneFile, text, system)
	if err != nil {
		return err
	}
	one, err := scene.Run(scenes.Options{})
	if err != nil {
		return err
	}
	for _, stop := range one.Stops {
		fmt.Println(stop.Caption, stop.Instead)
	}
	fmt.Printf("seed %d: %s, as documented: %t\n", one.Seed, one.Outcome, one.AsDocumented)

	var tally scenes.Tally
	for seed := range uint64(1000) {
		sample, err := scene.Measure(scenes.Options{Seed: seed + 1})
		if err != nil {
			return err
		}
		tally.Add(sample)
	}
	fmt.Printf("%d seeds: %d clean, %d with a timeout, %d not linearizable\n", tally.Runs, tally.Clean, tally.Timeouts, tally.NotLinearizable)

	var out bytes.Buffer
	if err := trace.Write(&out, one.Trace); err != nil {
		return err
	}
	return os.WriteFile(traceFile, out.Bytes(), 0o644)
}
