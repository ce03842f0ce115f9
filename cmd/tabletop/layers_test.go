package main_test

import (
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// layers has the top-level folders, lowest first. A package may import only its own folder and the folders of lower
// layers. Tests may import what they like.
func layers() [][]string {
	return [][]string{{"", "assets"}, {"engine"}, {"replay", "render"}, {"scenes"}, {"internal"}, {"wasm"}, {"cmd"}}
}

// thirdParties has the packages that may import other modules, with those modules.
func thirdParties() map[string][]string {
	const (
		image    = "golang.org/x/image"
		freetype = "github.com/golang/freetype"
		ebiten   = "github.com/hajimehoshi/ebiten/v2"
		txtar    = "golang.org/x/tools/txtar"
		wordwrap = "github.com/mitchellh/go-wordwrap"
	)
	return map[string][]string{
		"replay/decode":                  {"golang.org/x/text"},
		"engine/check":                   {"github.com/anishathalye/porcupine"},
		"engine/raftnode":                {"go.etcd.io/raft/v3", "google.golang.org/protobuf/proto"},
		"replay/internal/casefile":       {txtar},
		"replay/internal/read/edn":       {"olympos.io/encoding/edn"},
		"replay/formats":                 {"github.com/klauspost/compress", "github.com/mikelolasagasti/xz"},
		"render/internal/glyph":          {image, freetype},
		"render/mesh":                    {image},
		"render/raster":                  {image},
		"render/slide":                   {image},
		"scenes":                         {txtar},
		"wasm":                           {ebiten},
		"internal/testkit/capturetest":   {txtar},
		"internal/testkit/testsize":      {"pgregory.net/rapid"},
		"cmd/tabletop":                   {"github.com/spf13", "golang.org/x/term", "golang.org/x/sys", "golang.org/x/text/unicode/norm", wordwrap, image, freetype},
		"cmd/tabletop/internal/brief":    {"github.com/mattn/go-runewidth", wordwrap},
		"cmd/tabletop/internal/material": {"github.com/yuin/goldmark", "github.com/bep/imagemeta", image, txtar},
		"cmd/internal/webpage":           {"github.com/evanw/esbuild"},
	}
}

// publicPackages are the packages that other modules can import. A new package goes below a folder named internal.
func publicPackages() []string {
	return append(strings.Fields(`assets assets/colors assets/prose assets/sorting assets/spelling
		engine engine/check engine/netsim engine/operator engine/proc engine/protocol engine/raftnode engine/sim engine/trace
		engine/trace/chronicle engine/trace/coordination engine/trace/fault engine/trace/label engine/trace/query engine/trace/quorum
		engine/trace/service engine/trace/vocab
		render/draw render/mesh render/player render/raster render/reference render/slide render/view
		replay replay/calls replay/cassandra replay/decode replay/etcd replay/formats replay/kudu replay/manual
		replay/report replay/source replay/text
		scenes scenes/chapter scenes/drill scenes/explore scenes/impact scenes/proofread scenes/recorded`), "")
}

// stages are the packages of an import. Each may import only those before it.
func stages() (all []string) {
	const (
		helpers   = "corrected format "
		reading   = "read/logfile read/roster read/timeline "
		inferring = "infer/claim infer/failure infer/election infer/align infer/lifecycle infer/warning infer/coverage " +
			"infer/evidence infer/support " +
			"infer/verify infer/pause infer/cause infer/leadership infer/paxos infer/tracegen infer/tables " +
			"infer/analyze infer/settings "
		accounting = "account/advice account/words account/loglines account/states account/observe " +
			"account/incidents account/story " +
			"account/summary account/compose account/store"
	)
	for name := range strings.FieldsSeq(helpers + reading + inferring + accounting) {
		all = append(all, "replay/internal/"+name)
	}
	return append(all, "replay")
}

// rehearsalSteps are the packages that rehearse an incident. Each may import only those before it.
func rehearsalSteps() (all []string) {
	for name := range strings.FieldsSeq("etcdconf format recorded remedy scenefile sample fit cure ticket") {
		all = append(all, "internal/rehearsal/"+name)
	}
	return append(all, "internal/rehearsal")
}

// viewSteps are the packages that make a frame. Each may import only those before it.
func viewSteps() (all []string) {
	for _, group := range [][2]string{
		{"parts", "legend paint part canvas"},
		{"frame", "cassandra viewmodel content route"},
		{"text", "machinetext eventtext statetext"},
		{"pictures/shared", "depict annotation subject payload traffic finding highlight clientcard"},
		{"pictures", "chart . group/grouplayout group/nodestate group coordinator ringreplicas lanes kudu/matrix " +
			"timeline kudu/layout kudu sequence"},
		{"motion", "transition stepplan"},
	} {
		for name := range strings.FieldsSeq(group[1]) {
			all = append(all, path.Join("render/view/internal", group[0], name))
		}
	}
	return append(all, "render/view")
}

// kuduProcessLevel is the level of the master, the tablet server and the client, so none of them may import another.
const kuduProcessLevel = 3

// kuduLevels orders the packages of the Kudu engine. Each may import only those of a lower level.
func kuduLevels() map[string]int {
	return map[string]int{
		"engine/internal/kudu/wire":    1,
		"engine/internal/kudu/node":    2,
		"engine/internal/kudu/master":  kuduProcessLevel,
		"engine/internal/kudu/tserver": kuduProcessLevel,
		"engine/internal/kudu/client":  kuduProcessLevel,
		"engine/internal/kudu":         4,
	}
}

// folderOf returns the folder by which a package stands in layers.
func folderOf(own string) string {
	folder, _, _ := strings.Cut(own, "/")
	return folder
}

func layerOf(own string) int {
	return slices.IndexFunc(layers(), func(folders []string) bool { return slices.Contains(folders, folderOf(own)) })
}

// whyForbidden says why one of our packages may not import another, or returns "".
func whyForbidden(from, to string) string {
	for _, order := range [][]string{stages(), viewSteps(), rehearsalSteps()} {
		if i := slices.Index(order, from); i >= 0 && slices.Index(order, to) > i {
			return "that is a later step"
		}
	}
	// Logs and simulations meet in the trace and in its checks, so that neither depends on how the other works.
	knowsOnlyTraces := slices.Contains([]string{"replay", "render"}, folderOf(from))
	isSimulator := folderOf(to) == "engine" && !allowed(to, []string{"engine/trace", "engine/check"})
	switch levels := kuduLevels(); {
	case folderOf(from) != folderOf(to) && layerOf(to) >= layerOf(from):
		return "imports point downwards only"
	case !allowed(from, []string{"internal/testkit", "cmd/tabletop/internal/bench"}) && allowed(to, []string{"internal/testkit"}):
		return "that is for tests"
	case knowsOnlyTraces && isSimulator:
		return "it may know only traces, and not the simulator"
	case levels[from] > 0 && levels[to] >= levels[from]:
		return "that is not below it in the Kudu engine"
	}
	return ""
}

func TestImportsPointDownwards(t *testing.T) {
	for _, folder := range slices.Concat(slices.Concat(layers()...), stages(), viewSteps(), rehearsalSteps()) {
		require.DirExists(t, filepath.Join(root(t), folder))
	}
	everyPlatform(t, func(p listed) (found []string) {
		if p.Error != nil {
			found = append(found, fmt.Sprintf("%s does not load: %s", p.ImportPath, p.Error.Err))
		}
		from := p.own()
		if layerOf(from) < 0 {
			return append(found, fmt.Sprintf("give the folder %s a layer", folderOf(from)))
		}
		for _, path := range p.Imports {
			to, own := strings.CutPrefix(path, module+"/")
			isThirdParty := !own && path != module && strings.Contains(strings.Split(path, "/")[0], ".")
			if own && whyForbidden(from, to) != "" {
				found = append(found, fmt.Sprintf("%s imports %s: %s", from, to, whyForbidden(from, to)))
			} else if isThirdParty && !allowed(path, thirdParties()[from]) {
				found = append(found, fmt.Sprintf("%s imports %s, which thirdParties does not allow", from, path))
			}
		}
		return found
	})
}

func TestAnImportThatPointsUpwardsOrSidewaysIsFound(t *testing.T) {
	assert.Empty(t, whyForbidden("internal/teaching/class", "scenes"))
	for _, c := range [][2]string{
		{"scenes", "internal/teaching/class"}, {"wasm", "internal/testkit/testsize"}, {"replay", "render/view"},
		{"render/view", "engine/sim"}, {"replay/internal/infer/cause", "replay/internal/account/story"},
		{"engine/internal/kudu/master", "engine/internal/kudu/tserver"},
	} {
		assert.NotEmpty(t, whyForbidden(c[0], c[1]), c)
	}
}

func TestOnlyTheListedPackagesArePublic(t *testing.T) {
	var public []string
	for _, p := range list(t) {
		if p.Name != "main" && !slices.Contains(strings.Split(p.own(), "/"), "internal") {
			public = append(public, p.own())
		}
	}
	assert.ElementsMatch(t, publicPackages(), public)
}

// Each package that the launcher imports delays the first address that a newcomer gets.
func TestTheLauncherImportsNoneOfTheProduct(t *testing.T) {
	mayImport := []string{"cmd/start", "cmd/internal", "assets/colors", "assets/sorting"}
	for _, p := range list(t) {
		for _, path := range p.Imports {
			if to, isOurs := strings.CutPrefix(path, module); isOurs && allowed(p.own(), mayImport) {
				assert.True(t, allowed(strings.TrimPrefix(to, "/"), mayImport), "%s imports %s", p.own(), path)
			}
		}
	}
}
