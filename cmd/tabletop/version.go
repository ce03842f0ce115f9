package main

import (
	"cmp"
	"runtime"
	"runtime/debug"
)

// release is the version of a packaged binary. The linker sets it.
var release string

func printVersion(args []string, s streams) error {
	fs := flags("version")
	rest, err := parse(fs, args)
	if err != nil {
		return err
	}
	if err := noArguments(fs, rest); err != nil {
		return err
	}
	version := release
	if info, ok := debug.ReadBuildInfo(); ok && version == "" {
		version = info.Main.Version // This is the tag, or the date and hash of the commit.
	}
	say(s.out, "tabletop %s %s %s/%s\n", cmp.Or(version, "(devel)"), runtime.Version(), runtime.GOOS, runtime.GOARCH)
	return nil
}
