package clientcard

import (
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/text/eventtext"
)

// OfWriters returns the progress and the problems of a client that keeps writing to tablets.
func OfWriters(c *viewmodel.Client, writers []viewmodel.Writer) (rows []Row) {
	progress, trouble := eventtext.Writers(c.Frame.Trace(), writers)
	if progress != "" && trouble == "" && c.OpensAreStuck() {
		progress, trouble = "writes go on", eventtext.OpensAreStuck
	}
	if progress != "" {
		rows = append(rows, Remark(progress, part.Quiet))
	}
	if trouble != "" {
		rows = append(rows, Remark(trouble, part.Alarm))
	}
	return rows
}

// OfWorkload returns the row of a client with any other workload: its trouble, or else some words on its progress.
func OfWorkload(c *viewmodel.Client, progress string) []Row {
	if trouble := eventtext.Unserved(c); trouble != "" {
		return []Row{Remark(trouble, part.Alarm)}
	}
	return []Row{Remark(progress, part.Quiet)}
}
