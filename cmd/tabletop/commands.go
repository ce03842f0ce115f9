package main

import (
	"strings"

	"github.com/mitchellh/go-wordwrap"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"tabletop/scenes"
)

// subcommand holds the flags of one of the things that tabletop can do.
type subcommand interface {
	define(*pflag.FlagSet)
	// execute does the work, once the flags have been parsed. Args has the other arguments.
	execute(args []string, s streams) error
}

// row describes a subcommand.
type row struct {
	subcommand
	use, summary string
	details      []string // The paragraphs of its own help.
	args         cobra.PositionalArgs
	complete     cobra.CompletionFunc // If it is nil, the shell completes the names of files.
}

// group is a heading of the help, with the subcommands below it.
type group struct {
	title string
	rows  []row
}

const (
	aboutScenes = `SCENE is an id that "tabletop scenes" lists.`
	aboutPaths  = "PATH is a file, an archive, a folder, a glob pattern, or - for standard input. Folders are read recursively. " +
		"Patterns are not: ** matches within one folder, like *."
)

func groups() []group {
	return []group{
		{"Take the lessons:", []row{
			{&serveFlags{}, "serve", "Serve the page (the default command)", nil, noArguments, cobra.NoFileCompletions},
			{&viewFlags{}, "view SCENE|PATH…", "Serve the page with a scene, logs or a trace open", []string{
				aboutScenes, aboutPaths, "The address must be a loopback address, so that only this machine can fetch the files.",
			}, nil, sceneIDs},
			{&scenesFlags{}, "scenes [ID…]", "List the lessons, or the variants and settings of some", nil, nil, sceneIDs},
		}},
		{"Read your own cluster:", []row{
			{&replayFlags{}, "replay PATH…", "Report what happened in logs, a client history or a trace", []string{
				aboutPaths, "TIME is written like 2026-11-21T05:04:17Z, or is a date. Without a zone it is in UTC.",
			}, nil, nil},
			{&labFlags{}, "lab [DIR]", "Repeat the Raft tests of MIT's 6.5840 lab, and show the calls", []string{
				"The tests are repeated until one fails or a rule is broken. DIR is the lab's folder, the current one by default. " +
					"No file in it is changed. The exit status is 1 if a test failed or a rule was broken.",
			}, nil, nil},
		}},
		{"Experiment with a scene:", []row{
			{&runFlags{}, "run SCENE|FILE", "Run a scene, or check a trace, and report the outcome", []string{
				aboutScenes + " FILE is a scene file or a trace.",
			}, oneScene, sceneIDs},
			{&huntFlags{}, "hunt SCENE|FILE", "Run a scene with many seeds, and count the outcomes", []string{
				aboutScenes + " FILE is a scene file. The exit status is 0 whatever the runs show.",
			}, oneScene, sceneIDs},
			{&exploreFlags{}, "explore SCENE|FILE", "Search for a failure, and shrink it to a lesson", []string{
				aboutScenes + " FILE is a scene file. The search adds random faults at the end of its script, " +
					"and always adds random requests of clients too.",
				`A condition may count from there with "since start". The exit status is 0 whether or not something is found.`,
			}, oneScene, sceneIDs},
		}},
		{"Teach and share:", []row{
			{&exportFlags{}, "export SCENE|FILE|PATH… --out FILE", "Write a picture, a page, a handout, a ticket or a trace",
				aboutForms, nil, sceneIDs},
			{&bundleFlags{}, "bundle --out DIR", "Write the static site, and the same in one file", []string{
				"That file is tabletop.html, and opens without a server.",
			}, noArguments, cobra.NoFileCompletions},
			{&classFlags{}, "class FILE…", "Make a table of the result links that learners have sent", []string{
				"A file has a link on each line, and any other text; - is the standard input. " +
					"A link that cannot be read is named, and the others count.",
				"A link replaces one of the same name if it has all of that one's results. " +
					"Other links of one name get a row each, with a note.",
			}, nil, nil},
		}},
		{"About Tabletop:", []row{
			{&benchFlags{}, "bench [NAME]…", "Run benchmarks, and print each figure beside its budget", nil, nil, cobra.NoFileCompletions},
			{versionFlags{}, "version", "Print the version", nil, noArguments, cobra.NoFileCompletions},
		}},
	}
}

