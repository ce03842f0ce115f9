package replay_test

import (
	"bytes"
	"fmt"
	"log"
	"os"

	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/source"
)

// This reads the logs of three members of etcd, and prints the cause of the worst incident.
func Example() {
	var files []source.File
	for _, name := range []string{"m1.log", "m2.log", "m3.log"} {
		text, err := os.ReadFile("../scenes/recorded/etcd-slow-disk-recorded/" + name)
		if err != nil {
			log.Fatal(err)
		}
		files = append(files, source.File{Name: name, Size: int64(len(text)), ReaderAt: bytes.NewReader(text)})
	}
	imported, err := replay.Read(files, formats.All())
	if err != nil {
		log.Fatal(err)
	}
	for _, incident := range imported.Report.Incidents {
		if incident.Main {
			fmt.Println(incident.Cause.Kind, incident.Cause.Evidence)
		}
	}
	// Output: slow-disk stated
}
