package explore

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/prose"
	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/scenes/internal/search"
)

// text returns the story as a scene file.
func (t *storyWriter) text() string {
	var b strings.Builder
	b.WriteString(t.head())
	for _, line := range t.own.lines {
		b.WriteString(line + "\n")
	}
	b.WriteString("mark " + t.begin + "\n")
	t.stops(&b, 0)
	for i, step := range t.script.Steps {
		b.WriteString("\n" + t.waitUntil(step.At))
		for _, n := range step.Names {
			fmt.Fprintf(&b, "let %s = %s\n", n.Name, n.Role)
		}
		if step.Kind == search.Omitted {
			b.WriteString("mark " + t.quiet + "\n")
		} else {
			b.WriteString(t.variantPrefix(func(v variant) bool { return v.given[i] }) + step.Command().String() + "\n")
		}
		t.stops(&b, i+1)
	}
	b.WriteString(t.waitUntil(t.script.End))
	if t.target == search.NoLeader {
		tail := t.target.Tail(t.table.Timeout)
		fmt.Fprintf(&b, "count leaderless %s since %s : no working leader for %s\n",
			search.FormatDuration(tail), t.quiet, trace.Duration(tail))
	}
	var faults []string
	for _, f := range t.Faults() {
		faults = append(faults, f.Verb)
	}
	fmt.Fprintf(&b, "\n-- notes --\nFound by a search of the scene %s for %s, in the run of seed %d, "+
		"with the faults %s.\n", t.scene.ID, t.o.Find, t.seed, prose.And(faults))
	if like := t.story.Resembles; like != nil {
		fmt.Fprintf(&b, "The lesson “%s” (%s) has the same cause.\n", like.Title, like.ID)
	}
	for _, trial := range t.story.Trials {
		b.WriteString("Tried " + trial.String() + "\n")
	}
	b.WriteString(strings.TrimSpace(t.scene.Notes) + "\n")
	return b.String()
}

func (t *storyWriter) waitUntil(at trace.Time) string {
	return "wait " + search.FormatDuration(at) + " after " + t.begin + "\n"
}

// head returns the file up to the first line of its script.
func (t *storyWriter) head() string {
	var b strings.Builder
	what := map[search.Target]string{search.WrongAnswer: "a wrong answer", search.NoLeader: "a cluster without a leader",
		search.Condition: "the condition"}[t.target]
	fmt.Fprintf(&b, "-- scene --\nid        found-%d\ntitle     Found: %s\nsystem    %s\nsource a search\nseed %d\n",
		t.seed, cmp.Or(t.cause.name, what), t.scene.System, t.script.Seed)
	if len(t.story.Commands) == 0 {
		fmt.Fprintf(&b, "story     A search looked for %s. No command had to be added to the scene's own script.\n", what)
	} else {
		fmt.Fprintf(&b, "story     Nobody wrote this lesson. A search gave faults and requests at random until it had %s, "+
			"and then took away all that was not needed. It fails with %d of %d other seeds too.\n",
			what, t.story.Failing, t.story.Seeds)
	}
	for _, sentence := range t.cause.remember {
		b.WriteString("remember  " + sentence + "\n")
	}
	b.WriteString("\n-- cluster --\n")
	counts := map[string]bool{}
	for _, kind := range t.system.Kinds {
		counts[kind.Count.Key] = true
		if len(t.config.Of(kind.Name)) > 0 {
			fmt.Fprintf(&b, "%s  %s\n", kind.Name, strings.Join(t.config.Of(kind.Name), " "))
		}
	}
	offered, fixed := t.settings(counts)
	b.WriteString("\n-- variants --\n")
	for _, v := range t.variants {
		verdict := "not-linearizable"
		if v.linearizable {
			verdict = "linearizable"
		}
		words := slices.Concat([]string{v.id, string(v.outcome), verdict}, fixed)
		if v.cure.Key != "" {
			words = append(words, v.cure.Key+"="+v.cure.Value)
		}
		b.WriteString(strings.Join(append(words, v.text), "  ") + "\n")
		if v.title != "" {
			fmt.Fprintf(&b, "title %s  %s\n", v.id, v.title)
		}
	}
	fmt.Fprintf(&b, "\n-- settings --\n%s\n-- script --\n", offered)
	return b.String()
}

