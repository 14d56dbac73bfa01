package scheduler0mock

import (
	"encoding/json"
	"time"
)

// JobID is a Scheduler0 job's number, such as "7", or a Flask-APScheduler job's name, such as "flask:tick".
type JobID string

// UnmarshalJSON accepts both.
func (id *JobID) UnmarshalJSON(text []byte) error {
	if text[0] == '"' {
		return json.Unmarshal(text, (*string)(id))
	}
	*id = JobID(text)
	return nil
}

// Advance counts the runs of an advance.
type Advance struct {
	From, To                 time.Time
	Fired, Succeeded, Failed int
}

// Job is a job with its next run. A date that it does not have is the zero time.
type Job struct {
	ID                           JobID
	Spec, Data, Timezone, Status string
	// Words is the schedule in English.
	Words                 string
	ProjectID, ExecutorID int64
	RetryMax              int
	StartDate, EndDate    time.Time
	Next                  time.Time
	// Reason says why there is no next run.
	Reason string
}

// Run is the result of running a job now.
type Run struct {
	// State is "success" or "failed".
	State  string
	Reason string
}

// Request is a row of the request log.
type Request struct {
	ID                             int64
	At                             time.Time
	Method, Path, Query, Operation string
	// Status is 0 if no response was sent.
	Status int
	Fault  string
}

// Difference is one way in which the real server would have behaved differently.
// docs/reference/differences.md has the names.
type Difference struct {
	Name, Sentence string
	// In is "request" or "answer", and Pointer is the place in its body.
	In, Pointer string
}

// Delivery is a row of the delivery log.
type Delivery struct {
	ID, ExecutorID int64
	At             time.Time
	JobIDs         []JobID
	Attempt        int
	URL            string
	// Status is 0 if the receiver did not respond.
	Status int
	// Outcome is "success" or "failed".
	Outcome       string
	Reason, Fault string
}

// Received is a request that a sink received. The names of its headers are in lower case.
type Received struct {
	At                 time.Time
	Method, Path, Body string
	Headers            map[string]string
}

// Fault has the parameters of all faults, which docs/reference/faults.md explains.
// A zero value leaves its parameter out.
type Fault struct {
	Status int `json:"status,omitempty"`
	// RetryAfter is in seconds.
	RetryAfter int           `json:"retryAfter,omitempty"`
	Delay      time.Duration `json:"-"`
	Times      int           `json:"times,omitempty"`
	After      int           `json:"after,omitempty"`
	Every      int           `json:"every,omitempty"`
	For        time.Duration `json:"-"`
	Where      *Where        `json:"where,omitempty"`
	// Documented gives the fault "status" the body that openapi.json shows for the operation.
	Documented bool `json:"documented,omitempty"`
	// Body is sent as it is, so it may be JSON or HTML.
	Body    string        `json:"body,omitempty"`
	Headers *Headers      `json:"headers,omitempty"`
	Jitter  time.Duration `json:"-"`
	By      time.Duration `json:"-"`
	Bytes   int           `json:"bytes,omitempty"`
	Leader  string        `json:"leader,omitempty"`
	Output  string        `json:"output,omitempty"`
	Count   int           `json:"count,omitempty"`
	Models  int           `json:"models,omitempty"`
	Chance  float64       `json:"chance,omitempty"`
	// Fault is the name in the catalogue, for a fault that is switched on under a name of your own.
	Fault string `json:"fault,omitempty"`
}

// Headers are those of the fault "status", as in &Headers{"Content-Type": "text/html"}.
// Fault has a pointer to them, so that it can be compared with ==.
type Headers map[string]string

// Where limits a fault to some requests, runs or tasks.
type Where struct {
	Method    string `json:"method,omitempty"`
	Path      string `json:"path,omitempty"`
	Operation string `json:"operation,omitempty"`
	Job       int64  `json:"job,omitempty"`
	Executor  int64  `json:"executor,omitempty"`
	// Task is a task's service, such as "create_job".
	Task string `json:"task,omitempty"`
}
