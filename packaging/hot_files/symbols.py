"""Finds the source of a function by its name, so that a profile needs no debug information."""

import re
import subprocess
from collections import defaultdict
from pathlib import Path

from profiles import ROOT, Stack


def lines_of(*command: str, given: str = "") -> list[str]:
    return subprocess.check_output(command, cwd=ROOT, text=True, input=given).splitlines()


def sources_by_function() -> dict[str, set[str]]:
    """Overloads share a name, so a name may have several sources."""
    ctags = ["ctags", "-R", "-x", "--kinds-c++=f", "--_xformat=%F %{scope}::%N", "--exclude=*.h"]
    sources = defaultdict(set)
    for line in lines_of(*ctags, "--languages=c++", "app", "model", "views"):
        source, name = line.split()[:2]
        sources[re.sub(r"::__anon\w+", "", name)].add(source)
    return sources


def optimized_symbols(build: Path) -> set[str]:
    objects = [str(path) for path in build.glob("**/*_hot.dir/**/*.o")]
    if not objects:
        return set()
    return set(lines_of("nm", "--defined-only", "--format=just-symbols", *objects))


class Symbols:
    def __init__(self, build: Path, mangled: list[str]) -> None:
        self.optimized = optimized_symbols(build)
        self.sources: dict[str, frozenset[str]] = {}

        defined = sources_by_function()
        for symbol, text in zip(mangled, lines_of("c++filt", given="\n".join(mangled))):
            # A template that takes a lambda also names the function around that lambda.
            names = re.findall(r"maqueta::[\w:~]+", text.replace("(anonymous namespace)::", ""))
            found = (defined[name] for name in names if name in defined)
            self.sources[symbol] = frozenset(next(found, ()))

    def sources_of(self, stack: Stack) -> frozenset[str]:
        """A function of a header counts for its caller. Only unoptimized code keeps its callers."""
        for symbol in stack:
            if self.sources[symbol] or symbol in self.optimized:
                return self.sources[symbol]
        return frozenset()
