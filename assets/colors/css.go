package colors

import (
	"fmt"
	"strings"
)

// Hex returns the colour's value in the dark or the light theme, as CSS writes it.
func (c Color) Hex(dark bool) string {
	value := c.In(dark)
	if value.A == 0 {
		return "transparent"
	}
	return fmt.Sprintf("#%02X%02X%02X", value.R, value.G, value.B)
}

// StyleSheet declares every colour as a custom property. Until a script has chosen a theme, the system's applies.
func StyleSheet() string {
	dark, light := declarations(true)+"color-scheme:dark", declarations(false)+"color-scheme:light"
	return ":root{" + dark + "}\n" +
		"[data-theme=light]{" + light + "}\n" +
		"@media (prefers-color-scheme:light){:root:not([data-theme]){" + light + "}}\n"
}

func declarations(dark bool) string {
	var all strings.Builder
	for _, c := range Table[1:] {
		fmt.Fprintf(&all, "--%s:%s;", c.Name, c.Hex(dark))
	}
	return all.String()
}

// OnPaper replaces each var(--name) in CSS with the colour's light value. It is for documents that are printed, or
// pasted into mail and wikis, which drop custom properties.
func OnPaper(css string) string {
	for _, c := range Table[1:] {
		css = strings.ReplaceAll(css, "var(--"+c.Name+")", c.Hex(false))
	}
	return css
}
