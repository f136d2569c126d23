#!/usr/bin/env python3
"""Records sequences of changes on the real controllers. sequences/__init__.py has examples."""

import argparse
import collections
import gzip
import json
import random
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from control_plane import ControlPlane, control_plane
from sequences import batch, garbage, policies, volumes, workloads
from sequences.recorder import add_runs, record
from sequences.stage import Change, Script, Stage

# The kinds that wait longest come first, so that the others can use their pauses.
KINDS: dict[str, Callable[[Stage], Iterator[Change]]] = {
    "cronjob": batch.cron_job,
    "volume": volumes.volume,
    "autoscaler": policies.autoscaler,
    "job": batch.job,
    "statefulset": workloads.stateful_set,
    "daemonset": workloads.daemon_set,
    "deployment": workloads.deployment,
    "replicaset": workloads.replica_set,
    "budget": policies.budget,
    "quota": policies.quota,
    "garbage": garbage.garbage,
}


def random_script(kind: str, seed: int) -> Script:
    stage = Stage(f"{kind}-{seed}")
    return Script(f"{kind}-{seed}", stage, KINDS[kind](stage), by_the_clock=kind == "cronjob")


def written_script(written: dict[str, Any]) -> Script:
    steps = written["steps"]
    changes = (Change(s.get("what", ""), s["requests"], s.get("quiet", 0)) for s in steps)
    return Script(written["id"], Stage(""), changes)


def read(file: Path) -> dict[str, dict[str, Any]]:
    text = gzip.decompress(file.read_bytes()) if file.suffix == ".gz" else file.read_bytes()
    return {each["id"]: each for each in map(json.loads, text.splitlines())}


def write(file: Path, recordings: dict[str, dict[str, Any]]) -> None:
    names = sorted(recordings, key=lambda name: (len(name), name))
    lines = (json.dumps(recordings[name], separators=(",", ":")) + "\n" for name in names)
    file.write_bytes(gzip.compress("".join(lines).encode(), mtime=0))


def start_controllers(plane: ControlPlane) -> None:
    fast = ("--kube-api-qps=2000", "--kube-api-burst=4000")
    # The TTL controller writes on each node how large the cluster is, and all runs share that.
    without_ttl = "--controllers=*,-ttl-controller"
    plane.start_controller_manager(*fast, without_ttl, "--node-monitor-period=1h")
    plane.start_scheduler(*fast)
    # The collector of garbage is the last to start. It is at work once this orphan has gone.
    client, path = plane.client(), "/api/v1/namespaces/default/configmaps"
    client.ask("POST", path, {"metadata": {"name": "orphan", "ownerReferences": [garbage.NOBODY]}})
    while client.ask("GET", f"{path}/orphan").code == 200:
        time.sleep(0.5)


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="receives KIND.jsonl.gz")
    parser.add_argument("--kinds", nargs="+", choices=KINDS, default=list(KINDS))
    parser.add_argument("--seed", type=int, default=random.randrange(1000, 10**9))
    parser.add_argument("--count", type=int, default=30, help="seeds for each kind")
    parser.add_argument("--script", type=Path, help="plays these sequences, one on each line")
    parser.add_argument("--again", nargs="+", metavar="ID", help="plays recordings twice more")
    parser.add_argument("--replay", metavar="CONFORMANCE", help="replays what was recorded")
    return parser.parse_args()


def main() -> int:
    options = arguments()
    options.folder.mkdir(parents=True, exist_ok=True)

    def file_of(name: str) -> Path:
        return Path(options.folder, name.rsplit("-", 1)[0] + ".jsonl.gz")

    files: dict[Path, dict[str, dict[str, Any]]] = collections.defaultdict(dict)
    if options.again:
        files |= {file: read(file) for file in set(map(file_of, options.again))}
        scripts = [written_script(files[file_of(name)][name]) for name in options.again]
    elif options.script:
        scripts = [written_script(each) for each in read(options.script).values()]
    else:
        seeds = range(options.seed, options.seed + options.count)
        print(f"The seeds go from {seeds[0]} to {seeds[-1]}.", flush=True)
        scripts = [random_script(kind, seed) for kind in options.kinds for seed in seeds]
    with control_plane("--enable-priority-and-fairness=false") as plane:
        start_controllers(plane)
        version = plane.client().ask("GET", "/version").body["gitVersion"]
        for recording in record(plane, scripts):
            recording["kubernetesVersion"] = version
            name = recording["id"]
            kept = files[file_of(name)]
            kept[name] = add_runs(kept[name], recording) if options.again else recording
            write(file_of(name), kept)
            print(f"{name} has {len(kept[name]['steps'])} steps.", flush=True)
    if not options.replay:
        return 0
    return subprocess.run([options.replay, "controllers", *files], check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
