package scheduler0mock

import (
	"fmt"
	"net/url"
	"time"
)

// Tasks sets how async tasks progress: "immediate", "manual", or "after" the delay in each of the states 0 and 1.
// The delay is 0 in the other modes.
func (w *World) Tasks(mode string, delay time.Duration) {
	w.t.Helper()
	w.Call("PUT", "tasks", object{"mode": mode, "delay": nilIfZero(delay)}, nil)
}

// MoveTask sets the state of a task: 1 (in progress), 2 (succeeded) or 3 (failed). Only state 3 takes an output.
func (w *World) MoveTask(requestID string, state int, output string) {
	w.t.Helper()
	w.Call("POST", "tasks/"+url.PathEscape(requestID), object{"state": state, "output": nilIfEmpty(output)}, nil)
}

// Outcome is how an attempt of a run ends.
type Outcome struct {
	// Result is "success", "failure", "timeout", or "live" to send the webhook.
	Result string
	// Times is the number of attempts that end like this; by default one.
	Times int
	// Delay is how long a success or a failure takes on the world's clock.
	Delay time.Duration
}

// Outcomes scripts an executor's next attempts, which then send no webhook.
// Later attempts have the result then, or succeed if that is empty.
func (w *World) Outcomes(executor int64, outcomes []Outcome, then string) {
	w.t.Helper()
	script := []object{}
	for _, each := range outcomes {
		entry := object{"result": each.Result, "delay": nilIfZero(each.Delay)}
		if each.Times != 0 {
			entry["times"] = each.Times
		}
		script = append(script, entry)
	}
	w.Call("PUT", fmt.Sprintf("executors/%d/outcomes", executor), object{"outcomes": script, "then": nilIfEmpty(then)}, nil)
}

// EndOutcomes sends the executor's webhooks again.
func (w *World) EndOutcomes(executor int64) {
	w.t.Helper()
	w.Call("DELETE", fmt.Sprintf("executors/%d/outcomes", executor), nil, nil)
}

// Prompt is a stub of the AI endpoints. It has either Jobs or a Decision.
type Prompt struct {
	// Prompt is the text to match, in which * is a wildcard.
	Prompt string `json:"prompt"`
	// Jobs are job configurations, such as {"cronExpression": "0 9 * * 1"}. Other fields get defaults.
	Jobs []map[string]any `json:"jobs"`
	// Decision is "clarify" or "reject", and Message its reason.
	Decision string `json:"decision,omitempty"`
	Message  string `json:"message,omitempty"`
}

// Prompts replaces the stubs of the AI endpoints. The first match wins, and the grammar answers other prompts.
func (w *World) Prompts(stubs ...Prompt) {
	w.t.Helper()
	w.Call("PUT", "prompts", object{"answers": append([]Prompt{}, stubs...)}, nil)
}
