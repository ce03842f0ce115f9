package route

import (
	"math"
	"slices"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Way is a path made of straight segments between its points.
type Way []draw.Point

// Length returns how long the way is.
func (w Way) Length() (sum float32) {
	for i := 1; i < len(w); i++ {
		sum += paint.Distance(w[i-1], w[i])
	}
	return sum
}

// At returns the point at the given distance along the path, and the direction of the path at that point.
func (w Way) At(length float32) (at, toward draw.Point) {
	for len(w) > 2 {
		segment := paint.Distance(w[0], w[1])
		if segment >= length && segment > 0 {
			break
		}
		w, length = w[1:], length-segment
	}
	toward = paint.Direction(w[0], w[1])
	return w[0].Add(toward.X*length, toward.Y*length), toward
}

// Distance returns how far a point is from the way.
func (w Way) Distance(at draw.Point) float32 {
	least := float32(math.MaxFloat32)
	for i := 1; i < len(w); i++ {
		least = min(least, paint.Segment{From: w[i-1], To: w[i]}.Distance(at))
	}
	return least
}

// UpTo returns the first part of the path, cut off at the given length.
func (w Way) UpTo(length float32) Way {
	prefix := Way{w[0]}
	for i := 1; i < len(w); i++ {
		segment := paint.Distance(w[i-1], w[i])
		if segment >= length {
			return append(prefix, paint.Between(w[i-1], w[i], length/segment))
		}
		length -= segment
		prefix = append(prefix, w[i])
	}
	return prefix
}

// Reversed reverses the path in place, and returns it.
func (w Way) Reversed() Way {
	slices.Reverse(w)
	return w
}

// Curve returns a cubic Bézier curve from a to d.
func Curve(a, b, c, d draw.Point) Way {
	const segments = 20
	w := make(Way, segments+1)
	for i := range w {
		t := float32(i) / segments
		ab, bc, cd := paint.Between(a, b, t), paint.Between(b, c, t), paint.Between(c, d, t)
		w[i] = paint.Between(paint.Between(ab, bc, t), paint.Between(bc, cd, t), t)
	}
	return w
}

// Rounded returns a path through the points, with its corners rounded.
func Rounded(points ...draw.Point) Way {
	const radius, segments = 14, 5
	points = slices.Compact(points)
	w := Way{points[0]}
	for i := 1; i+1 < len(points); i++ {
		corner := points[i]
		towards := func(other draw.Point) draw.Point {
			return paint.Between(corner, other, min(0.45, radius/paint.Distance(corner, other)))
		}
		from, to := towards(points[i-1]), towards(points[i+1])
		for k := range segments + 1 {
			t := float32(k) / segments
			w = append(w, paint.Between(paint.Between(from, corner, t), paint.Between(corner, to, t), t))
		}
	}
	return append(w, points[len(points)-1])
}
