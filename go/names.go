package scheduler0mock

import (
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
)

// `go test` starts in the package's folder, which a test may leave.
var packageFolder, _ = os.Getwd()

var (
	unsafeInURL = regexp.MustCompile(`\W+`)
	usesLock    sync.Mutex
	uses        = map[string]int{}
)

// identity is a test's name, and how to run it alone.
type identity struct {
	Name      string   `json:"name"`
	Command   []string `json:"command,omitempty"`
	Arguments []string `json:"arguments,omitempty"`
}

func identify(t testing.TB) identity {
	test := identity{Name: qualified(t.Name())}
	if _, isTest := t.(*testing.T); !isTest {
		return test
	}
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(t.Name()), "/", "$/^") + "$"
	// `go test` starts its program by an absolute path. One that the user has built need not be linked again.
	if !filepath.IsAbs(os.Args[0]) {
		test.Command = append(append([]string{}, os.Args...), "-test.run="+pattern)
		return test
	}
	test.Arguments = []string{"-count=1", "-run=" + pattern}
	test.Command = append([]string{"go", "test", packageFolder}, test.Arguments...)
	return test
}

// qualified tells tests of the same name in different packages apart.
func qualified(name string) string {
	root, isModule := moduleRoot()
	if !isModule || root == packageFolder {
		return name
	}
	folder, _ := filepath.Rel(root, packageFolder)
	return filepath.ToSlash(folder) + "::" + name
}

func moduleRoot() (root string, isModule bool) {
	for root = packageFolder; root != filepath.Dir(root); root = filepath.Dir(root) {
		if _, err := os.Stat(filepath.Join(root, "go.mod")); err == nil {
			return root, true
		}
	}
	return "", false
}

// worldName never repeats. A name seeds its world's IDs, so it is random only if other processes share the server.
func worldName(test string, server server) string {
	name := unsafeInURL.ReplaceAllString(test, "-")
	if len(name) > 100 {
		name = name[len(name)-100:]
	}
	if !server.isOurs {
		suffix := make([]byte, 6)
		_, _ = rand.Read(suffix)
		return fmt.Sprintf("%s-%x", name, suffix)
	}
	usesLock.Lock()
	defer usesLock.Unlock()
	uses[name]++
	return fmt.Sprintf("%s-%d", name, uses[name])
}
