// test_compiled_clients.py copies this file into a module that has the generated client.
package generated

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	sdk "generated/scheduler0"
	"scheduler0mock"
)

func TestOneOperationOfEachResource(t *testing.T) {
	seed := filepath.Join(t.TempDir(), "seed.yaml")
	if err := os.WriteFile(seed, []byte("extends: full\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	world := scheduler0mock.New(t, scheduler0mock.Options{Seed: seed})
	configuration := sdk.NewConfiguration()
	configuration.Servers = sdk.ServerConfigurations{{URL: world.URL + "/api/v1"}}
	client := sdk.NewAPIClient(configuration)
	user := context.WithValue(context.Background(), sdk.ContextAPIKeys, map[string]sdk.APIKey{
		"key": {Key: world.APIKey}, "secret": {Key: world.APISecret},
	})
	operator := context.WithValue(context.Background(), sdk.ContextAPIKeys, map[string]sdk.APIKey{"peer": {Key: "cmd"}})
	operator = context.WithValue(operator, sdk.ContextBasicAuth, sdk.BasicAuth{UserName: "username", Password: "password"})
	check := func(result any, _ *http.Response, err error) {
		t.Helper()
		if err != nil {
			t.Error(err)
			return
		}
		world.CheckDecoded(result)
	}

	job := sdk.NewJobCreate(123, "UTC")
	job.SetExecutorId(456)
	job.SetSpec("0 0 7 * * *")
	job.SetCreatedBy("me")
	check(client.JobsAPI.CreateJobs(user).XAccountID(123).JobCreate([]sdk.JobCreate{*job}).Execute())
	check(client.JobsAPI.ListJobs(user).XAccountID(123).Execute())
	check(client.HealthAPI.GetHealth(user).Execute())
	check(client.CredentialsAPI.ListCredentials(user).XAccountID(123).Execute())
	check(client.ProjectsAPI.ListProjects(user).XAccountID(123).Execute())
	check(client.ExecutorsAPI.ListExecutors(user).XAccountID(123).Execute())
	check(client.LocalExecutorsAPI.PullLocalExecutorJobs(user, 5000000032).XAccountID(123).Execute())
	check(client.AsyncTasksAPI.GetAsyncTask(user, "full").XAccountID(123).Execute())
	check(client.ExecutionsAPI.ListExecutions(user).XAccountID(123).Execute())
	check(client.FeaturesAPI.ListFeatures(user).XAccountID(123).Execute())
	check(client.AiAPI.GetAISettings(user).XAccountID(123).Execute())
	check(client.AiAPI.ListPromptRequests(user).XAccountID(123).Limit("1").Execute())
	check(client.AccountsAPI.GetAccount(operator, 5000000001).Execute())
	check(client.ClusterAPI.ListNodes(operator).Execute())
}
