package slide_test

import (
	"fmt"
	"log"

	"tabletop/assets"
	"tabletop/render/slide"
	"tabletop/scenes"
)

// This draws a stop of a lesson. Package image/png can save the picture.
func Example() {
	scene, err := scenes.Find("raft-partition")
	if err != nil {
		log.Fatal(err)
	}
	run, err := scene.Run(scenes.Options{})
	if err != nil {
		log.Fatal(err)
	}
	story := slide.Story{Trace: run.Trace, Title: scene.Title}
	for i, event := range run.StopEvents() {
		story.Stops = append(story.Stops, slide.Stop{Event: event, Caption: run.Stops[i].Caption})
		story.Shown = append(story.Shown, run.Stops[i].Focus())
	}
	place, err := story.Place("5")
	if err != nil {
		log.Fatal(err)
	}
	picture := slide.Picture(&story, place, assets.Light())
	fmt.Println(picture.Bounds().Size())
	// Output: (1920,1080)
}
