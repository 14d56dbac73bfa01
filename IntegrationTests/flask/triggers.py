"""Compares the runs of triggers with those of APScheduler itself, over random questions from a fixed seed.

Both must give the same texts, offsets, microseconds and all, or refuse with the same words. Zones come from the pinned
`tzdata` package, the same release as Foundation's in the pinned toolchain.
"""

import argparse
import datetime
import json
import random
import shlex
import subprocess
import sys
import zoneinfo

from apscheduler.triggers.cron import CronTrigger
from apscheduler.triggers.date import DateTrigger
from apscheduler.triggers.interval import IntervalTrigger

zoneinfo.reset_tzpath(to=[])
UTC = datetime.timezone.utc
LATENESS = datetime.timedelta(milliseconds=1)
EPOCH = datetime.datetime(1970, 1, 1, tzinfo=UTC)
FIELDS = {
    "year": (1970, 9999), "month": (1, 12), "day": (1, 31), "week": (1, 53), "day_of_week": (0, 6), "hour": (0, 23),
    "minute": (0, 59), "second": (0, 59),
}
MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split()
DAYS = "mon tue wed thu fri sat sun".split()
# Clocks that change in odd ways, more often than others.
ODD_ZONES = """
    America/Sao_Paulo Asia/Beirut Africa/Cairo Australia/Lord_Howe Pacific/Auckland Pacific/Chatham Pacific/Apia
    Asia/Kathmandu Europe/Paris America/New_York America/St_Johns Europe/Dublin Antarctica/Troll Africa/Casablanca
    Asia/Tehran America/Santiago Asia/Gaza Europe/London America/Caracas UTC America/Havana
""".split()
STRANGE = """
    60 24 32 13 7 0 00 05 5-5 5-7/2 7-5 5/10 59/2 */0 */7 */60 */x * ** ? -1 1.5 100000 1,,2 ,1 1, 1-2-3 5-5/1 *,5 x
    mon MON mon-fri/2 fri-mon mon5 monday mon- mon-x jan January dec-jan jan-jan last Lastly last-1 sun-sat mon,3
    2nd_fri last_sun 1st__Mon 6th_fri 5th_wed 1st 1st_funday last_last last_fri_5 lastfri 1st_mon-fri _5_,_6_ 5_6 _
""".split()


# MARK: Questions


def number(rng, field, value):
    names = {"month": MONTHS, "day_of_week": DAYS}.get(field)
    if names and rng.random() < 0.4:
        return rng.choice([str.lower, str.upper, str.title])(names[value - FIELDS[field][0]])
    return f"{value:02}" if rng.random() < 0.1 else str(value)


