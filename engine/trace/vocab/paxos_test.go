package vocab

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheTextsOfARingReadBack(t *testing.T) {
	electorate := Electorate{Natural: []string{"a", "b"}, Pending: []string{"c"}, Token: -34}
	assert.Equal(t, "a b + c (token -34)", electorate.String())
	gotElectorate, _ := ParseElectorate(electorate.String())
	assert.Equal(t, electorate, gotElectorate)

	round := Round{Ballot: 2, Quorum: 2, Asked: []string{"a", "b"}}
	assert.Equal(t, "ballot 2: 2 of a b", round.String())
	gotRound, _ := ParseRound(round.String())
	assert.Equal(t, round, gotRound)

	token, _ := ParseToken("NORMAL at -3")
	assert.Equal(t, Token{StatusNormal, -3}, token)

	for _, c := range [][2]string{{"accepted/7", "v=1 (key=7, ballot 3)"}, {KeyAccepted, "v=1 (key=7 ck=1, ballot 3)"}} {
		cell, _ := ParseAcceptorCell(c[0], c[1])
		assert.Equal(t, AcceptorCell{Accepted, "7", 3, "v=1"}, cell)
	}
	assert.Equal(t, "prepare", WithoutVerb(WithVerb("prepare", "PAXOS2_PREPARE_REQ")))
	assert.Equal(t, "open a (b)", WithoutVerb("open a (b)"))
}

func FuzzTheTextsOfARing(f *testing.F) {
	for _, text := range []string{"a b + c (token -34)", "ballot 2: 2 of a b",
		"NORMAL at -3", "v=1 (key=7, ballot 3)", "x (A_B)", "AException: b"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if r, ok := ParseRound(text); ok {
			again, _ := ParseRound(r.String())
			assert.Equal(t, r, again)
		}
		if token, ok := ParseToken(text); ok {
			again, _ := ParseToken(token.String())
			assert.Equal(t, token.Token, again.Token)
		}
		ParseElectorate(text)
		ParseAcceptorCell(KeyPromised, text)
		ParseAcceptorCell(KeyCommitted, text)
		assert.LessOrEqual(t, len(WithoutVerb(text)), len(text))
		assert.Equal(t, text == "", ShortResult(text) == "")
	})
}
