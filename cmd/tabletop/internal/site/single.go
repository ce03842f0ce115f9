package site

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"regexp"
	"strings"
)

// SingleName is the page in one file, beside the others of the site.
const SingleName = "tabletop.html"

//go:embed single.js
var singleScript string

// Opening is what the page in one file opens with. The zero value is the front page.
type Opening struct {
	Heading, Text string // what can be read until the simulator runs
	Hash          string // a scene of the page's own at a place, as in the page's address
	File          *OpenedFile
}

// OpenedFile is a scene file or a trace that the page opens by itself.
type OpenedFile struct {
	Name    string
	Text    []byte
	Options map[string]any // variant, seed and settings, as an intent has them
	Seek    map[string]any // where in it
}

// single is the page in one file as it is being written: a browser that opens it asks for nothing else.
type single struct {
	*Page
	blocks bytes.Buffer
}

// WriteSingle writes the page in one file.
func (p *Page) WriteSingle(w io.Writer, open Opening) error {
	s := &single{Page: p}
	for _, name := range largeFiles {
		s.block(name, p.Files[name])
	}
	fmt.Fprintf(&s.blocks, `<script type="text/plain" id="worker-script">%s</script>`, p.Inline[workerScript])
	s.block(sceneList, pack(p.Files[sceneList]))
	if p.own.course != nil {
		s.block(packedCourse, pack(p.Files[packedCourse]))
	}
	for _, scene := range p.own.list {
		s.block(scene.URL, pack(p.Files["extra/"+scene.Name]))
	}
	if open.File != nil {
		s.block("opened", pack(open.File.Text))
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

// block writes a packed file into the document.
func (s *single) block(name string, packed []byte) {
	kind, _ := mediaType(name)
	fmt.Fprintf(&s.blocks, "<script type=\"text/plain\" id=\"file:%s\" data-type=\"%s\" data-size=\"%d\">", html.EscapeString(name), kind, plainSize(packed))
	encoder := base64.NewEncoder(base64.StdEncoding, &s.blocks)
	_, _ = encoder.Write(packed)
	_ = encoder.Close()
	s.blocks.WriteString("</script>\n")
}

// attributes tells the first script what to open.
func (o Opening) attributes() (string, error) {
	if o.File == nil {
		return fmt.Sprintf(` data-hash="%s"`, html.EscapeString(o.Hash)), nil
	}
	options, err := json.Marshal(o.File.Options)
	if err != nil {
		return "", err
	}
	seek, err := json.Marshal(o.File.Seek)
	return fmt.Sprintf(` data-file="%s" data-options="%s" data-seek="%s"`, html.EscapeString(o.File.Name), html.EscapeString(string(options)),
		html.EscapeString(string(seek))), err
}

// readable puts words about what is opened in the place of the first lesson's.
func (o Opening) readable(page string) string {
	if o.Heading == "" {
		return page
	}
	heading, text := html.EscapeString(o.Heading), html.EscapeString(o.Text)
	page = strings.Replace(page, "The stale leader · KUDU-3266", heading, 2) // the title, and the list of scenes
	for pattern, words := range map[string]string{`(?s)<div id="first" class="first">(.*?)<div class="load"`: "<h1>" + heading + "</h1><p>" + text + "</p>",
		`<p id="caption"[^>]*>([^<]*)<`: text} {
		if at := regexp.MustCompile(pattern).FindStringSubmatchIndex(page); at != nil {
			page = page[:at[2]] + words + page[at[3]:]
		}
	}
	return page
}

// index returns index.html. A page that opens at a place of its own lists titles only.
func (s *single) index(open Opening) (string, error) {
	files, err := s.listed()
	page := string(files["index.html"])
	if open.Hash != "" || open.File != nil {
		page = strings.Replace(page, "<html ", "<html data-opening ", 1)
		page = regexp.MustCompile(`(<h3>.*</h3>)<p>.*</p>`).ReplaceAllString(page, "$1")
	}
	return page, err
}

// page returns index.html with styles, modules and icon in it. Its policy allows no request.
func (s *single) page(open Opening) (string, error) {
	text, err := s.index(open)
	if err != nil {
		return "", err
	}
	icon := s.Files[pageDir+"/icon.svg"]
	var allowed []string
	inline := func(tag, attributes, content string) string {
		sum := sha256.Sum256([]byte(content))
		allowed = append(allowed, "'sha256-"+base64.StdEncoding.EncodeToString(sum[:])+"'")
		return "<" + tag + attributes + ">" + content + "</" + tag + ">"
	}
	page := preloadLine.ReplaceAllString(open.readable(text), "")
	page = regexp.MustCompile(`<link rel="stylesheet" href="([^"]+)">`).ReplaceAllStringFunc(page, func(link string) string {
		return inline("style", "", string(s.Files[strings.Split(link, `"`)[3]]))
	})
	start, err := open.attributes()
	if err != nil {
		return "", err
	}
	scripts := inline("script", start, singleScript) + inline("script", ` type="module"`, string(s.Inline[bootScript]))
	for _, change := range [][2]string{
		{`href="` + pageDir + `/icon.svg"`, `href="data:image/svg+xml;base64,` + base64.StdEncoding.EncodeToString(icon) + `"`},
		{`<script type="module" src="` + bootScript + `"></script>`, scripts},
	} {
		if !strings.Contains(page, change[0]) {
			return "", fmt.Errorf("index.html: %s is expected", change[0])
		}
		page = strings.Replace(page, change[0], change[1], 1)
	}
	policy := "default-src 'none'; script-src 'wasm-unsafe-eval' " + strings.Join(allowed, " ") + "; style-src " + strings.Join(allowed, " ") +
		"; img-src data:; worker-src blob:; base-uri 'none'; form-action 'none'"
	return regexp.MustCompile(`content="default-src [^"]*"`).ReplaceAllLiteralString(page, `content="`+policy+`"`), nil
}
