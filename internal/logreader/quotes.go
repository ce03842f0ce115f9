package logreader

import (
	"tabletop/engine/trace"
	"tabletop/internal/export/playback"
	"tabletop/replay"
	"tabletop/scenes"
)

// quotes returns the log lines to show at the stops that the page builds itself, by cluster and event. Those are the
// stops of a recorded scene in each of its variants, and the stops that show Kudu copying tablets.
func quotes(made *replay.Import, scene string) map[int]map[trace.EventID][]trace.LogLine {
	all := map[int]map[trace.EventID][]trace.LogLine{}
	for cluster, events := range stopEvents(made, scene) {
		all[cluster] = map[trace.EventID][]trace.LogLine{}
		for i, lines := range made.Quotes(cluster, events) {
			all[cluster][events[i]] = lines
		}
	}
	return all
}

func stopEvents(made *replay.Import, scene string) map[int][]trace.EventID {
	byCluster := map[int][]trace.EventID{}
	for _, c := range made.Report.Copies {
		target := made.Trace.Lookup(c.Target)
		if target == 0 {
			continue
		}
		if cluster := made.Trace.Node(target).Cluster; byCluster[cluster] == nil && made.Report.MainIncident(cluster) < 0 {
			own, _ := made.Trace.OfCluster(cluster)
			byCluster[cluster] = playback.CopyEvents(own)
		}
	}
	if scene == "" {
		return byCluster
	}
	sc, err := scenes.Find(scene)
	if err != nil { // The front page's example logs have no scene, and so no scene's stops.
		return byCluster
	}
	for _, v := range sc.Variants {
		run, err := sc.Play(made.Trace, v.ID)
		if err != nil { // The page plays the scene too, and reports the error.
			continue
		}
		for _, stop := range run.Stops {
			byCluster[v.Cluster()] = append(byCluster[v.Cluster()], stop.Event)
		}
	}
	return byCluster
}