def item(rng, field):
    if rng.random() < 0.01:
        return rng.choice(STRANGE).replace("_", " ")
    if field == "day" and rng.random() < 0.3:
        return rng.choice(["last", f"{rng.choice('1st 2nd 3rd 4th 5th last'.split())} {rng.choice(DAYS)}"])
    first, last = (2000, 2045) if field == "year" else FIELDS[field]
    low, high = sorted(rng.sample(range(first, last + 1), 2))
    step = rng.randint(1, max(1, (last - first) // 2))
    match rng.randrange(7):
        case 0 | 1 | 2:
            return number(rng, field, low)
        case 3:
            return f"{number(rng, field, low)}-{number(rng, field, high)}"
        case 4:
            return f"*/{step}"
        case 5:
            return f"{low}-{high}/{min(step, high - low)}"
        case _:
            return f"{low}/{step}"


def cron_question(rng):
    chances = {"year": 0.05, "month": 0.2, "day": 0.3, "week": 0.07, "day_of_week": 0.25, "hour": 0.7, "minute": 0.6, "second": 0.2}
    return {
        field: ",".join(item(rng, field) for _ in range(rng.choice([1, 1, 1, 2, 3])))
        for field, chance in chances.items() if rng.random() < chance
    }


def interval_question(rng):
    unit = rng.choice([1, 10**5, 10**6, 60 * 10**6, 3600 * 10**6, 86400 * 10**6])
    return {"interval": rng.randint(10**4, 10**6) if unit == 1 else rng.randint(1, 100) * unit}


def changes(name, years):
    """The instants at which the clocks of the zone change in those years, to the second."""
    zone = zoneinfo.ZoneInfo(name)

    def offset(second):
        return datetime.datetime.fromtimestamp(second, zone).utcoffset()

    found = []
    start, end = (int((datetime.datetime(year, 1, 1, tzinfo=UTC) - EPOCH).total_seconds()) for year in years)
    for low in range(start, end, 3 * 86400):
        high = low + 3 * 86400
        if offset(low) == offset(high):
            continue
        while high - low > 1:
            middle = (low + high) // 2
            low, high = (middle, high) if offset(middle) == offset(low) else (low, middle)
        found.append(high)
    return found


def date_text(rng, name, now):
    date = (EPOCH + datetime.timedelta(microseconds=now)).astimezone(zoneinfo.ZoneInfo(name))
    date += datetime.timedelta(seconds=rng.choice([-1, 1, 1]) * rng.choice([0, 60, 3600, 86400, 10**7]) * rng.random())
    if rng.random() < 0.1:
        return date.strftime("%Y-%m-%d")
    fraction = rng.choice(["", "", ".5", ".250000", ".123456"])
    return date.strftime("%Y-%m-%d %H:%M:%S") + fraction + rng.choice(["", "", "", "Z", "+05:30", "-03:00"])


def questions(rng, count):
    yield {"timezone": "UTC", "now": 0, "count": 6, "chance": 0, "month": "2", "day": "30"}
    yield {"timezone": "UTC", "now": 0, "count": 6, "chance": 0, "year": "9998-9999", "day": "1st mon"}
    odd = {name: changes(name, (2005, 2037)) for name in ODD_ZONES}
    names = sorted(name for name in zoneinfo.available_timezones() if "/" in name and name[0].isupper())
    for _ in range(count):
        kind = rng.choices(["cron", "interval", "date"], [10, 3, 1])[0]
        name = rng.choice(ODD_ZONES if rng.random() < 0.7 else names)
        second = rng.randrange(0, 2**31)
        if odd.get(name) and rng.random() < 0.7:
            second = rng.choice(odd[name]) + rng.randint(-2 * 86400, 6 * 3600)
        now = second * 10**6 + rng.choice([0, 0, 1, 250000, 999999])
        question = {"timezone": name, "now": now, "count": 6, "chance": rng.choice([0, 0.25, 1])}
        if kind == "date":
            yield question | {"run_date": date_text(rng, name, now)}
            continue
        question |= cron_question(rng) if kind == "cron" else interval_question(rng)
        if kind == "cron":
            # APScheduler looks for an impossible day up to the year 9999, which takes it seconds.
            question["end_date"] = f"{1970 + second // 31_556_952 + 9}-12-31"
        for key, chance in {"start_date": 0.3, "end_date": 0.2}.items():
            if rng.random() < chance:
                question[key] = date_text(rng, name, now)
        if rng.random() < 0.2:
            question["jitter"] = rng.choice([0, 0.5, 30, 3600])
        yield question


# MARK: Answers


def reference(question):
    """What APScheduler itself answers. Its jitter is drawn where the question says."""
    random.uniform = lambda low, high: low + (high - low) * question["chance"]
    now = EPOCH + datetime.timedelta(microseconds=question["now"])
    options = {key: question[key] for key in ("timezone", "start_date", "end_date", "jitter") if key in question}
    fields = {}
    try:
        if "run_date" in question:
            trigger = DateTrigger(question["run_date"], question["timezone"])
        elif "interval" in question:
            # Without a start date the first run counts from the moment the trigger is made.
            start = now + datetime.timedelta(microseconds=question["interval"])
            start = start.astimezone(zoneinfo.ZoneInfo(question["timezone"]))
            trigger = IntervalTrigger(seconds=question["interval"] / 10**6, **{"start_date": start} | options)
        else:
            given = {name: question[name] for name in FIELDS if name in question}
            trigger = CronTrigger(**given, **options)
            fields = {field.name: str(field) for field in trigger.fields if field.name in given}
    except ValueError as error:
        return {"error": str(error)}
    runs, run = [], None
    while len(runs) < question["count"]:
        # A scheduler asks for the next run when the last is due, which is always a little late.
        run = trigger.get_next_fire_time(run, run.astimezone(UTC) + LATENESS if run else now)
        if run is None:
            break
        if runs and run.timestamp() <= datetime.datetime.fromisoformat(runs[-1]).timestamp():
            return {"fields": fields, "runs": runs, "hangs": True}
        runs.append(run.isoformat())
    return {"fields": fields, "runs": runs}


def are_alike(ours, theirs):
    """Where jitter takes APScheduler back into an hour that comes twice, it hangs: ours goes on."""
    if theirs.pop("hangs", False):
        ours["runs"] = ours["runs"][: len(theirs["runs"])]
    return ours == theirs


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--command", required=True, help="the program trigger-runs")
    parser.add_argument("--count", type=int, default=6000, help="how many questions")
    parser.add_argument("--seed", type=int, default=20261217)
    options = parser.parse_args()

    asked = list(questions(random.Random(options.seed), options.count))
    finished = subprocess.run(
        shlex.split(options.command), input="".join(json.dumps(question) + "\n" for question in asked),
        capture_output=True, text=True, timeout=300, check=False)
    if finished.returncode != 0:
        sys.exit(f"the command ended with {finished.returncode}: {finished.stderr}")
    answers = [json.loads(line) for line in finished.stdout.splitlines()]
    if len(answers) != len(asked):
        sys.exit(f"{len(asked)} questions, {len(answers)} answers")
    failed = refused = runs = 0
    for question, ours in zip(asked, answers):
        theirs = reference(question)
        refused += "error" in theirs
        runs += len(theirs.get("runs", []))
        if not are_alike(ours, theirs):
            failed += 1
            if failed <= 20:
                print(f"{json.dumps(question)}\n  ours         {json.dumps(ours)}\n  APScheduler  {json.dumps(theirs)}")
    print(f"{len(asked)} triggers, {runs} runs, {refused} refused")
    print(f"{len(asked)} generated triggers compared: {failed} differ")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
