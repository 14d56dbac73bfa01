package scheduler0mock

import (
	"errors"
	"time"
)

// NoTimeout as Options.WebhookTimeout lets a handler take any time, as it may in a debugger.
const NoTimeout time.Duration = -1

// Options configure a world. What they leave out comes from `exec` or the environment, or else has its default.
type Options struct {
	// Seed is the path of a JSON or YAML seed file.
	Seed string
	// Now is where the clock starts; by default 2026-01-01T00:00:00Z.
	Now time.Time
	// Profile is "documented", "lenient", "realistic" (the default) or "server".
	Profile string
	// APILevel is "1.0" or "1.2" (the default).
	APILevel string
	// Strict fails a test that violates the OpenAPI document or meets a difference from the real server.
	Strict bool
	// AcceptDifferences names the differences and hazards that fail neither the test nor the run.
	AcceptDifferences []string
	// NotStrict exempts the test from SCHEDULER0_MOCK_STRICT and from `exec --strict-requests`.
	NotStrict bool
	// Clock is "frozen" (the default), "ticking" or "real".
	Clock string
	// Quirks switches single deviations of the real server on or off, by name.
	Quirks map[string]bool
	// Deliveries is "live" (the default) or "simulated".
	Deliveries string
	// ExecutionQuota is the number of runs that an account has a month, or "unlimited".
	ExecutionQuota any
	// WebhookTimeout is how long a handler may take; by default 30 s.
	WebhookTimeout time.Duration
	// Faults are on from the start, by name.
	Faults map[string]Fault
	// Variant is a variant of the sweep that the test always runs under, such as "response-lost:createJobs".
	Variant string
	// Accept names the causes that a sweep accepts in this test, such as "webhook-twice".
	Accept []string
	// LeaseTTL is how long a local executor counts as alive after a pull; by default 5 minutes.
	LeaseTTL time.Duration
	// FlaskPrefix is the path of the Flask-APScheduler API; by default "/scheduler".
	FlaskPrefix string
	// FlaskTimezone is the IANA time zone of its scheduler; by default UTC.
	FlaskTimezone string
	// FlaskAuth is the "USER:PASSWORD" that its requests must send.
	FlaskAuth string
	// FlaskJobDefaults may have "misfireGraceTime" (nil for no limit), "maxInstances" and "coalesce".
	FlaskJobDefaults map[string]any
	// FlaskJobStores and FlaskExecutors name those besides "default".
	FlaskJobStores, FlaskExecutors []string
}

// body has the options as the server takes them. The server reads null as "not given".
func (o Options) body() (object, error) {
	if o.Strict && o.NotStrict {
		return nil, errors.New("the options Strict and NotStrict cannot be combined")
	}
	faults := object{}
	for name, fault := range o.Faults {
		faults[name] = faultBody(fault)
	}
	body := object{
		"profile": nilIfEmpty(o.Profile), "apiLevel": nilIfEmpty(o.APILevel), "clock": nilIfEmpty(o.Clock),
		"deliveries": nilIfEmpty(o.Deliveries), "quirks": o.Quirks, "executionQuota": o.ExecutionQuota,
		"faults": faults, "acceptDifferences": o.AcceptDifferences, "variant": nilIfEmpty(o.Variant), "accept": o.Accept,
	}
	if !o.Now.IsZero() {
		body["now"] = o.Now
	}
	if o.Strict || o.NotStrict {
		body["strict"] = o.Strict
	}
	if o.WebhookTimeout == NoTimeout {
		body["webhookTimeout"] = "none"
	} else if o.WebhookTimeout != 0 {
		body["webhookTimeout"] = duration(o.WebhookTimeout)
	}
	if o.LeaseTTL != 0 {
		body["leaseTtl"] = duration(o.LeaseTTL)
	}
	o.addFlaskSettings(body)
	return body, nil
}

// addFlaskSettings leaves out what is not set, so that the run's settings apply.
func (o Options) addFlaskSettings(body object) {
	texts := map[string]string{"flaskPrefix": o.FlaskPrefix, "flaskTimezone": o.FlaskTimezone, "flaskAuth": o.FlaskAuth}
	for name, text := range texts {
		if text != "" {
			body[name] = text
		}
	}
	for name, list := range map[string][]string{"flaskJobStores": o.FlaskJobStores, "flaskExecutors": o.FlaskExecutors} {
		if list != nil {
			body[name] = list
		}
	}
	if o.FlaskJobDefaults != nil {
		body["flaskJobDefaults"] = o.FlaskJobDefaults
	}
}

func nilIfEmpty(text string) any {
	if text == "" {
		return nil
	}
	return text
}
