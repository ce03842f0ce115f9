package kudu

import (
	"encoding/binary"

	"tabletop/replay/internal/read/message"
)

// key tells the line from others of the same time: by the thread, the place in the source, the message's length, its
// first and its last 32 bytes.
func (h *header) key() uint64 {
	k := h.site.key + h.tid*mix0 + uint64(len(h.msg))*mix1
	if len(h.msg) < 32 {
		return message.Hash(k, h.msg)
	}
	first, last := (*[32]byte)(h.msg), (*[32]byte)(h.msg[len(h.msg)-32:])
	return fold(k, low(first[:])*mix0+low(first[8:])*mix1+low(first[16:])*mix2+low(first[24:])*mix3+ // no product waits for another one
		low(last[:])*mix4+low(last[8:])*mix5+low(last[16:])*mix6+low(last[24:])*mix7)
}

// Any odd numbers whose bits look like chance.
const (
	mix0 = 0x9e3779b97f4a7c15
	mix1 = 0xbf58476d1ce4e5b9
	mix2 = 0x94d049bb133111eb
	mix3 = 0xd6e8feb86659fd93
	mix4 = 0xa0761d6478bd642f
	mix5 = 0xe7037ed1a0b428db
	mix6 = 0x8ebc6af09c88c6e3
	mix7 = 0x589965cc75374cc3
)

// low returns the next eight bytes with the upper ones folded into the lower: a product carries nothing downwards.
func low(b []byte) uint64 {
	w := binary.LittleEndian.Uint64(b)
	return w ^ w>>32
}

// fold takes a word into a hash. WebAssembly has no product of 128 bits, the usual way, so it is one of 64 whose upper half
// is folded back.
func fold(k, word uint64) uint64 {
	k = (k ^ word) * mix0
	return k ^ k>>32
}
