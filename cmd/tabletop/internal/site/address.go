package site

import (
	"errors"
	"net/url"
	"strings"
)

// Address is the public URL of a site's folder, with a slash at its end. It is empty if it is unknown.
type Address string

// ParseAddress checks a site's address as a user has typed it.
func ParseAddress(text string) (Address, error) {
	if text == "" {
		return "", nil
	}
	u, err := url.Parse(text)
	isWebAddress := err == nil && (u.Scheme == "https" || u.Scheme == "http") && u.Hostname() != ""
	switch {
	case !isWebAddress:
		return "", errors.New("want a whole web address, such as https://example.org/tabletop/")
	case u.User != nil:
		return "", errors.New("want no user name or password, because every page would show it")
	case strings.ContainsAny(text, "?#") || strings.HasSuffix(u.Path, ".html"):
		return "", errors.New("want the address of the site's folder, without a file name, ? or #")
	}
	return Address(strings.TrimRight(u.String(), "/") + "/"), nil
}

// of returns the URL of a folder of the site, or "" if the site's address is unknown.
func (a Address) of(folder string) string {
	if a == "" {
		return ""
	}
	return string(a) + (&url.URL{Path: folder}).EscapedPath()
}
