package scheduler0mock

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"time"
)

const startLimit = 15 * time.Second

// server has the fields of SCHEDULER0_EXEC, in which `exec` and `sweep` describe their server.
type server struct {
	URL               string
	Settings          map[string]any
	APILevel          any
	HasClock          bool `json:"clock"`
	AcceptDifferences []string
	isOurs            bool
}

var shared struct {
	once   sync.Once
	server server
	err    error
}

// sharedServer returns the server of `exec` or `sweep`, or else starts one for this process.
func sharedServer() (server, error) {
	shared.once.Do(func() {
		if given := os.Getenv("SCHEDULER0_EXEC"); given == "" {
			shared.server.isOurs = true
			shared.server.URL, shared.err = startServer()
		} else if err := json.Unmarshal([]byte(given), &shared.server); err != nil {
			shared.err = fmt.Errorf("SCHEDULER0_EXEC was not set by `scheduler0-mock exec`: %w", err)
		}
	})
	return shared.server, shared.err
}

// startServer returns the URL of a new server, which ends when this process does.
func startServer() (string, error) {
	program := os.Getenv("SCHEDULER0_MOCK_BINARY")
	if program == "" {
		program = "scheduler0-mock"
	}
	command := exec.Command(program, "serve", "--port", "0", "--parent", strconv.Itoa(os.Getpid()))
	// These variables set the options of servers that people start. A test's server is the same everywhere.
	command.Env = []string{}
	for _, variable := range os.Environ() {
		if !strings.HasPrefix(variable, "SCHEDULER0_MOCK_") {
			command.Env = append(command.Env, variable)
		}
	}
	stdout, err := command.StdoutPipe()
	if err != nil {
		return "", err
	}
	stderr, err := command.StderrPipe()
	if err != nil {
		return "", err
	}
	if err := command.Start(); err != nil {
		return "", fmt.Errorf("cannot run %s: %w\nInstall it with `pip install scheduler0_mock-*.whl` "+
			"(see docs/installing.md), or set SCHEDULER0_MOCK_BINARY to its path", program, err)
	}
	timeout := time.AfterFunc(startLimit, func() { _ = command.Process.Kill() })
	defer timeout.Stop()
	line, err := bufio.NewReader(stdout).ReadString('\n')
	if err != nil {
		log, _ := io.ReadAll(stderr)
		return "", fmt.Errorf("%s failed to start (%v): %s", program, command.Wait(), log)
	}
	go func() {
		_, _ = io.Copy(io.Discard, stderr)
		_ = command.Wait()
	}()
	return strings.TrimSpace(line[strings.LastIndex(line, " ")+1:]), nil
}
