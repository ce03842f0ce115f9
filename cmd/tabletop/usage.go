package main

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// usageError is a call that could not mean anything; it ends with exit status 2.
type usageError struct{ text string }

func (e *usageError) Error() string { return e.text }

func usagef(format string, args ...any) error { return &usageError{fmt.Sprintf(format, args...)} }

// flagError says what would have been right in place of an unknown flag.
func flagError(c *cobra.Command, err error) error {
	if _, isUnknown := errors.AsType[*pflag.NotExistError](err); isUnknown {
		return usagef("%s: %v; valid: %s", nameOf(c), err, flagNames(c))
	}
	return usagef("%s: %v", nameOf(c), err)
}

// noArguments refuses what is left over after the flags.
func noArguments(c *cobra.Command, args []string) error {
	if len(args) > 0 {
		return usagef("%s: unexpected argument %q; it takes only the flags %s", c.Name(), args[0], flagNames(c))
	}
	return nil
}

// oneScene refuses any number of arguments but one.
func oneScene(c *cobra.Command, args []string) error {
	if len(args) != 1 {
		return usagef("%s: one scene or file is expected, not %d; %s", c.Name(), len(args), listsScenes)
	}
	return nil
}

// unknownCommand refuses an argument of the root, which can only be a mistyped subcommand.
func unknownCommand(root *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	var names []string
	for _, c := range root.Commands() {
		if c.IsAvailableCommand() {
			names = append(names, c.Name())
		}
	}
	return usagef("unknown subcommand %q; valid: %s", args[0], strings.Join(names, ", "))
}

func nameOf(c *cobra.Command) string {
	if !c.HasParent() {
		return "serve"
	}
	return c.Name()
}

func flagNames(c *cobra.Command) string {
	var names []string
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			names = append(names, "--"+f.Name)
		}
	})
	return strings.Join(names, ", ")
}

// flagUsages returns the help for some flags. A switch stands there as "--force", where pflag would write
// "--force[=true|false]".
func flagUsages(flags *pflag.FlagSet) string {
	shown := pflag.NewFlagSet("", pflag.ContinueOnError)
	shown.SortFlags = flags.SortFlags
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Value.Type() == "bool" {
			f = &pflag.Flag{Name: f.Name, Shorthand: f.Shorthand, Usage: f.Usage, Hidden: f.Hidden, Value: switchValue{f.Value}}
		}
		shown.AddFlag(f)
	})
	return shown.FlagUsagesWrapped(helpWidth)
}

// switchValue hides the method IsBoolFlag of a value, by which pflag decides to list true and false.
type switchValue struct{ pflag.Value }
