package source_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/source"
)

// docker writes lines as Docker's json-file keeps them.
func docker(lines []byte) []byte {
	var out bytes.Buffer
	for line := range bytes.Lines(lines) {
		text, _ := json.Marshal(string(line))
		fmt.Fprintf(&out, `{"log":%s,"stream":"stderr","time":"2026-11-21T05:04:17.972628123Z"}`+"\n", text)
	}
	return out.Bytes()
}

// kubernetes writes lines as a node of Kubernetes keeps them.
func kubernetes(lines []byte) []byte {
	var out bytes.Buffer
	for line := range bytes.Lines(lines) {
		fmt.Fprintf(&out, "2026-11-21T05:04:17.972628123Z stderr F %s", line)
	}
	return out.Bytes()
}

// A container's log is read as the container wrote it, each line in its place.
func TestWrappedLines(t *testing.T) {
	const at = `"time":"2026-11-21T05:04:17Z"}` + "\n"
	for _, c := range []struct{ name, file, want string }{
		{"Docker", `{"log":"a \"b\" \\ \u003c\t\u00e9\ud83d\ude00\ufffd\n","stream":"stdout",` + at, "a \"b\" \\ <\té😀\ufffd\n"},
		{"copied with spaces", `{"log": "a ", "stream": "stderr", ` + at + `{"log": "x\n", "stream": "stdout", ` + at + `{"log": "b\n", "stream": "stderr", ` + at, "a b\nx\n\n"},
		{"a terminal's line", `{"log":"a\r\n","stream":"stdout",` + at, "a\r\n"},
		{"Docker, cut and mixed", `{"log":"a ","stream":"stderr",` + at + `{"log":"x\n","stream":"stdout",` + at +
			`{"log":"b ","stream":"stderr",` + at + `{"log":"c\n","stream":"stderr",` + at + `{"log":"d\n","stream":"stderr",` + at, "a b c\nx\n\n\nd\n"},
		{"with labels", `{"log":"a\n","stream":"stderr","attrs":{"tag":"m1"},` + at, "a\n"},
		{"a newline in the middle", `{"log":"a\nb\u000ac\n","stream":"stdout",` + at, "a b c\n"},
		{"still being written", `{"log":"a\n","stream":"stdout",` + at + `{"log":"b\`, "a\nb"},
		{"Kubernetes", "2026-11-21T05:04:17.97Z stderr F a\n2026-11-21T05:04:17.97+01:00 stdout F \n2026-11-21T05:04:17.97Z stdout F b\n", "a\n\nb\n"},
		{"Kubernetes, cut and mixed", "2026-11-21T05:04:17.97Z stderr P a \n2026-11-21T05:04:17.97Z stdout P x \n" +
			"2026-11-21T05:04:17.97Z stderr F b\n2026-11-21T05:04:17.97Z stdout F y\n", "a b\nx y\n\n\n"},
		{"journalctl -o json", `{"__CURSOR":"s=1;i=2","MESSAGE":"a \"b\"","_HOSTNAME":"m1","PRIORITY":"6","_PID":"81","SYSLOG_IDENTIFIER":"etcd"}` + "\n" +
			`{"_HOSTNAME":"m1","MESSAGE":[27,91,48,109,120],"_PID":"81"}` + "\n" + `{"_HOSTNAME":"m1","MESSAGE":"c"}` + "\n",
			"m1 etcd[81]: a \"b\"\nm1 | x\nm1 | c\n"},
		{"Elasticsearch", `{"_source": {"host": {"name": "n1"}, "log": {"offset": 3}, "kubernetes": {"pod": {"uid": "u", "name": "etcd-0"}}, "message": "a", "tags": ["x", "y"]}}` + "\n",
			"etcd-0 | a\n"},
		{"Fluent Bit", `{"log":"a\n","stream":"stderr","kubernetes":{"pod_name":"etcd-0","host":"n1"}}` + "\n", "etcd-0 | a\n"},
		{"logcli -o jsonl", `{"labels":{"host":"n1"},"line":"{\"msg\":\"a\"}","timestamp":"2026-11-21T05:04:17Z"}` + "\n", "n1 | {\"msg\":\"a\"}\n"},
		{"cut short", `{"host":"n1","message":"a"}` + "\n" + `{"host":"n1","message":"b`, "n1 | a\nn1 | b"},
		{"tabs", "{\"host\":\t\"n1\",\t\"message\":\"a\"}\n", "n1 | a\n"},
		{"a place in a list", `{"resources":["}",{"host":"n1"}],"message":"a","errors":[{"message":"b"}]}` + "\n", "n1 | a\n"},
		{"etcd's own", `{"level":"info","msg":"a","host":"n1"}` + "\n", `{"level":"info","msg":"a","host":"n1"}` + "\n"},
		{"one line of somebody else", "rotated\n2026-11-21T05:04:17.97Z stderr F a\n2026-11-21T05:04:17.97Z stderr F b\n", "rotated\na\nb\n"},
		{"no container's", "2026-11-21T05:04:17.97Z I1121 a\n", "2026-11-21T05:04:17.97Z I1121 a\n"},
	} {
		for _, keep := range []int64{0, 1} {
			entries, skipped := open(source.Limits{Keep: keep}, file("x", []byte(c.file)))
			require.Empty(t, skipped, c.name)
			require.Len(t, entries, 1, c.name)
			assert.Equal(t, c.want, content(t, entries[0]), c.name)
		}
	}
}

// What a container writes counts for no limit of what may be unpacked, and is read also when it is too big to be kept. A long
// line is joined as far as it is looked at, and moves none behind it.
func TestWrappedLogs(t *testing.T) {
	body := append(log(20_000), "end\n"...)
	for name, packed := range map[string][]byte{"docker": docker(body), "kubernetes": kubernetes(body), "docker, gzip": gz(docker(body))} {
		for _, l := range []source.Limits{{}, {Keep: 1}, {KeepEntry: 1000, EntryBytes: 100_000}} {
			if strings.Contains(name, "gzip") && l.EntryBytes > 0 {
				continue
			}
			entries, skipped := open(l, file("x", packed))
			require.Empty(t, skipped, name)
			require.Equal(t, string(body), content(t, entries[0]), name)
		}
	}
	piece := "2026-11-21T05:04:17.97Z stderr P " + strings.Repeat("x", 16<<10) + "\n"
	entries, _ := open(source.Limits{}, file("x", []byte(strings.Repeat(piece, 100)+"2026-11-21T05:04:17.97Z stderr F end\nlast\n")))
	lines := strings.Split(content(t, entries[0]), "\n")
	require.Len(t, lines, 103)
	require.Len(t, lines[0], 1<<20)
	require.Equal(t, "last", lines[101])
}

// Whatever stands in a file, its lines keep their numbers, and what Docker would have made of it is read back.
func FuzzWrapped(f *testing.F) {
	f.Add("a\nb \"c\"\n\x00é", true)
	f.Add(string(docker(log(3))), false)
	f.Add(`{"_HOSTNAME":"m","MESSAGE":"a\u00e9\n","_PID":"1","SYSLOG_IDENTIFIER":"e"}`, false)
	f.Add(`{"pod":{"name":"m"},"message":"\`, false)
	f.Add(string(kubernetes(log(3)))+"2026-11-21T05:04:17.97Z stderr P \n2026-11-21T05:04:17.97Z stdout P y\n", false)
	f.Fuzz(func(t *testing.T, s string, asDocker bool) {
		if asDocker {
			s = strings.ToValidUTF8(s, "") + "\n"
			got, err := io.ReadAll(iotest.OneByteReader(source.Unwrapping(bytes.NewReader(docker([]byte(s))))))
			require.NoError(t, err)
			require.Equal(t, s, string(got))
			return
		}
		got, err := io.ReadAll(source.Unwrapping(iotest.HalfReader(strings.NewReader(s))))
		require.NoError(t, err)
		require.Equal(t, strings.Count(s, "\n"), bytes.Count(got, []byte{'\n'}))
		require.LessOrEqual(t, len(got), len(s))
	})
}
