package paint

// These sizes are shared by the stage and the lanes. They are in CSS pixels.
const (
	PhoneWidth                                 = 480 // PhoneWidth is the largest width that uses the narrow layout.
	Margin                                     = 24  // Margin is the outer margin.
	Edge                                       = 8   // Edge is the minimum distance between text and the edge of the canvas.
	strokeRule                                 = 1
	StrokeChip                                 = 1.5
	StrokeLink                                 = 2
	StrokeArc                                  = 3
	Casing                                     = 2 // Casing is how much wider than a coloured line its dark outline is.
	BubbleHeight, bubblePadding, bubbleRadius  = 26, 10, 8
	ChipHeight, chipPadding, chipRadius        = 24, 7, 5
	RowHeight                                  = 22
	tagHeight, tagPadding, tagRadius           = 17, 5, 3
	LineHeight                                 = 18
	WordGap                                    = 8
	TagGap                                     = 6
	SizeSmall, SizeLabel, SizeBubble, SizePill = 13, 13, 14, 15
	SheetWidth, SheetHeight                    = 11, 10 // These are the dimensions of the symbol for a tablet report.
)
