package kudu_test

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"tabletop/internal/testkit/testsize"
	"tabletop/replay/kudu"
	"tabletop/replay/text"
)

// A brief sink keeps the same statements whether its log is read in order, when the parser passes over what was told
// before, or each line alone by a parser that knows nothing.
func TestWhatIsToldAgainIsLeftOutTheSame(t *testing.T) {
	var passed int
	property := func(t *rapid.T) {
		few := rapid.SliceOfN(rapid.Custom(masterLine), 1, 6).Draw(t, "few")
		lines := rapid.SliceOfN(rapid.SampledFrom(few), 1, 60).Draw(t, "lines")
		for _, i := range rapid.SliceOfN(rapid.IntRange(0, len(lines)-1), 0, 3).Draw(t, "fatal") {
			lines[i] = append([]byte{'F'}, lines[i][1:]...)
		}
		for _, i := range rapid.SliceOfN(rapid.IntRange(0, len(lines)-1), 0, 8).Draw(t, "changed") {
			lines[i] = almost(t, lines[i])
		}
		passed += leftOut(t, lines)
	}
	for range map[bool]int{false: 1, true: 5}[testing.Short()] { // rapid then makes a fifth of its checks, too few for the count below
		testsize.Check(t, property)
	}
	require.Greater(t, passed, testsize.Choose(t, 20, 100))
}

// almost returns a line with another number, thread or end.
func almost(t *rapid.T, line []byte) []byte {
	number := rapid.SampledFrom([]string{"", "3", "x", "1234567", "12345678", "123456789", "12345678901234567890"}).Draw(t, "number")
	change := rapid.SampledFrom([][2]string{
		{"from 1", "from " + number}, {"to 2", "to " + number}, {"current_term: 1", "current_term: " + number},
		{" 7 ", " 7" + number + " "}, {" 7 ", "   7 "},
		{"\n", "\r\n"}, {"\n", " pending_config {\n"}, {"\n", "I20261121 05:04:17.000002 8 flags.cc:1] Enabled unsafe flag: x\n"},
	}).Draw(t, "change")
	return bytes.Replace(line, []byte(change[0]), []byte(change[1]), 1)
}

// leftOut compares what is kept both ways and returns how many statements are not.
func leftOut(t require.TestingT, lines [][]byte) int {
	inOrder, alone := text.NewSink(), text.NewSink()
	inOrder.Brief, alone.Brief = true, true
	log := bytes.Join(lines, nil)
	cut := len(bytes.Join(lines[:len(lines)/2], nil)) // the second region begins there
	kudu.Dialect{}.Parse(text.Region{Bytes: log[:cut], Own: cut, First: true}, inOrder)
	inOrder.Begin(int64(cut))
	kudu.Dialect{}.Parse(text.Region{Bytes: log[cut:], Own: len(log) - cut, Last: true}, inOrder)
	at, stated := 0, 0
	for i, line := range lines {
		part := text.NewSink()
		kudu.Dialect{}.Parse(text.Region{Bytes: line, Own: len(line), First: i == 0, Last: true}, part)
		alone.Begin(int64(at))
		for _, st := range part.Statements {
			alone.State(st)
		}
		alone.Lines, alone.Cut, alone.Keys = alone.Lines+part.Lines, alone.Cut+part.Cut, append(alone.Keys, part.Keys...)
		at += len(line)
		stated += len(part.Statements)
	}
	for i := range inOrder.Statements {
		inOrder.Statements[i].Warning = 0 // only the sink that a dialect warns has them
	}
	if inOrder.Files > 0 { // a line alone does not know in which of several joined files it stands
		return 0
	}
	require.Equal(t, alone.Statements, inOrder.Statements)
	require.Equal(t, alone.Cut, inOrder.Cut)
	require.Equal(t, alone.Keys, inOrder.Keys)
	require.Equal(t, inOrder.Keys, cutAnywhere(log).Keys)
	return stated - len(inOrder.Statements)
}

// cutAnywhere reads a log in regions of one line each: what a message goes on with is a line of its own there.
func cutAnywhere(log []byte) *text.Sink {
	s := text.NewSink()
	for at := 0; at < len(log); {
		own := len(log) - at
		if n := bytes.IndexByte(log[at:], '\n'); n >= 0 {
			own = n + 1
		}
		s.Begin(int64(at))
		kudu.Dialect{}.Parse(text.Region{Bytes: log[at:], Own: own, First: at == 0, Last: true}, s)
		at += own
	}
	return s
}

