# The requests of the documentation, word for word. What has no comment above it is ours: it makes the job that the samples
# after it speak of. A running scheduler cannot be started, so that sample comes after the one that shuts it down.

## Scheduler management
# Get scheduler info
curl http://localhost:5000/scheduler

# Pause scheduler
curl -X POST http://localhost:5000/scheduler/pause

# Resume scheduler
curl -X POST http://localhost:5000/scheduler/resume

# Shutdown scheduler (wait for jobs)
curl -X POST http://localhost:5000/scheduler/shutdown \
  -H "Content-Type: application/json" \
  -d '{"wait": true}'

# Start scheduler
curl -X POST http://localhost:5000/scheduler/start

## Job management
# Add a new job
curl -X POST http://localhost:5000/scheduler/jobs \
  -H "Content-Type: application/json" \
  -d '{
    "id": "test_job",
    "func": "mymodule:my_function",
    "trigger": "interval",
    "seconds": 30,
    "name": "Test Job"
  }'

# Get all jobs
curl http://localhost:5000/scheduler/jobs

# Get specific job
curl http://localhost:5000/scheduler/jobs/test_job

# Update job (change interval)
curl -X PATCH http://localhost:5000/scheduler/jobs/test_job \
  -H "Content-Type: application/json" \
  -d '{"seconds": 60}'

# Delete job
curl -X DELETE http://localhost:5000/scheduler/jobs/test_job

## Job control
curl -X POST http://localhost:5000/scheduler/jobs -H "Content-Type: application/json" \
  -d '{"id": "test_job", "func": "mymodule:my_function", "trigger": "interval", "seconds": 30}'

# Pause job
curl -X POST http://localhost:5000/scheduler/jobs/test_job/pause

# Resume job
curl -X POST http://localhost:5000/scheduler/jobs/test_job/resume

# Run job immediately
curl -X POST http://localhost:5000/scheduler/jobs/test_job/run

## Advanced job creation
# Cron job
curl -X POST http://localhost:5000/scheduler/jobs \
  -H "Content-Type: application/json" \
  -d '{
    "id": "daily_task",
    "func": "tasks:daily_cleanup",
    "trigger": "cron",
    "hour": 2,
    "minute": 0,
    "name": "Daily Cleanup Task",
    "misfire_grace_time": 300
  }'

# Date job (one-time execution)
curl -X POST http://localhost:5000/scheduler/jobs \
  -H "Content-Type: application/json" \
  -d '{
    "id": "delayed_task",
    "func": "tasks:process_data",
    "trigger": "date",
    "run_date": "2024-12-25T10:00:00",
    "args": ["data.json"],
    "kwargs": {"format": "json"}
  }'
