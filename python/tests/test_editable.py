"""`pip install -e .`, with which the README begins, installs the debug build without compiling it again."""

import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PRINT_IMPORTABLE = "import importlib.util, sys; print(*filter(importlib.util.find_spec, sys.argv[1:]))"


def build_times():
    folder = ROOT / ".build/debug"
    return {file: file.stat().st_mtime_ns for file in [folder / "scheduler0-mock", *folder.glob("*.build/**/*.o")]}


def test_the_readmes_install_uses_the_debug_build(tmp_path, monkeypatch):
    readme = (ROOT / "README.md").read_text()
    monkeypatch.delenv("PYTHONPATH", raising=False)
    # Other suites import the same files by another path, which pytest would store in their bytecode.
    monkeypatch.setenv("PYTHONDONTWRITEBYTECODE", "1")
    monkeypatch.setenv("PIP_CONSTRAINT", str(ROOT / ".ci/constraints.txt"))
    subprocess.run([sys.executable, "-m", "venv", tmp_path / "venv"], check=True)
    before = build_times()
    arguments = re.search(r"`pip (install -e .*?)`", readme)[1].split()
    subprocess.run([tmp_path / "venv/bin/pip", *arguments], cwd=ROOT, check=True)
    assert build_times() == before, "the install has compiled something; was `make debug` up to date?"
    (tmp_path / "test_jobs.py").write_text(re.search(r"```python\n(.*?)```", readme, re.DOTALL)[1])
    subprocess.run([tmp_path / "venv/bin/pytest", "test_jobs.py::test_daily_job"], cwd=tmp_path, check=True)

    names = [path.stem for path in (ROOT / "python").glob("[a-z]*")]
    importable = subprocess.check_output([tmp_path / "venv/bin/python", "-I", "-c", PRINT_IMPORTABLE, *names])
    assert importable.split() == [b"scheduler0_mock"], "these could hide a project's own modules"
