package logreader

import (
	"bytes"
	"encoding/json"
	"fmt"

	"tabletop/internal/workerproto"
	"tabletop/replay/source"
	"tabletop/scenes"
)

// lesson is the answer to a request "recorded", with its trace.
type lesson struct {
	Answer json.RawMessage `json:"answer"`
	Trace  string          `json:"trace"`
}

// ReadLessons reads the logs of every recorded scene from a recorded.Archive, so that the page can play those scenes without
// the reader of logs. It returns a JSON object that has the answer and the trace under each scene's id.
func ReadLessons(archive []byte) ([]byte, error) {
	files := []source.File{{Size: int64(len(archive)), ReaderAt: bytes.NewReader(archive)}}
	all := map[string]lesson{}
	for _, sc := range scenes.Outlines() {
		if sc.Kind != scenes.Recorded {
			continue
		}
		request := workerproto.Encode(workerproto.Request{Type: "recorded", Scene: sc.ID})
		answer, ndjson := new(Desk).Answer(request, files, nil)
		if ndjson == nil {
			return nil, fmt.Errorf("read the logs of %s: %s", sc.ID, answer)
		}
		all[sc.ID] = lesson{json.RawMessage(answer), string(ndjson)}
	}
	return json.Marshal(all)
}
