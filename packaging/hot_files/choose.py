#!/usr/bin/env python3
"""Profiles a build of the preset release, and adds to list.txt the sources that need optimizing.

It needs Linux, perf and Universal Ctags. Run `sh packaging/test.sh` first. A function that was
inlined shows only once its file is cold, so after --fresh, build and run this once more without it.
"""

import argparse
import re
import shutil
import sys
from collections import Counter, defaultdict
from pathlib import Path

from profiles import RATES, ROOT, Stack, printed_lines, record, stacks_by_row
from symbols import Symbols

LIST = Path(__file__).with_name("list.txt")
DURATIONS = ROOT / "tests/durations.txt"
SLOWDOWN = 7  # Unoptimized code takes about so many times as long.
BYTES_A_SECOND = 8000  # Optimizing so much source adds a second to the build.
# The share that cold files may add to a row. A profile includes the row's set-up, hence the margin
# to the limits in packaging/README.md.
STRICT_LOSS, OTHER_LOSS = 0.02, 0.10
STRICT_ROWS = re.compile("^frame_|_class|^speedup_(visitors|scripts)|^schedule_|^serve")
# Optimizing the templates of Asio and of Qt's widgets costs far more than these files' sizes say.
ALWAYS_COLD = ("app/server/transport/listener", "app/session/", "app/window", "views/editor/")
LEAST_SAMPLES = 2  # Of optimized time. Fewer are chance.


def size_of(source: str) -> int:
    return (ROOT / source).stat().st_size


def losses_of(stacks: Counter[Stack], symbols: Symbols) -> dict[str, float]:
    """How many samples each source adds when it is cold."""
    losses: dict[str, float] = defaultdict(float)
    for stack, count in stacks.items():
        for source in symbols.sources_of(stack):
            optimized_count = count if stack[0] in symbols.optimized else count / SLOWDOWN
            losses[source] += optimized_count * (SLOWDOWN - 1)
    return {source: loss for source, loss in losses.items() if not source.startswith(ALWAYS_COLD)}


def worth_their_time(losses: dict[str, float]) -> set[str]:
    """The sources that save the tests more time than they add to the build."""
    return {
        source
        for source, loss in losses.items()
        if loss / RATES["tests"] > size_of(source) / BYTES_A_SECOND
    }


def needed_to_keep(allowed: float, losses: dict[str, float]) -> set[str]:
    """Leaves cold the sources that lose least for their size, while the allowed loss lasts."""
    needed = set()
    for source in sorted(losses, key=lambda source: (losses[source] / size_of(source), source)):
        if losses[source] <= allowed:
            allowed -= losses[source]
        elif losses[source] >= LEAST_SAMPLES * (SLOWDOWN - 1):
            needed.add(source)
    return needed


def add_hot_sources(hot: set[str], work: str, build: Path) -> None:
    rows = stacks_by_row(work, build)
    seen = {symbol for stacks in rows.values() for stack in stacks for symbol in stack}
    if not seen:
        sys.exit(f"error: the profile of {work} has no sample of a program in {build}")
    symbols = Symbols(build, sorted(seen))

    for row, stacks in rows.items():
        losses = {s: loss for s, loss in losses_of(stacks, symbols).items() if s not in hot}
        allowed = stacks.total() * (STRICT_LOSS if STRICT_ROWS.search(row) else OTHER_LOSS)
        more = worth_their_time(losses) if work == "tests" else needed_to_keep(allowed, losses)
        print(f"{row}: {stacks.total()} samples, {len(more)} more hot files")
        hot |= more


def write_durations(build: Path) -> None:
    log = "".join(line for _, line in printed_lines("tests", build))
    tests = re.findall(r"Test +#\d+: (\S+) .* Passed +([\d.]+) sec", log)
    lines = [f"{name} {float(taken):.0f}\n" for name, taken in sorted(tests) if float(taken) >= 2]
    head = "# The seconds of the longer tests. packaging/hot_files/choose.py renews them.\n"
    DURATIONS.write_text(head + "".join(lines))


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default=ROOT / "build/release")
    parser.add_argument("--only", choices=RATES, action="append", help="profile only this work")
    parser.add_argument("--fresh", action="store_true", help="begin with an empty list")
    parser.add_argument("--recorded", action="store_true", help="read the last profiles again")
    options = parser.parse_args()

    if not shutil.which("perf") or not shutil.which("ctags"):
        parser.error("perf or ctags is missing: install linux-perf and universal-ctags")
    if not (options.build / "maqueta").exists():
        parser.error(f"{options.build} has no program: run sh packaging/test.sh")
    for work in options.only or RATES:
        if options.recorded and not (options.build / f"{work}.json").exists():
            parser.error(f"there is no profile of {work}: leave out --recorded")
    return options


def main() -> None:
    options = parse_options()
    build = options.build.resolve()
    hot = set() if options.fresh else set(re.findall(r"^\w\S*", LIST.read_text(), re.MULTILINE))

    for work in options.only or RATES:
        if not options.recorded:
            record(work, build)
        add_hot_sources(hot, work, build)
        if work == "tests":
            write_durations(build)

    head = "# The sources that the presets release and dev optimize, from choose.py.\n"
    LIST.write_text(head + "".join(f"{source}\n" for source in sorted(hot)))
    print(f"{LIST}: {len(hot)} files, {sum(map(size_of, hot)) // 1000} kB")


if __name__ == "__main__":
    main()
