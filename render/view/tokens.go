package view

import "tabletop/render/view/internal/silhouette"

// Sizes of the visual reference in CSS pixels. Angles and factors that only make sense inside one drawing stay there.
const (
	narrowWidth = 700 // below it a client's words stand under those of the first master

	stageInset   = 32 // inside the stage
	titleTop     = 18 // the line above the stage
	titleTopLong = 10 // one that reaches over the shelves of the upper node

	radius      = silhouette.FullRadius // masters, at most three
	radiusMany  = 34                    // more masters
	radiusPhone = 34
	ringOfMany  = 150 // the circle on which more than three masters stand
	plateOutset = silhouette.PlateOutset

	pillWidth, pillHeight           = 128, 40
	pillPadding                     = 10
	pillDense, pillLeast            = 152, 20 // width with an answer inside, least height
	pillGap                         = 6       // between pills
	leastNamed                      = 40      // from pill to pill on a phone, so that each has its name
	pillWidthPhone, pillHeightPhone = 104, 34

	belowBubble, belowMemory, belowDisk = 52, 88, 114 // tops, from the centre of a bottom node
	aboveMemory, aboveDisk              = -76, -102   // tops, from the centre of a top node
	besideNode                          = 20          // how far from a node's rim its words may start
	sliverWidth, sliverHeight           = 22, 5       // one unread message
	sliverGap                           = 3
	sliversMost                         = 5

	heartbeatRadius = 8
	heartbeatSmall  = 6
	answerWidth     = 34
	answerHeight    = 18
	laneOffset      = 8 // requests and answers of a client run beside each other
	hitRadius       = 22
)