// settings returns the section "settings" of the scene file that is being written, with the values that the search used
// as the defaults. The second result lists, as KEY=VALUE, those of the search's settings that the scene does
// not offer. Both omit the node counts, because the script names particular nodes.
func (t *storyWriter) settings(counts map[string]bool) (offered string, fixed []string) {
	known := func(all []engine.Setting, key string) bool {
		return slices.ContainsFunc(all, func(k engine.Setting) bool { return k.Key == key })
	}
	for i, k := range t.scene.Settings {
		value := t.config.Header.Settings[i].Value
		isSame := func(own engine.Setting) bool { return own.Key == k.Key && own.Type == k.Type }
		isScriptDuration := k.Type == "duration" && !slices.ContainsFunc(t.system.Settings, isSame)
		switch {
		case isScriptDuration:
			offered += strings.TrimSpace(k.Key+"  = "+value+"  "+k.Help) + "\n"
		case !counts[k.Key]:
			offered += strings.TrimSpace(k.Key+"  "+value) + "\n"
		}
	}
	for _, set := range t.config.Settings {
		isOverridden := set.Value != t.config.Settings.Get(set.Key)
		if !counts[set.Key] && !known(t.scene.Settings, set.Key) && !isOverridden {
			fixed = append(fixed, set.Key+"="+set.Value)
		}
	}
	return offered, fixed
}

// variantPrefix returns the prefix, such as "[one,two] ", for a line that applies to the wanted variants. It returns ""
// if all variants are wanted.
func (t *storyWriter) variantPrefix(wanted func(variant) bool) string {
	var ids []string
	for _, v := range t.variants {
		if wanted(v) {
			ids = append(ids, v.id)
		}
	}
	if len(ids) == len(t.variants) {
		return ""
	}
	return "[" + strings.Join(ids, ",") + "] "
}

// stops writes the stops of one part of the script. Part 0 is before the first step, and part n is after step n. A stop
// that is the same in several variants is written once.
func (t *storyWriter) stops(b *strings.Builder, part int) {
	blocks := map[string][]string{}
	for _, v := range t.variants {
		blocks[v.id] = t.blocks(v.moments[part], part)
	}
	for n, more := 0, true; more; n++ {
		var written []string
		for _, v := range t.variants {
			if n >= len(blocks[v.id]) || slices.Contains(written, blocks[v.id][n]) {
				continue
			}
			block := blocks[v.id][n]
			written = append(written, block)
			sharesBlock := func(other variant) bool { return n < len(blocks[other.id]) && blocks[other.id][n] == block }
			prefix := t.variantPrefix(sharesBlock)
			for line := range strings.Lines(block) {
				if !strings.HasPrefix(line, " ") {
					b.WriteString(prefix)
				}
				b.WriteString(line)
			}
		}
		more = written != nil
	}
}

// blocks returns the script lines for each of the given moments, as one stop each. It divides the spare time until the
// next command among the stops' timeouts, so that the stops also occur with seeds in which things happen later.
func (t *storyWriter) blocks(moments []moment, part int) (blocks []string) {
	from, to := trace.Time(0), t.script.End
	if part > 0 {
		from = t.script.Steps[part-1].At
	}
	if part < len(t.script.Steps) {
		to = t.script.Steps[part].At
	}
	var last, waiting trace.Time
	for _, m := range moments {
		if !m.exact && m.at > from {
			last, waiting = m.at, waiting+1
		}
	}
	before := from
	for _, m := range moments {
		var block string
		var within trace.Time
		if m.exact {
			block = t.waitUntil(m.at)
		} else if m.at > from {
			within, before = roundDown(m.at-before+(to-last)/waiting, m.at-before), m.at
		}
		block += fmt.Sprintf("stop %s within %s\n  caption  %s\n",
			strings.Join(m.conditions, " and "), search.FormatDuration(within), m.caption)
		if t.raft && t.target == search.WrongAnswer {
			block += "  show     log\n"
		}
		if m.note != "" {
			block += "  note     " + m.note + "\n"
		}
		for _, point := range m.points[:min(len(m.points), mostPoints)] {
			block += "  point    " + point + "\n"
		}
		blocks = append(blocks, block)
	}
	return blocks
}

// roundDown rounds t down to the coarsest power of ten, at most a second, that keeps it at or above least.
func roundDown(t, least trace.Time) trace.Time {
	unit := trace.Time(1_000_000)
	for t-t%unit < least {
		unit /= 10
	}
	return t - t%unit
}
