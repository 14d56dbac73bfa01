"""`prompt -`, with a seeded set of prompts that combine tasks, times, windows and days."""

import json
import subprocess

import pytest
from support.checkout import ROOT

ZONE = "America/Chicago"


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


def test_each_prompt_has_its_listed_schedule(program):
    rows = [line.split("\t") for line in (ROOT / "Fixtures/combined-prompts.tsv").read_text().splitlines()]
    expected = {(now, prompt): schedule for now, prompt, schedule in rows}
    results = schedules(program, expected)
    changed = ["\t".join([*case, found]) for case, found in results.items() if found != expected[case]]
    assert len(expected) > 1_500
    assert not changed, "\n".join(changed)


def read_prompts(program, content):
    return subprocess.run([program, "prompt", "-", "--now", "2026-01-01"], input=content, capture_output=True)


def test_a_byte_order_mark_and_windows_line_ends_change_nothing(program):
    text = "Every day at 9am\nCafé on Mondays 9–5 hourly"
    clean = read_prompts(program, text.encode())
    assert clean.returncode == 0 and clean.stdout.count(b"\n") == 2
    assert read_prompts(program, text.replace("\n", "\r\n").encode("utf-8-sig")).stdout == clean.stdout


@pytest.mark.parametrize("encoding", ["utf-16", "utf-16-le", "utf-16-be", "cp1252"])
def test_another_encoding_is_named(program, encoding):
    done = read_prompts(program, "Hourly 9–5\n".encode(encoding))
    assert (done.returncode, done.stdout) == (2, b"")
    assert b"line 1 is not UTF-8" in done.stderr


def test_a_line_has_a_limit(program):
    done = read_prompts(program, b"a" * (2 << 20))
    assert done.returncode == 2 and b"longer than 1 MiB" in done.stderr
