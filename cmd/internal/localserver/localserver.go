// Package localserver runs the web server of the launcher and of the command: it finds a free port, prints the address,
// and serves until it is interrupted.
package localserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"strconv"
	"syscall"
	"time"
)

// These describe the flags --addr and --open.
const (
	DefaultAddr = "127.0.0.1:8080"
	AddrUsage   = "listen on `HOST:PORT`, or on the next free port if that one is taken"
	OpenUsage   = "open the page in the browser"
)

// ports is how many ports above the wanted one are tried when it is taken.
const ports = 50

// failureNotice is how long the server outlives a failed build, so that an open page, or one that is opening, learns why.
const failureNotice = 3 * time.Second

// Addr is where a server is to listen.
type Addr struct {
	Host string
	Port int
}

// ParseAddr reads the value of --addr. Without a host it is loopback, so that other machines do not see the page.
func ParseAddr(text string) (Addr, error) {
	host, digits, err := net.SplitHostPort(text)
	if err != nil {
		return Addr{}, fmt.Errorf("--addr %q is not host:port", text)
	}
	port, err := strconv.ParseUint(digits, 10, 16)
	if err != nil {
		return Addr{}, fmt.Errorf("--addr %q: the port must be a number from 0 to 65535", text)
	}
	return Addr{Host: cmp.Or(host, "127.0.0.1"), Port: int(port)}, nil
}

// Interruptible returns a context that ends with Ctrl-C or SIGTERM.
func Interruptible() (context.Context, context.CancelFunc) {
	return signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
}

// Server serves a page that may still be being built.
type Server struct {
	Addr    Addr
	Handler http.Handler
	Path    string // The end of the printed URL, after its slash.
	Open    bool   // Whether to open that URL in the browser.
	// Build is called once the URL is printed, and waits for the build. Its error ends the server.
	Build          func() error
	Stdout, Stderr io.Writer
}

// Run serves until the context ends or the build fails. The only line on the standard output is the URL.
func (s Server) Run(ctx context.Context) error {
	l, err := listen(s.Addr.Host, s.Addr.Port)
	if err != nil {
		return err
	}
	if at, isTCP := l.Addr().(*net.TCPAddr); isTCP && s.Addr.Port != 0 && at.Port != s.Addr.Port {
		fmt.Fprintf(s.Stderr, "tabletop: port %d is taken, so the page is on port %d\n", s.Addr.Port, at.Port)
	}
	url := "http://" + l.Addr().String() + "/" + s.Path
	fmt.Fprintln(s.Stdout, url)
	if s.Open {
		openBrowser(url, s.Stderr)
	}
	server := &http.Server{Handler: s.Handler, ReadHeaderTimeout: 10 * time.Second}
	failed := make(chan error, 2)
	go func() { failed <- fmt.Errorf("serve: %w", server.Serve(l)) }()
	go func() {
		err := s.Build()
		if err != nil {
			time.Sleep(failureNotice)
			failed <- err
		}
	}()
	select {
	case err = <-failed:
	case <-ctx.Done():
	}
	last, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	if server.Shutdown(last) != nil {
		_ = server.Close() // a request hangs
	}
	return err
}

// listen takes the wanted port, or the next free one.
func listen(host string, port int) (net.Listener, error) {
	last := min(port+ports, 65535)
	if port == 0 {
		last = 0
	}
	for p := port; ; p++ {
		l, err := net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(p)))
		if err == nil {
			return l, nil
		}
		const windowsAddrInUse = syscall.Errno(10048)
		if p >= last || !errors.Is(err, syscall.EADDRINUSE) && !errors.Is(err, windowsAddrInUse) {
			return nil, fmt.Errorf("listen on %s port %d: %w", host, p, err)
		}
	}
}

func openBrowser(url string, stderr io.Writer) {
	name, args := "xdg-open", []string{url}
	switch runtime.GOOS {
	case "darwin":
		name = "open"
	case "windows":
		name, args = "rundll32", []string{"url.dll,FileProtocolHandler", url}
	}
	if err := exec.Command(name, args...).Start(); err != nil {
		fmt.Fprintf(stderr, "tabletop: could not open a browser: %v\n", err)
	}
}
