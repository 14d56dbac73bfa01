package scheduler0mock

import (
	"encoding/json"
	"fmt"
	"net/http"
)

// Exchange is a logged request and its response, with secrets masked.
type Exchange struct {
	Request Message
	// Response is nil if a webhook's receiver did not respond.
	Response *Message `json:"answer"`
}

// Message is one half of an Exchange.
type Message struct {
	Header http.Header
	// Body is the text. JSON may have lost its spacing.
	Body string
}

// UnmarshalJSON reads a message of the control API.
func (m *Message) UnmarshalJSON(text []byte) error {
	var message struct {
		Headers map[string]string
		Body    json.RawMessage
		Text    string
	}
	if err := json.Unmarshal(text, &message); err != nil {
		return err
	}
	*m = Message{Header: http.Header{}, Body: message.Text}
	for name, value := range message.Headers {
		m.Header.Set(name, value)
	}
	// The log has a body that is not JSON as a string, and none as null.
	if m.Body == "" && json.Unmarshal(message.Body, &m.Body) != nil {
		m.Body = string(message.Body)
	}
	return nil
}

// Request returns the headers and bodies of a row of Requests, as in Request(row).Request.Header.Get("User-Agent").
func (w *World) Request(row Request) (exchange Exchange) {
	w.t.Helper()
	w.Call("GET", fmt.Sprint("requests/", row.ID), nil, &exchange)
	return exchange
}

// Delivery returns the headers and bodies of a row of Deliveries.
func (w *World) Delivery(row Delivery) (exchange Exchange) {
	w.t.Helper()
	w.Call("GET", fmt.Sprint("deliveries/", row.ID), nil, &exchange)
	return exchange
}
