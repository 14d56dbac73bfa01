package scheduler0mock

import (
	"bytes"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"
)

// Certificates are checked at this time, because the clock of a synctest bubble starts in 2000.
var processStart = time.Now()

// Tests may replace http.DefaultTransport, or check for the goroutines that idle connections leave.
var client = &http.Client{Transport: &http.Transport{
	DisableKeepAlives: true,
	TLSClientConfig:   &tls.Config{Time: func() time.Time { return processStart }},
}}

// Call sends any request of the control API, such as Call("PUT", "snapshots/ready", nil, nil).
// A body is sent as JSON, or unchanged if it is a []byte. The response is decoded into result, unless that is nil.
func (w *World) Call(method, path string, body, result any) {
	w.t.Helper()
	if err := w.control(method, path, body, result); err != nil {
		w.fail(err)
	}
}

// API sends a request to the Scheduler0 API with the seed's credential, such as API("GET", "/jobs", nil, &page).
// The `data` of the response is decoded into result. A sweep injects no faults into these requests.
func (w *World) API(method, path string, body, result any) {
	w.t.Helper()
	w.reportFirstFailure()
	headers := map[string]string{
		"X-API-Key": w.APIKey, "X-Secret-Key": w.APISecret, "X-Account-ID": w.AccountID, "X-Mock-Caller": "test",
	}
	if err := send(method, w.URL+"/api/v1/", path, headers, body, &struct{ Data any }{result}); err != nil {
		w.fail(err)
	}
}

// control sends a request of the control API. Every such request of a world passes through here.
func (w *World) control(method, path string, body, result any) error {
	w.reportFirstFailure()
	return send(method, w.URL+"/__admin/", path, w.server.headers(), body, result)
}

type errorResponse struct {
	status int
	body   []byte
}

func (e errorResponse) Error() string {
	var problem struct{ Error, Hint string }
	if json.Unmarshal(e.body, &problem) != nil || problem.Error == "" {
		return fmt.Sprintf("%d: %s", e.status, bytes.TrimSpace(e.body))
	}
	return fmt.Sprintf("%d: %s\nhint: %s", e.status, problem.Error, problem.Hint)
}

func send(method, base, path string, headers map[string]string, body, result any) (err error) {
	defer func() {
		if err != nil {
			route, _, _ := strings.Cut(path, "?")
			err = fmt.Errorf("%s %s: %w", method, route, err)
		}
	}()
	content, isBytes := body.([]byte)
	if !isBytes && body != nil {
		if content, err = json.Marshal(body); err != nil {
			return err
		}
	}
	request, err := http.NewRequest(method, base+strings.TrimPrefix(path, "/"), bytes.NewReader(content))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	for name, value := range headers {
		request.Header.Set(name, value)
	}
	response, err := client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return err
	}
	if response.StatusCode >= 400 {
		return errorResponse{response.StatusCode, text}
	}
	if result == nil || len(text) == 0 {
		return nil
	}
	return json.Unmarshal(text, result)
}