// A report that differs only in whom it names, and a dump without an end, which is counted each time.
func TestWhatIsAlmostToldAgain(t *testing.T) {
	report := func(tablet, server, leader byte) []byte {
		return fmt.Appendf(nil, "I20261121 05:04:17.000001 7 catalog_manager.cc:5331] T %s P %s reported cstate change: term changed "+
			"from 1 to 2. New cstate: current_term: 2 leader_uuid: \"%s\" committed_config { }\n", bytes.Repeat([]byte{tablet}, 32),
			bytes.Repeat([]byte{server}, 32), bytes.Repeat([]byte{leader}, 32))
	}
	a := report('a', 'b', 'c')
	require.Equal(t, 4, leftOut(t, [][]byte{a, a, a, report('a', 'b', 'd'), report('a', 'd', 'c'), report('d', 'b', 'c'), a, a}))
	endless := []byte("I20261121 05:04:17.000001 7 sys_catalog.cc:454] T t P p [sys.catalog]: SysCatalogTable state changed. Reason: x. " +
		"Latest consensus state: current_term: 2 leader_uuid: \"p\" committed_config { peers {\n")
	require.Equal(t, 3, leftOut(t, [][]byte{endless, endless, endless, endless}))
}

// The byte that made a message dull is a carriage return, and ends the next line.
func TestADullBeginningThatIsLongerThanTheMessage(t *testing.T) {
	const begins = "I20261121 05:04:12.000000 1 consensus_queue.cc:3] T t P p [LEADER]: \r"
	require.Zero(t, leftOut(t, [][]byte{[]byte(begins + "x\n"), []byte(begins + "\n")}))
}

// masterLine draws a line of a master's: reports of a few tablets and dumps of its own group, some of them odd.
func masterLine(t *rapid.T) []byte {
	const one, other = "77cdf8ff9ea64dc1b1ef747d764d7080", "8326fd6e78e84f4bb9efad9554a558a6"
	uuid := func(name string) string {
		return rapid.SampledFrom([]string{one, one, one, one, other, other, "short", "77cdf8ff9ea64dc1-1ef747d764d7080"}).Draw(t, name)
	}
	term := rapid.IntRange(1, 2).Draw(t, "term")
	state := fmt.Sprintf(`current_term: %d leader_uuid: "%s" committed_config { opid_index: -1 peers { permanent_uuid: "%s" `+
		`member_type: VOTER last_known_addr { host: "m" port: 1 } } }`, term, uuid("leader"), uuid("peer"))
	var site, message string
	switch rapid.IntRange(0, 10).Draw(t, "kind") {
	case 0, 1, 2:
		site = "catalog_manager.cc:5331"
		message = fmt.Sprintf("T %s P %s reported cstate change: %s. New cstate: %s", uuid("tablet"), uuid("server"),
			rapid.SampledFrom([]string{"term changed from 1 to 2", "term changed from 1 to 2",
				"config changed from index 1 to 2", "now has a pending config",
				"leader changed from <none> to x"}).Draw(t, "diff"), state)
	case 3, 4, 5:
		site = "sys_catalog.cc:454"
		message = fmt.Sprintf("T %s P %s [sys.catalog]: SysCatalogTable state changed. Reason: Peer health change. "+
			"Latest consensus state: %s", uuid("tablet"), uuid("server"), state)
	case 6, 7:
		site = "raft_consensus.cc:3037"
		message = fmt.Sprintf("T %s P %s [term %d FOLLOWER]: %s", uuid("tablet"), uuid("server"), term, rapid.SampledFrom([]string{
			"Advancing to term 2", "Replica received consensus request: caller_uuid: ", "Replica starting. Triggering 1", "R"}).Draw(t, "words"))
	case 8:
		site = "consensus_queue.cc:1110"
		message = fmt.Sprintf("T %s P %s [LEADER]: %s", uuid("tablet"), uuid("server"), rapid.SampledFrom([]string{
			"Updated watermarks from 7", "Queue going to LEADER mode. State: Current term: 7,", "U"}).Draw(t, "words"))
	case 9:
		site = "negotiation.cc:331"
		message = "Failed RPC negotiation. Trace:\n1121 05:04:46.025208 (+     9us) negotiation.cc:322] " + rapid.SampledFrom([]string{
			"Begin\nLog file created at: 2026/11/21 05:04:17", "Beginning negotiation",
			"Negotiation complete: Timed out: client connection to 127.0.2.12:7051: received 0 of 4",
			"Beginning\nI20261121 05:04:17.000001 8 sys_catalog.cc:454] x", "Begin\r\nI20261121 05:04:17.000001 8 flags.cc:1]\r",
			"Begin\n1121 05:04:46.025208 (+ 9us) a.cc:1] I20261121 05:04:17.000001 8 sys_catalog.cc:454] x"}).Draw(t, "trace")
	case 10: // another header in the same line
		site = "catalog_manager.cc:5331"
		message = "T " + one + " P " + other + " reported I20261121 05:04:17.000001 9 raft_consensus.cc:3037] T " + one + " P " +
			uuid("server") + " [term 1 FOLLOWER]: Advancing to term 2"
	}
	if rapid.IntRange(0, 9).Draw(t, "cut") == 0 {
		message = message[:rapid.IntRange(0, len(message)).Draw(t, "at")]
	}
	return fmt.Appendf(nil, "I20261121 05:04:17.000001 7 %s] %s\n", site, message)
}
