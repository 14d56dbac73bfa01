"""A seeded set of prompts that combine tasks, times, windows and days, and a program's schedules for them."""

import json
import random
import subprocess

ZONE = "America/Chicago"
PRESENTS = ["2027-02-10T07:40", "2027-02-10T16:10", "2027-02-12T20:15", "2027-01-01T00:00"]
TASKS = [
    "", "Remind me to stretch", "Remind me to cook dinner", "Remind me to take my morning pills", "Wake me up",
    "Water the plants", "Schedule a team meeting", "Email the team", "Send the report", "Plan date nights",
    "Run the backup", "Poll the API", "Delete expired sessions", "Check the queue", "Clear /tmp/cache",
]
TIMES = [
    "5", "8", "12", "2:00", "3:30", "6:00", "7:45", "12:30", "00:00", "08:00", "22:00", "1am", "9am", "2pm", "noon",
    "midnight",
]
INTERVALS = ["every 15 minutes", "every hour", "every 2 hours", "every 5 hours", "every 8 hours"]
DAYS = [
    "", "", "today", "tonight", "tomorrow", "on Friday", "on March 3", "every day", "on weekdays", "on weekends",
    "every Monday", "every Friday night", "on the 1st of every month",
]
PERIODS = ["", "this week", "next week", "in March", "for 2 days", "until Friday", "5 times", "except on Sundays"]
DATES = ["tomorrow", "Friday", "March 3", "2027-03-01"]
ZONES = ["", "", "", "", "UTC", "Berlin time"]
FORMS = [
    [DAYS, ["at"], TIMES, ZONES],
    [["at"], TIMES, ["and"], TIMES, DAYS],
    [["every day at"], TIMES, PERIODS],
    [INTERVALS, ["from"], TIMES, ["to"], TIMES, ZONES, DAYS],
    [INTERVALS, ["starting at", "from", "until", "after"], TIMES, DAYS + PERIODS],
    [INTERVALS + ["every day at 9am"], ["starting", "until"], DATES, ["at"], TIMES],
]


def combined_prompts(count=1600):
    """Pairs of a present time and a prompt."""
    choose = random.Random(1).choice
    return sorted({
        (choose(PRESENTS), " ".join(filter(None, map(choose, [TASKS, *choose(FORMS)])))) for _ in range(count)
    })


def schedule_text(jobs):
    if not isinstance(jobs, list):
        return "refused"
    fields = ("cronExpression", "timezone", "nextRunAt", "endDate")
    return " + ".join(", ".join(job[name] for name in fields if name in job) for job in jobs)


def schedules(program, cases):
    """Maps each pair of a present time and a prompt to its schedule."""
    results = {}
    for now in sorted({now for now, _ in cases}):
        prompts = [prompt for present, prompt in cases if present == now]
        command = [program, "prompt", "-", "--timezone", ZONE, "--now", f"{now}:00-06:00"]
        done = subprocess.run(command, input="\n".join(prompts) + "\n", text=True, capture_output=True, check=True)
        for prompt, line in zip(prompts, done.stdout.splitlines(), strict=True):
            results[now, prompt] = schedule_text(json.loads(line))
    return results


def table_text(results):
    return "".join(f"{now}\t{prompt}\t{schedule}\n" for (now, prompt), schedule in results.items())


def read_table(file):
    rows = [line.split("\t") for line in file.read_text().splitlines() if line and not line.startswith("#")]
    return {(now, prompt): schedule for now, prompt, schedule in rows}
