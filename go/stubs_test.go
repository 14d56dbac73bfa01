package scheduler0mock

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"time"
)

// Users compare these with ==, also in generic code.
func isSame[T comparable](a, b T) bool { return a == b }

var _ = isSame(Fault{}, Fault{}) && isSame(Where{}, Where{}) && isSame(Request{}, Request{})

func TestFaultHasEveryParameterOfTheCatalogue(t *testing.T) {
	var document struct {
		Components struct {
			Schemas struct {
				FaultSetting struct {
					Properties map[string]struct{ Properties object }
				}
			}
		}
	}
	New(t).Call("GET", "openapi.json", nil, &document)
	fault := Fault{Where: &Where{}, Headers: &Headers{}}
	for _, target := range []any{&fault, fault.Where} {
		value := reflect.ValueOf(target).Elem()
		for index := 0; index < value.NumField(); index++ {
			switch field := value.Field(index); field.Kind() {
			case reflect.String:
				field.SetString("x")
			case reflect.Bool:
				field.SetBool(true)
			case reflect.Int, reflect.Int64, reflect.Float64:
				field.Set(reflect.ValueOf(1).Convert(field.Type()))
			}
		}
	}
	var sent object
	text, _ := json.Marshal(faultBody(fault))
	equal(t, json.Unmarshal(text, &sent), nil)
	parameters := document.Components.Schemas.FaultSetting.Properties
	equal(t, len(sent), len(parameters))
	for name := range parameters {
		equal(t, sent[name] != nil, true)
	}
	for name := range parameters["where"].Properties {
		equal(t, sent["where"].(object)[name] != nil, true)
	}
}

func TestRequestAndDeliveryHaveHeadersAndBodies(t *testing.T) {
	w := New(t)
	dailyJob(w, "0 0 9 * * *")
	w.Advance(day)
	w.Fault("status", Fault{Status: 200, Body: `{"data": 1}`, Headers: &Headers{"content-type": "text/html"}})
	w.API("GET", "jobs", nil, nil)

	created, listed := w.Request(w.Requests()[0]), w.Request(w.Requests()[1])
	equal(t, created.Request.Header.Get("X-Account-ID"), "123")
	equal(t, strings.Contains(created.Request.Body, `"data":"tea"`), true)
	equal(t, listed.Request.Body, "")
	equal(t, listed.Response.Header.Values("Content-Type"), []string{"text/html"})
	equal(t, w.Delivery(w.Deliveries()[0]).Response.Body, `{"received":true}`)
}

func TestTasksMoveByHand(t *testing.T) {
	w := New(t, Options{NotStrict: true})
	w.Tasks("after", time.Minute)
	w.Tasks("manual", 0)
	for _, end := range []struct {
		state, jobs int
		output      string
	}{{3, 0, "full"}, {2, 1, ""}} {
		var id string
		job := object{"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "me", "spec": "@daily"}
		w.API("POST", "jobs", []object{job}, &id)
		w.MoveTask(id, 1, "")
		w.MoveTask(id, end.state, end.output)
		equal(t, len(w.Jobs()), end.jobs)
	}
}

func TestOutcomesReplaceWebhooksUntilTheyEnd(t *testing.T) {
	w := New(t)
	dailyJob(w, "0 0 9 * * *")
	w.Outcomes(456, []Outcome{{Result: "failure", Times: 2, Delay: time.Second}, {Result: "success"}}, "timeout")
	equal(t, w.Advance(4*day).Failed, 3)
	w.EndOutcomes(456)
	w.Advance(day)
	equal(t, len(w.Deliveries()), 1)
}

func TestPromptsAreStubbed(t *testing.T) {
	w := New(t)
	w.Prompts(Prompt{Prompt: "Envía*", Jobs: []object{{"cronExpression": "0 9 * * 1"}}}, Prompt{Prompt: "*", Decision: "reject"})
	var result json.RawMessage
	w.API("POST", "ai/prompt", object{"prompt": "Envía el informe"}, &result)
	equal(t, strings.Contains(string(result), "0 9 * * 1"), true)
	w.Prompts()
	w.API("POST", "ai/prompt", object{"prompt": "Please send the report every day at 9am."}, nil)
}
