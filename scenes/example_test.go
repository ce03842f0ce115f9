package scenes_test

import (
	"fmt"
	"log"

	"tabletop/scenes"
)

// This runs a built-in lesson without and with a cure. [scenes.Parse] reads a scene file of your own.
func Example() {
	scene, err := scenes.Find("kudu-3266")
	if err != nil {
		log.Fatal(err)
	}
	for _, variant := range []string{"default", "read-index"} {
		run, err := scene.Run(scenes.Options{Variant: variant})
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(variant, run.Outcome)
	}
	// Output:
	// default anomaly
	// read-index clean
}
