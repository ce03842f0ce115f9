package tune

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
)

// widestGap is the most zeros that are written out in order to join two segments.
const widestGap = 1 << 10

// segment is a piece of the memory's first contents.
type segment struct {
	address int
	bytes   []byte
}

// joinSegments joins the data segments that lie close together. Go's linker leaves out runs of zeros, and so writes 100,000
// segments. Their addresses compress much worse than the zeros would. A section of any other form stays as it is.
func joinSegments(data *section) {
	all, ok := parseSegments(data)
	if !ok {
		return
	}
	sorting.SortFunc(all, func(a, b segment) int { return cmp.Compare(a.address, b.address) })
	joined := all[:1]
	for _, s := range all[1:] {
		last := &joined[len(joined)-1]
		switch gap := s.address - last.address - len(last.bytes); {
		case gap < 0: // The order of overlapping segments matters.
			return
		case gap <= widestGap:
			last.bytes = append(append(last.bytes, make([]byte, gap)...), s.bytes...)
		default:
			joined = append(joined, s)
		}
	}
	data.count, data.content = 0, nil
	for _, s := range joined {
		data.add(appendSized(append(appendConstant([]byte{0}, s.address), opEnd), s.bytes))
	}
}

// parseSegments reports false unless there are segments, and each has a constant address.
func parseSegments(data *section) (all []segment, ok bool) {
	r := reader{rest: data.content}
	for range data.count {
		isPlain := r.skip(0, opI32Const)
		address := int(r.signed())
		if !isPlain || !r.skip(opEnd) || address < 0 {
			return nil, false
		}
		all = append(all, segment{address, slices.Clip(r.sized())})
	}
	return all, len(all) > 0 && !r.failed
}
