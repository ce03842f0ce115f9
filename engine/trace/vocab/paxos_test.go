package vocab_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace/vocab"
)

func TestTheTextsOfARingReadBack(t *testing.T) {
	electorate := vocab.Electorate{Natural: []string{"a", "b"}, Pending: []string{"c"}, Token: -34}
	assert.Equal(t, "a b + c (token -34)", electorate.String())
	gotElectorate, _ := vocab.ParseElectorate(electorate.String())
	assert.Equal(t, electorate, gotElectorate)

	round := vocab.Round{Ballot: 2, Quorum: 2, Asked: []string{"a", "b"}}
	assert.Equal(t, "ballot 2: 2 of a b", round.String())
	gotRound, _ := vocab.ParseRound(round.String())
	assert.Equal(t, round, gotRound)

	token, _ := vocab.ParseToken("NORMAL at -3")
	assert.Equal(t, vocab.Token{vocab.StatusNormal, -3}, token)

	for _, c := range [][2]string{{"accepted/7", "v=1 (key=7, ballot 3)"}, {vocab.KeyAccepted, "v=1 (key=7 ck=1, ballot 3)"}} {
		cell, _ := vocab.ParseAcceptorCell(c[0], c[1])
		assert.Equal(t, vocab.AcceptorCell{vocab.Accepted, "7", 3, "v=1"}, cell)
	}
	assert.Equal(t, "prepare", vocab.WithoutVerb(vocab.WithVerb("prepare", "PAXOS2_PREPARE_REQ")))
	assert.Equal(t, "open a (b)", vocab.WithoutVerb("open a (b)"))
}

func FuzzTheTextsOfARing(f *testing.F) {
	for _, text := range []string{"a b + c (token -34)", "ballot 2: 2 of a b",
		"NORMAL at -3", "v=1 (key=7, ballot 3)", "x (A_B)", "AException: b"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if r, ok := vocab.ParseRound(text); ok {
			again, _ := vocab.ParseRound(r.String())
			assert.Equal(t, r, again)
		}
		if token, ok := vocab.ParseToken(text); ok {
			again, _ := vocab.ParseToken(token.String())
			assert.Equal(t, token.Token, again.Token)
		}
		vocab.ParseElectorate(text)
		vocab.ParseAcceptorCell(vocab.KeyPromised, text)
		vocab.ParseAcceptorCell(vocab.KeyCommitted, text)
		assert.LessOrEqual(t, len(vocab.WithoutVerb(text)), len(text))
		assert.Equal(t, text == "", vocab.ShortResult(text) == "")
	})
}
