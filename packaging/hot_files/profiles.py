"""Runs the benchmarks, `maqueta serve` and the tests under perf, and reads the samples."""

import json
import os
import subprocess
import sys
import time
from bisect import bisect
from collections import Counter, defaultdict
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# Samples a second. Some benchmarks last only a fraction of one.
RATES = {"benchmarks": 997, "serve": 997, "tests": 97}

# Mangled names, from the running function up to its callers. Empty outside our programs.
Stack = tuple[str, ...]


def command_of(work: str, build: Path) -> list[str]:
    maqueta = str(build / "maqueta")
    lists = str(ROOT / "tests/conformance/real/list_speed.py")
    return {
        "benchmarks": [maqueta, "bench"],
        "serve": [sys.executable, "-B", lists, maqueta, "--against", maqueta, "--pairs", "50"],
        "tests": ["ctest", "--test-dir", str(build), "--parallel", str(os.cpu_count())],
    }[work]


def record(work: str, build: Path) -> None:
    """Leaves WORK.perf in the build folder, and in WORK.json each printed line with its time."""
    perf = ["perf", "record", "--quiet", "--no-buildid", "-g", "--event", "cpu-clock:u"]
    perf += ["--clockid", "monotonic", "--freq", str(RATES[work])]
    perf += ["--output", str(build / f"{work}.perf"), "--", *command_of(work, build)]
    environment = {**os.environ, "QT_QPA_PLATFORM": "offscreen", "LC_ALL": "C.UTF-8"}

    (build / f"{work}.json").unlink(missing_ok=True)
    lines = []
    with subprocess.Popen(perf, stdout=subprocess.PIPE, text=True, env=environment) as child:
        for line in child.stdout or ():
            print(line, end="", flush=True)
            lines.append((time.monotonic(), line))

    if child.returncode != 0:
        sys.exit(f"error: the run of {work} under perf has failed; see above")
    (build / f"{work}.json").write_text(json.dumps(lines))


def printed_lines(work: str, build: Path) -> list[tuple[float, str]]:
    return [(at, line) for at, line in json.loads((build / f"{work}.json").read_text())]


def samples_of(work: str, build: Path) -> Iterator[tuple[float, str, Stack]]:
    """Gives each sample's time, thread name and stack."""
    script = ["perf", "script", "--no-demangle", "--no-inline", "--max-stack", "16"]
    script += ["--fields", "comm,time,ip,sym,dso", "--input", str(build / f"{work}.perf")]
    text = subprocess.check_output(script, text=True, errors="replace")

    for sample in filter(str.strip, text.split("\n\n")):
        head, *frames = sample.strip().splitlines()
        thread, at = head.rstrip(": ").rsplit(maxsplit=1)
        is_ours = bool(frames) and f"({build}/" in frames[0]
        yield float(at), thread, tuple(frame.split()[1] for frame in frames) if is_ours else ()


def stacks_by_row(work: str, build: Path) -> dict[str, Counter[Stack]]:
    """A benchmark's samples are those before the line with its result. Other work is one row."""
    lines = printed_lines(work, build) if work == "benchmarks" else [(0.0, work)]
    ends = [at for at, _ in lines[:-1]]

    rows: dict[str, Counter[Stack]] = defaultdict(Counter)
    for at, thread, stack in samples_of(work, build):
        is_client = work == "serve" and thread.startswith("python")
        if not is_client:
            rows[lines[bisect(ends, at)][1].split()[0]][stack] += 1
    return rows
