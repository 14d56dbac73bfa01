package reports

import (
	"testing"
	"time"

	"scheduler0mock"
)

func TestDailyReport(t *testing.T) {
	world := scheduler0mock.New(t)
	sent := 0
	service := &Service{
		URL: world.URL, APIKey: world.APIKey, APISecret: world.APISecret, AccountID: world.AccountID,
		Now: world.Now, Send: func(string) { sent++ },
	}
	world.DeliverTo(service, "/hooks/report")
	if err := service.Subscribe("ACME"); err != nil {
		t.Fatal(err)
	}
	world.Advance(7 * 24 * time.Hour)
	if sent != 7 {
		t.Fatalf("%d reports in a week", sent)
	}
}
