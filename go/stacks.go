package scheduler0mock

import (
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"
)

// The testing package and testify have no calls for these questions, but the goroutine's stack shows the answers.

func isPanicking() bool { return stackHas("\npanic(") }

func isInBubble() bool { return stackHas(", synctest ") }

func isInSuiteSetUp() bool { return stackHas("/testify/suite.Run(") }

func isInSuiteTest() bool { return stackHas("/testify/suite.Run.func") }

func stackHas(text string) bool { return strings.Contains(string(debug.Stack()), text) }

// currentGoroutine returns the words that this goroutine's stack begins with, such as "goroutine 7 ".
func currentGoroutine() string {
	start := make([]byte, 64)
	return string(goroutineName.Find(start[:runtime.Stack(start, false)]))
}

func canSeePanics() (can bool) {
	defer func() { can = isPanicking(); _ = recover() }()
	panic("a probe")
}

func canNameGoroutines() bool { return currentGoroutine() != "" }

var goroutineName = regexp.MustCompile(`^goroutine \d+ `)

// stackOf returns the stack of another goroutine, or nothing if it has ended.
func stackOf(goroutine string) string {
	all := make([]byte, 8<<20)
	for _, stack := range strings.Split(string(all[:runtime.Stack(all, true)]), "\n\n") {
		if strings.HasPrefix(stack, goroutine) {
			return stack
		}
	}
	return ""
}

// sourceLines leaves out what differs between two stacks of the same place: the goroutine and the arguments.
func sourceLines(stack string) (lines string) {
	for _, line := range strings.Split(stack, "\n") {
		if strings.HasPrefix(line, "\t") {
			lines += line
		}
	}
	return lines
}
