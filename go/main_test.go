package scheduler0mock

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestMain finds the program in the variable, the checkout's debug build or the PATH, and clears the shell's options.
func TestMain(m *testing.M) {
	const binary = "SCHEDULER0_MOCK_BINARY"
	for _, variable := range os.Environ() {
		if name, _, _ := strings.Cut(variable, "="); strings.HasPrefix(name, "SCHEDULER0_") && name != binary {
			os.Unsetenv(name)
		}
	}
	built, _ := filepath.Abs("../.build/debug/scheduler0-mock")
	if _, err := os.Stat(built); err == nil && os.Getenv(binary) == "" {
		os.Setenv(binary, built)
	}
	if _, err := exec.LookPath(program()); err != nil {
		fmt.Fprintf(os.Stderr, "%s is missing: run `make debug` in the repository, or check %s\n", program(), binary)
		os.Exit(2)
	}
	os.Exit(m.Run())
}
