package scheduler0mock

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
)

// setUpRequest is the body of PUT test. The server decides what the options and variables mean.
type setUpRequest struct {
	identity
	Options     object            `json:"options"`
	Environment map[string]string `json:"environment"`
	ProfileFile []byte            `json:"profileFile"`
	SeedFollows bool              `json:"seedFollows"`
	Report      bool              `json:"report"`
}

type setUpResponse struct {
	Login struct {
		APIKey, APISecret, Username, Password string
		AccountID                             json.Number
	}
	Warnings []string
}

func begin(t reporter, test identity, options []Options) (*World, error) {
	if len(options) > 1 {
		return nil, errors.New("a world takes at most one Options")
	}
	server, err := findServer()
	if err != nil {
		return nil, err
	}
	if !server.isOurs {
		preventCaching() // That server has options of its own, and may be waiting to judge the requests.
	}
	w := &World{URL: server.URL + "/worlds/" + worldName(test.Name, server), t: t, state: &state{server: server}}
	w.test, w.options = test, append(options, Options{})[0]
	response, err := w.setUp()
	if err != nil {
		_ = w.control("DELETE", "test?failed=true", nil, nil) // The world may not exist.
		return nil, err
	}
	w.isSwept = w.options.Variant != "" || os.Getenv("SCHEDULER0_SWEEP") != ""
	if w.isSwept {
		w.checkStacks()
	}
	warn(response.Warnings...)
	login := response.Login
	w.APIKey, w.APISecret, w.AccountID = login.APIKey, login.APISecret, login.AccountID.String()
	w.Username, w.Password = login.Username, login.Password
	return w, nil
}

// Reset returns the world to how it began, with its seed, clock, settings and faults. DeliverTo stays in effect.
func (w *World) Reset() {
	w.t.Helper()
	w.Call("POST", "reset", nil, nil)
	if _, err := w.setUp(); err != nil {
		w.fail(err)
	}
	w.hasReportedFailure.Store(false) // A sweep begins a new trace here.
}

func (w *World) setUp() (response setUpResponse, err error) {
	request := setUpRequest{identity: w.test, Environment: mockVariables(), SeedFollows: w.options.Seed != "", Report: true}
	if request.Options, err = w.options.body(); err != nil {
		return response, err
	}
	if path := os.Getenv("SCHEDULER0_MOCK_PROFILE_FILE"); path != "" {
		// The server knows whether it needs this file, and says so if it is missing.
		request.ProfileFile, _ = readInput(path)
	}
	if err := w.control("PUT", "test", request, &response); err != nil || !request.SeedFollows {
		return response, err
	}
	return w.loadSeed(w.options.Seed)
}

func (w *World) loadSeed(path string) (response setUpResponse, err error) {
	seed, err := readInput(path)
	if err != nil {
		return response, fmt.Errorf("cannot read the seed: %w", err)
	}
	if err := w.control("PUT", "test/seed", seed, &response); err != nil {
		return response, fmt.Errorf("%s: %w", path, err)
	}
	return response, nil
}

func mockVariables() map[string]string {
	logVariables()
	variables := map[string]string{}
	for _, variable := range os.Environ() {
		name, value, _ := strings.Cut(variable, "=")
		if strings.HasPrefix(name, "SCHEDULER0_MOCK_") || name == "SCHEDULER0_EXEC" || name == "SCHEDULER0_BASE_URL" {
			variables[name] = value
		}
	}
	return variables
}
