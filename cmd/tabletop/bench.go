package main

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/cmd/tabletop/internal/bench"
)

func benchmark(args []string, s streams) error {
	set := flags("bench")
	list := set.Bool("list", false, "list the benchmarks instead of running them")
	asJSON := set.Bool("json", false, "print the figures as JSON")
	tiny := set.Bool("tiny", false, "internal: use the smallest inputs, to test the benchmarks themselves")
	names, err := parse(set, args)
	if err != nil {
		return err
	}
	rows, err := chosenRows(names)
	if err != nil {
		return err
	}
	if *list {
		for _, r := range rows {
			fmt.Fprintf(s.out, "%-8s %s\n", r.Name, r.Help)
		}
		return nil
	}
	figures := []bench.Figure{}
	for _, r := range rows {
		some, err := r.Run(*tiny, s.err)
		if err != nil {
			return fmt.Errorf("bench: %s: %w", r.Name, err)
		}
		figures = append(figures, some...)
		if !*asJSON {
			bench.Print(s.out, some)
		}
	}
	if *asJSON {
		return printJSON(s.out, figures)
	}
	return nil
}

// chosenRows returns the named rows in the table's order, all if none is named.
func chosenRows(names []string) ([]bench.Row, error) {
	all := bench.Rows()
	valid := make([]string, 0, len(all))
	for _, r := range all {
		valid = append(valid, r.Name)
	}
	for _, n := range names {
		if !slices.Contains(valid, n) {
			return nil, usagef("bench: unknown benchmark %q; valid: %s", n, strings.Join(valid, ", "))
		}
	}
	if len(names) == 0 {
		return all, nil
	}
	return slices.DeleteFunc(all, func(r bench.Row) bool { return !slices.Contains(names, r.Name) }), nil
}