var aboutForms = []string{
	"png, svg: one instant as a slide.",
	"gif: an animation.",
	"html: the page in one file, which opens at the chosen instant.",
	"handout: a scene for print, with its notes and answers, or the post-mortem of an incident.",
	"scene: an incident as a scene file: the one that hurt clients most, that of --incident, or the time from --since to --until. " +
		"Its fit and what would have helped are printed.",
	`ndjson: the trace, which "tabletop run" and the page can read.`,
	"sheet: all stops of a lesson as one PNG, to look over before a class.",
	"knob: a lesson's race, and the share of bad runs at each value of its knob, as a PNG; --set chooses the value that is drawn.",
	"cure: the cure that --variant names, as a PNG. A cure for a race is drawn in the race's diagram. " +
		"Any other is drawn beside the default run, with their shares of bad runs and the price.",
	"ticket: the incident in logs as Markdown, with its evidence and what would have helped.",
	"slides: a folder with a picture of each stop and an animation of each step. A .course file goes with html, handout and slides.",
	"shiviz, perfetto: the trace for bestchai.bitbucket.io/shiviz or ui.perfetto.dev.",
	"The input is given as for run or replay. --variant, --seed and --set apply to scenes; " +
		"--cluster, --incident, --year, --zone, --since and --until apply to logs.",
}

const helpWidth = 80

func init() {
	cobra.EnableCommandSorting = false
	cobra.AddTemplateFunc("flagUsages", flagUsages)
	cobra.MousetrapHelpText = "" // A double click on Windows serves the page.
}

// newRoot returns the command with all its subcommands. Without one, it serves the page.
func newRoot(s streams) *cobra.Command {
	root := row{subcommand: &serveFlags{}, use: "tabletop", args: unknownCommand, complete: cobra.NoFileCompletions,
		summary: "Step through documented failures of replicated systems, in the browser", details: []string{
			"The exit status is 0 on success, 1 if a run deviates from what its scene documents or a file cannot be read or written, " +
				"and 2 for wrong usage.",
		}}.command(s)
	root.SilenceErrors, root.SilenceUsage, root.Version = true, true, version()
	root.SetVersionTemplate("{{.Version}}\n")
	root.SetUsageTemplate(strings.ReplaceAll(root.UsageTemplate(), ".FlagUsages ", " | flagUsages "))
	root.SetFlagErrorFunc(flagError)
	root.SetOut(s.out)
	root.SetErr(s.err)
	for _, g := range groups() {
		root.AddGroup(&cobra.Group{ID: g.title, Title: g.title})
		for _, r := range g.rows {
			c := r.command(s)
			c.GroupID = g.title
			root.AddCommand(c)
		}
		root.SetHelpCommandGroupID(g.title) // These two go into the last group.
		root.SetCompletionCommandGroupID(g.title)
	}
	root.InitDefaultHelpCmd()
	help, _, _ := root.Find([]string{"help"}) // The line above has added it.
	help.Args = func(_ *cobra.Command, args []string) error {
		if c, _, _ := root.Find(args); c == root {
			return unknownCommand(root, args)
		}
		return nil
	}
	return root
}

func (r row) command(s streams) *cobra.Command {
	c := &cobra.Command{
		Use: r.use, Short: r.summary, Args: r.args, ValidArgsFunction: r.complete,
		Long: wordwrap.WrapString(strings.Join(append([]string{r.summary + "."}, r.details...), "\n\n"), helpWidth),
		RunE: func(_ *cobra.Command, args []string) error { return r.execute(args, s) },
	}
	r.define(c.Flags())
	for name, values := range map[string][]string{"to": formNames(), "theme": {"dark", "light"}} {
		// This fails for the subcommands that have no such flag.
		_ = c.RegisterFlagCompletionFunc(name, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp))
	}
	return c
}

// sceneIDs completes the id of a built-in scene. If none fits, the shell completes the name of a file.
func sceneIDs(_ *cobra.Command, _ []string, typed string) (ids []cobra.Completion, _ cobra.ShellCompDirective) {
	for _, sc := range scenes.Outlines() {
		if strings.HasPrefix(sc.ID, typed) && (typed != "" || !sc.Unlisted) {
			ids = append(ids, cobra.CompletionWithDesc(sc.ID, sc.Title))
		}
	}
	return ids, cobra.ShellCompDirectiveDefault
}
