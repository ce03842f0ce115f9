package site

import (
	"bufio"
	"bytes"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"regexp"
	"strings"

	"tabletop/cmd/internal/webpage"
)

// SingleName is the name of the single-file page within a static site.
const SingleName = "tabletop.html"

//go:embed single.js
var singleScript string

// Opening says what the single-file page shows first. The zero value is the front page.
type Opening struct {
	Heading, Text string // The text to show until the simulator has loaded.
	// Hash is the URL fragment to open. It names a position in one of the scenes that the page contains.
	Hash string
	File *OpenedFile
}

// OpenedFile is a scene file or a trace that the page opens when it starts.
type OpenedFile struct {
	Name string
	Text []byte
	// Options holds the variant, the seed and the settings, under their keys in the page's "open" intent.
	Options map[string]any
	Seek    map[string]any // The position in the run to show first.
}

// single builds the single-file page, which needs no network requests.
type single struct {
	*Page
	blocks bytes.Buffer
}

// WriteSingle writes the page in one file.
func (p *Page) WriteSingle(w io.Writer, open Opening) error {
	s := &single{Page: p}
	for _, name := range webpage.LargeFiles {
		s.block(name, p.Files[name])
	}
	fmt.Fprintf(&s.blocks, `<script type="text/plain" id="worker-script">%s</script>`, p.Inline[webpage.WorkerScript])
	s.block(webpage.SceneList, webpage.Pack(p.Files[webpage.SceneList]))
	if p.own.course != nil {
		s.block(packedCourse, webpage.Pack(p.Files[packedCourse]))
	}
	for _, scene := range p.own.list {
		s.block(scene.URL, webpage.Pack(p.Files["extra/"+scene.Name]))
	}
	if open.File != nil {
		s.block("opened", webpage.Pack(open.File.Text))
	}
	page, err := s.page(open)
	if err != nil {
		return err
	}
	out := bufio.NewWriter(w)
	before, after, found := strings.Cut(page, "</body>")
	if !found {
		return errors.New("index.html: </body> is expected")
	}
	out.WriteString(before)
	out.Write(s.blocks.Bytes())
	out.WriteString("</body>" + after)
	return out.Flush()
}

// block embeds a gzipped file in the document, as base64 in a script element.
func (s *single) block(name string, packed []byte) {
	kind, _ := webpage.MediaType(name)
	fmt.Fprintf(&s.blocks, "<script type=\"text/plain\" id=\"file:%s\" data-type=\"%s\" data-size=\"%d\">",
		html.EscapeString(name), kind, webpage.PlainSize(packed))
	encoder := base64.NewEncoder(base64.StdEncoding, &s.blocks)
	_, _ = encoder.Write(packed)
	_ = encoder.Close()
	s.blocks.WriteString("</script>\n")
}

// attributes returns the HTML attributes that tell single.js what to open.
func (o Opening) attributes() (string, error) {
	if o.File == nil {
		return fmt.Sprintf(` data-hash="%s"`, html.EscapeString(o.Hash)), nil
	}
	options, err := json.Marshal(o.File.Options)
	if err != nil {
		return "", err
	}
	seek, err := json.Marshal(o.File.Seek)
	return fmt.Sprintf(` data-file="%s" data-options="%s" data-seek="%s"`, html.EscapeString(o.File.Name),
		html.EscapeString(string(options)),
		html.EscapeString(string(seek))), err
}

// withHeading makes index.html begin with the heading and the text of o, instead of the front page.
func (o Opening) withHeading(page string) string {
	if o.Heading == "" {
		return page
	}
	heading, text := html.EscapeString(o.Heading), html.EscapeString(o.Text)
	return strings.NewReplacer(
		"<title>Tabletop</title>", "<title>Tabletop · "+heading+"</title>",
		"<!-- heading -->", heading,
		"<!-- text -->", text,
		`<body class="starting fronted">`, `<body class="starting">`,
		`<div id="front" class="front">`, `<div id="front" class="front" hidden>`,
	).Replace(page)
}

// index returns index.html, marked if the page opens at a scene or a file.
func (s *single) index(open Opening) (string, error) {
	noArticle := func(string) string { return "" }
	files, err := s.withFrontPage(s.lessonList(), "", noArticle)
	page := string(files["index.html"])
	if open.Hash != "" || open.File != nil {
		page = strings.Replace(page, "<html ", "<html data-opening ", 1)
	}
	return page, err
}

// page returns index.html with its styles, scripts and icon inlined. Its content security policy forbids all requests.
func (s *single) page(open Opening) (string, error) {
	text, err := s.index(open)
	if err != nil {
		return "", err
	}
	icon := s.Files[webpage.Dir+"/icon.svg"]
	var allowed []string
	inline := func(tag, attributes, content string) string {
		content = strings.ReplaceAll(content, "\r\n", "\n") // A browser does the same before it checks the hash.
		allowed = append(allowed, "'"+integrityOf([]byte(content))+"'")
		return "<" + tag + attributes + ">" + content + "</" + tag + ">"
	}
	// The simulator is in the same file, and brings the fonts.
	page := strings.Replace(open.withHeading(text), `<link rel="stylesheet" href="`+webpage.FontStyle+`" id="first-fonts">`, "", 1)
	page = regexp.MustCompile(`<link rel="stylesheet" href="([^"]+)">`).ReplaceAllStringFunc(page, func(link string) string {
		return inline("style", "", string(s.Files[strings.Split(link, `"`)[3]]))
	})
	start, err := open.attributes()
	if err != nil {
		return "", err
	}
	scripts := inline("script", start, singleScript) + inline("script", ` type="module"`, string(s.Inline[webpage.BootScript]))
	for _, change := range [][2]string{
		{`href="` + webpage.Dir + `/icon.svg"`, `href="data:image/svg+xml;base64,` + base64.StdEncoding.EncodeToString(icon) + `"`},
		{`<script type="module" src="` + webpage.BootScript + `"></script>`, scripts},
	} {
		if !strings.Contains(page, change[0]) {
			return "", fmt.Errorf("index.html: %s is expected", change[0])
		}
		page = strings.Replace(page, change[0], change[1], 1)
	}
	hashes := strings.Join(allowed, " ")
	policy := "default-src 'none'; script-src 'wasm-unsafe-eval' " + hashes + "; style-src " + hashes +
		"; img-src data:; worker-src blob:; base-uri 'none'; form-action 'none'"
	return regexp.MustCompile(`content="default-src [^"]*"`).ReplaceAllLiteralString(page, `content="`+policy+`"`), nil
}
