package text

import "bytes"

// WithoutMiddle cuts an error to at most so many bytes. It keeps a third from the beginning and two thirds from the end, where the
// innermost error of a chain stands.
func WithoutMiddle(message []byte, most int) []byte {
	const gap = " … "
	if len(message) <= most {
		return message
	}
	room := max(0, most-len(gap))
	head, tail := message[:room/3], message[len(message)-(room-room/3):]
	if blank := bytes.LastIndexByte(head, ' '); blank > len(head)/2 {
		head = head[:blank]
	}
	if blank := bytes.IndexByte(tail, ' '); blank < len(tail)/2 {
		tail = tail[blank+1:]
	}
	return bytes.Join([][]byte{bytes.ToValidUTF8(head, nil), bytes.ToValidUTF8(tail, nil)}, []byte(gap))
}
