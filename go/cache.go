package scheduler0mock

import (
	"os"
	"path/filepath"
	"strings"
	"sync"
)

// `go test` logs the variables and files that a test reads, and reuses a result as long as they stay the same.

var cachingPrevented sync.Once

// logVariables reads each variable that tests obey by its name, because the log misses os.Environ.
func logVariables() {
	for _, name := range []string{
		"URL", "TOKEN", "BINARY", "SAVE", "PROFILE", "PROFILE_FILE", "EXECUTION_QUOTA", "WEBHOOK_TIMEOUT",
		"STRICT", "FAIL_ON_IGNORED", "FAIL_ON_HAZARDS", "FAIL_ON_UNUSED", "ACCEPT_DIFFERENCE", "API", "WEBHOOK_HOSTS", "FAULTS",
		"FLASK_PREFIX", "FLASK_TIMEZONE", "FLASK_AUTH", "FLASK_JOB_DEFAULTS", "FLASK_JOB_STORES", "FLASK_EXECUTORS",
		"KEEP_VARIABLES",
	} {
		os.Getenv("SCHEDULER0_MOCK_" + name)
	}
	os.Getenv("SCHEDULER0_BASE_URL")
}

// readInput reads a file that the result depends on. `go test` notices changes only inside the module.
func readInput(path string) ([]byte, error) {
	absolute, _ := filepath.Abs(path)
	if root, isModule := moduleRoot(); !isModule || !strings.HasPrefix(absolute, root+string(filepath.Separator)) {
		preventCaching()
	}
	return os.ReadFile(path)
}

// preventCaching keeps `go test` from storing this run's result. Go has no call for that, but it stores no result
// whose log is empty. A link empties the log whether or not m.Run has created it yet.
func preventCaching() {
	cachingPrevented.Do(func() {
		for _, argument := range os.Args {
			if flag, log, _ := strings.Cut(argument, "="); flag == "-test.testlogfile" {
				_ = os.Remove(log)
				if err := os.Symlink(os.DevNull, log); err != nil {
					warn("use -count=1, since `go test` may reuse this result: " + err.Error())
				}
			}
		}
	})
}
