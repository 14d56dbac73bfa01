package scheduler0mock

import (
	"net/url"
	"time"
)

// Function is what the stubbed function of a Flask-APScheduler job does.
type Function struct {
	// Result is "success" (the default), "raises", or "missing" for a function that cannot be imported.
	Result string
	// Message is the message of the exception that it raises.
	Message string
	// Delay is how long a call takes on the world's clock.
	Delay time.Duration
}

// FunctionCall is one call of a Flask-APScheduler job's function.
type FunctionCall struct {
	At     time.Time
	Func   string
	JobID  JobID
	Args   []any
	Kwargs map[string]any
}

// Function sets what a function of Flask-APScheduler jobs does, such as "tasks:tea".
func (w *World) Function(name string, function Function) {
	w.t.Helper()
	body := object{
		"result": nilIfEmpty(function.Result), "message": nilIfEmpty(function.Message), "delay": duration(function.Delay),
	}
	w.Call("PUT", "functions/"+url.PathEscape(name), body, nil)
}

// FunctionCalls returns the calls of one function, or of all if name is empty, oldest first.
func (w *World) FunctionCalls(name string) []FunctionCall {
	w.t.Helper()
	path := "functions"
	if name != "" {
		path += "/" + url.PathEscape(name)
	}
	var list struct {
		Calls   []FunctionCall
		Warning string
	}
	w.list(path, &list)
	if list.Warning != "" {
		warn(list.Warning)
	}
	return list.Calls
}
