package scheduler0mock

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"
)

const (
	startLimit = 15 * time.Second
	// The program must have the minor version of this package.
	minorVersion  = "0.15"
	hostsVariable = "SCHEDULER0_MOCK_WEBHOOK_HOSTS"
)

type server struct {
	URL    string
	token  string
	isOurs bool
}

var (
	ownServer struct {
		once sync.Once
		url  string
		err  error
		// The garbage collector would close the server's output otherwise.
		output io.Reader
	}
	// versions has the version of each server, by its URL.
	versions sync.Map
)

// findServer returns the server of `exec` or `sweep`, or that of SCHEDULER0_MOCK_URL, or else one for this process.
func findServer() (server, error) {
	found := server{token: os.Getenv("SCHEDULER0_MOCK_TOKEN")}
	if given := os.Getenv("SCHEDULER0_EXEC"); given != "" {
		if err := json.Unmarshal([]byte(given), &found); err != nil {
			return found, fmt.Errorf("SCHEDULER0_EXEC was not set by `scheduler0-mock exec`: %w", err)
		}
	} else if url := os.Getenv("SCHEDULER0_MOCK_URL"); url != "" {
		if !strings.Contains(url, "://") {
			url = "http://" + url
		}
		found.URL = strings.TrimSuffix(strings.TrimRight(url, "/"), "/api/v1")
	} else {
		ownServer.once.Do(func() { ownServer.url, ownServer.err = startServer() })
		if ownServer.err != nil {
			return found, ownServer.err
		}
		found.URL, found.isOurs = ownServer.url, true
	}
	return found, found.checkVersion()
}

func (s server) headers() map[string]string {
	if s.token == "" {
		return nil
	}
	return map[string]string{"Authorization": "Bearer " + s.token}
}

func (s server) checkVersion() error {
	version, isKnown := versions.Load(s.URL)
	if !isKnown {
		var health struct{ Version string }
		if err := send("GET", s.URL+"/__admin/", "health", s.headers(), nil, &health); err != nil {
			return fmt.Errorf("cannot use the server at %s: %w", s.URL, err)
		}
		version, _ = versions.LoadOrStore(s.URL, health.Version)
	}
	if strings.HasPrefix(version.(string), minorVersion+".") {
		return nil
	}
	source := s.URL
	if s.isOurs {
		source = program()
	}
	return fmt.Errorf("this package is of scheduler0-mock %s, but %s has version %s; use the same release for both",
		minorVersion, source, version)
}

func program() string {
	if path := os.Getenv("SCHEDULER0_MOCK_BINARY"); path != "" {
		return path
	}
	return "scheduler0-mock"
}

// startServer returns the URL of a new server, which ends when this process does.
func startServer() (string, error) {
	command := exec.Command(program(), "serve", "--port", "0", "--parent", strconv.Itoa(os.Getpid()))
	// The other variables set the options of servers that people start. A test's server is the same everywhere.
	command.Env = []string{}
	for _, variable := range os.Environ() {
		if !strings.HasPrefix(variable, "SCHEDULER0_MOCK_") || strings.HasPrefix(variable, hostsVariable+"=") {
			command.Env = append(command.Env, variable)
		}
	}
	// A pipe would need a goroutine to drain it, which goleak and synctest do not allow.
	log, err := os.CreateTemp("", "scheduler0-mock-*.log")
	if err != nil {
		return "", err
	}
	defer os.Remove(log.Name())
	defer log.Close()
	command.Stderr = log
	stdout, err := command.StdoutPipe()
	if err != nil {
		return "", err
	}
	ownServer.output = stdout
	if err := command.Start(); err != nil {
		return "", fmt.Errorf("cannot run %s: %w\n%s", program(), err, adviceFor(program()))
	}
	timeout := time.AfterFunc(startLimit, func() {
		_ = command.Process.Kill()
		_ = stdout.Close() // The child of a wrapper script would keep it open.
	})
	defer timeout.Stop()
	line, err := bufio.NewReader(stdout).ReadString('\n')
	if err != nil {
		ending := command.Wait()
		text, _ := os.ReadFile(log.Name())
		return "", fmt.Errorf("%s failed to start (%v): %s", program(), ending, text)
	}
	return strings.TrimSpace(line[strings.LastIndex(line, " ")+1:]), nil
}

func adviceFor(program string) string {
	if filepath.IsAbs(program) || filepath.Base(program) == program {
		return "Install it with `pip install scheduler0_mock-*.whl` (see docs/reference/installing.md), " +
			"or set SCHEDULER0_MOCK_BINARY to its path"
	}
	folder, _ := os.Getwd()
	return fmt.Sprintf("It was looked for from %s, since `go test` runs each package in its own folder. "+
		"Set SCHEDULER0_MOCK_BINARY to an absolute path", folder)
}
