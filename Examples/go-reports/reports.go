// Package reports mails each customer a daily report. Its test passes, and it has two bugs that a sweep finds.
package reports

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"time"
)

// Service schedules reports, and sends them when the scheduler calls it.
type Service struct {
	URL, APIKey, APISecret, AccountID string

	Now  func() time.Time
	Send func(customer string)
}

// Subscribe sends the customer a report at 09:00 UTC each day.
func (s *Service) Subscribe(customer string) error {
	first := s.Now().Add(15 * time.Hour).Truncate(24 * time.Hour).Add(9 * time.Hour)
	job := map[string]any{
		"projectId": 123, "executorId": 456, "createdBy": "reports", "data": customer, "retryMax": 1,
		"spec": "0 0 9 * * *", "timezone": "UTC", "startDate": first,
	}
	var taskID string
	return s.call("POST", "/jobs", []any{job}, &taskID)
}

// ServeHTTP handles the scheduler's webhook.
func (s *Service) ServeHTTP(response http.ResponseWriter, request *http.Request) {
	var run struct {
		Job struct{ Data string }
	}
	if err := json.NewDecoder(request.Body).Decode(&run); err != nil {
		http.Error(response, err.Error(), http.StatusBadRequest)
		return
	}
	s.Send(run.Job.Data)
}

func (s *Service) call(method, path string, body, data any) error {
	var content bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&content).Encode(body); err != nil {
			return err
		}
	}
	request, err := http.NewRequest(method, s.URL+"/api/v1"+path, &content)
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("X-API-Key", s.APIKey)
	request.Header.Set("X-Secret-Key", s.APISecret)
	request.Header.Set("X-Account-ID", s.AccountID)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode >= 300 {
		return fmt.Errorf("%s %s returned %s", method, path, response.Status)
	}
	return json.NewDecoder(response.Body).Decode(&struct{ Data any }{data})
}
