package cases

import (
	"encoding/json"
	"net/http"
	"net/url"
	"os"
	"testing"
	"time"

	"scheduler0mock"
)

func TestCases(t *testing.T) {
	var cases map[string]struct {
		scheduler0mock.Options
		Strict         *bool
		WebhookTimeout string
	}
	if err := json.Unmarshal([]byte(os.Getenv("CASES")), &cases); err != nil {
		t.Fatal(err)
	}
	for name, given := range cases {
		options := given.Options
		if given.Strict != nil {
			options.Strict, options.NotStrict = *given.Strict, !*given.Strict
		}
		options.WebhookTimeout, _ = time.ParseDuration(given.WebhookTimeout)
		if given.WebhookTimeout == "none" {
			options.WebhookTimeout = scheduler0mock.NoTimeout
		}
		t.Run(name, func(t *testing.T) {
			world := scheduler0mock.New(t, options)
			query := url.Values{"case": {name}, "url": {world.URL}, "apiKey": {world.APIKey}}
			response, err := http.Get(os.Getenv("CASE_RUNNER") + "?" + query.Encode())
			if err != nil || response.StatusCode != 200 {
				t.Fatal("the steps failed", err)
			}
		})
	}
}
