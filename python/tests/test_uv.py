"""uv caches an editable install, which must neither go stale nor depend on an untracked file."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

from scheduler0_mock.binary import find_program

ROOT = Path(__file__).resolve().parents[2]
FILES = [
    ".editable", ".gitignore", "LICENSE", "Sources/MockServer/Version.swift", "docs/guides/pytest.md", "pyproject.toml",
    "python",
]


def test_an_editable_install_survives_git_clean_and_follows_the_sources(tmp_path):
    clone, project, prebuilt = (tmp_path / name for name in ("clone", "project", "prebuilt"))
    environment = {
        **os.environ, "S0MOCK_PREBUILT": str(prebuilt), "UV_CACHE_DIR": str(tmp_path / "cache"), "PYTHONPATH": "",
        "UV_PYTHON": sys.executable, "UV_BUILD_CONSTRAINT": str(ROOT / ".ci/constraints.txt"),
    }

    def run(folder, *command):
        result = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True)
        assert result.returncode == 0, result.stderr
        return result.stdout + result.stderr

    def builds(*arguments):
        return "Built scheduler0-mock" in run(project, sys.executable, "-m", "uv", *arguments)

    for name in run(ROOT, "git", "ls-files", *FILES).splitlines():
        (clone / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, clone / name, follow_symlinks=False)
    run(clone, "git", "init")
    run(clone, "git", "add", ".")
    prebuilt.mkdir()
    (prebuilt / "NOTICES").touch()
    # The build reads only the program's header, and packing the rest takes long.
    (prebuilt / "scheduler0-mock").write_bytes(Path(find_program()).read_bytes()[: 1 << 16])
    project.mkdir()
    (project / "pyproject.toml").write_text('[project]\nname = "app"\nversion = "1"\nrequires-python = ">=3.11"\n')

    assert builds("add", "--editable", clone)
    run(clone, "git", "clean", "-xdf")
    assert not builds("sync")
    run(project, project / ".venv/bin/python", "-c", "import scheduler0_mock")
    (clone / "Sources/MockServer/Version.swift").touch()
    assert builds("sync")
    assert not builds("sync")
