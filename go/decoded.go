package scheduler0mock

import "reflect"

// Decoded has the options of CheckDecoded.
type Decoded struct {
	// Request is the ID of a row of Requests; by default the latest request that has succeeded.
	Request int64
	// Ignore names the fields that the SDK leaves out on purpose, such as "accountId" or "jobs/*/data".
	Ignore []string
}

// CheckDecoded fails the test if value, an SDK's result, lacks or changes a field of the latest successful response.
// It reads the value with encoding/json. The test continues, as it does after t.Error.
func (w *World) CheckDecoded(value any, options ...Decoded) {
	w.t.Helper()
	// A nil slice is an empty list, but encoding/json would write it as null, which means no result.
	if rows := reflect.Indirect(reflect.ValueOf(value)); rows.Kind() == reflect.Slice && rows.Len() == 0 {
		value = []any{}
	}
	body, ignore := object{"value": value}, []string{}
	for _, each := range options {
		if each.Request != 0 {
			body["request"] = each.Request
		}
		ignore = append(ignore, each.Ignore...)
	}
	body["ignore"] = ignore
	var result struct{ Failure string }
	w.Call("POST", "decoded", body, &result)
	if result.Failure != "" {
		w.t.Errorf("scheduler0mock: %s", result.Failure)
	}
}
