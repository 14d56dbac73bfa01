package scheduler0mock

import (
	"testing"
	"time"
)

type project struct {
	ID, AccountID     int64
	Name, Description string
	DateCreated       time.Time
	DateModified      time.Time
	CreatedBy         string `json:"author,omitempty"`
}

func TestCheckDecoded(t *testing.T) {
	var row project
	failsWith(t, func(t testing.TB) {
		w := New(t, Options{Profile: "documented"})
		w.API("GET", "/projects/123", nil, &row)
		w.CheckDecoded(row)
	}, `lost /data/createdBy: the response has "quickstart", the SDK has nothing`)
	failsWith(t, func(t testing.TB) { New(t).CheckDecoded(nil) }, "nothing to compare")

	w := New(t, Options{Profile: "documented"})
	w.API("GET", "/projects/123", nil, &row)
	w.API("GET", "/jobs", nil, nil)
	w.CheckDecoded([]project(nil))
	w.CheckDecoded(&row, Decoded{Request: w.Requests()[0].ID, Ignore: []string{"createdBy"}})
}
