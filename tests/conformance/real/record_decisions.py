#!/usr/bin/env python3
"""Records what the real scheduler decides about random variants of the recorded cases.

Each variant has other sizes of nodes and pods. Its `expected` has the scores that the scheduler
logs, or the message with which it refuses the pod. With one feasible node it logs no scores, and
`expected` has that node.
"""

import argparse
import copy
import gzip
import json
import random
import re
import time
from pathlib import Path
from typing import Any, TextIO

from control_plane import Client, control_plane

CASES = Path(__file__).resolve().parents[2] / "data/scheduler/verdicts.jsonl.gz"
# A case has its objects as they are stored.
PLUGINS = (
    "ServiceAccount,Priority,DefaultTolerationSeconds,TaintNodesByCondition,"
    "StorageObjectInUseProtection,DefaultStorageClass,RuntimeClass"
)
MERGE = "application/merge-patch+json"
SCORE = re.compile(r'"Plugin scored node for pod" .*plugin="(\w+)" node="(.+)" score=(\d+)')
# How long the scheduler's informers are given to hear of the objects.
SETTLE_SECONDS = 0.4


def variant(case: dict[str, Any], chance: random.Random) -> dict[str, Any]:
    given = copy.deepcopy(case["input"])
    for node in given["nodes"]:
        if chance.random() < 0.5:
            size = {"cpu": str(chance.choice([1, 2, 4, 8])), "memory": f"{chance.randint(2, 32)}Gi"}
            for amounts in ("capacity", "allocatable"):
                node["status"].setdefault(amounts, {}).update(size)
    spec = given["pod"]["spec"]
    asked = {"cpu": f"{chance.randint(1, 30)}00m", "memory": f"{chance.randint(1, 40)}00Mi"}
    where = chance.choice(["container", "pod", "nowhere", "as recorded"])
    if where != "as recorded":
        for container in spec["containers"] + spec.get("initContainers", []):
            container.pop("resources", None)
    if where in ("container", "pod"):
        (spec if where == "pod" else spec["containers"][0])["resources"] = {"requests": asked}
    return given


def path_of(item: dict[str, Any]) -> str:
    version, kind = item["apiVersion"], item["kind"]
    plural = kind.lower() + ("es" if kind.endswith("s") else "s")
    namespace = item["metadata"].get("namespace")
    root = "/api/v1" if version == "v1" else f"/apis/{version}"
    return f"{root}/namespaces/{namespace}/{plural}" if namespace else f"{root}/{plural}"


def create(client: Client, item: dict[str, Any]) -> str:
    path = f"{path_of(item)}/{item['metadata']['name']}"
    answer = client.ask("POST", path_of(item), item)
    if answer.code == 409:
        client.ask("PUT", path, item)
    elif answer.code != 201:
        raise RuntimeError(f"{path}: {answer.body}")
    if "status" in item:
        client.ask("PATCH", f"{path}/status", {"status": item["status"]}, MERGE)
    if "deletionTimestamp" in item["metadata"]:
        client.ask("DELETE", f"{path}?gracePeriodSeconds=3600")
    return path


def outcome(client: Client, pod: str, log: TextIO) -> dict[str, Any]:
    """Empty if the scheduler waits for a volume, which nobody provisions here."""
    for _ in range(40):
        time.sleep(0.05)
        stored = client.ask("GET", pod).body
        conditions = {each["type"]: each for each in stored["status"].get("conditions", [])}
        if "PodScheduled" in conditions:
            break
    else:
        return {}
    if "nodeName" not in stored["spec"]:
        return {"message": conditions["PodScheduled"]["message"]}
    scores: dict[str, Any] = {}
    for plugin, node, score in SCORE.findall(log.read()):
        scores.setdefault(node, {"plugins": {}})["plugins"][plugin] = int(score)
    for each in scores.values():
        each["total"] = sum(each["plugins"].values())
    return {"scores": scores} if scores else {"feasible": [stored["spec"]["nodeName"]]}


def decide(client: Client, given: dict[str, Any], log: TextIO) -> dict[str, Any]:
    objects = given["objects"]
    for namespace in objects.get("namespaces", []):
        create(client, namespace)
    others = [item for name, items in objects.items() if name != "namespaces" for item in items]
    paths = [create(client, item) for item in others + given["nodes"] + given["pods"]]
    time.sleep(SETTLE_SECONDS)
    log.read()
    paths.append(create(client, given["pod"]))
    expected = outcome(client, paths[-1], log)
    for path in reversed(paths):
        client.ask("PATCH", path, {"metadata": {"finalizers": None}}, MERGE)
        client.ask("DELETE", path, {"gracePeriodSeconds": 0, "propagationPolicy": "Background"})
    return expected


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file", type=Path, help="receives the cases, as .jsonl.gz")
    parser.add_argument("--seed", type=int, default=random.randrange(10**9))
    parser.add_argument("--count", type=int, default=150)
    options = parser.parse_args()
    print(f"The seed is {options.seed}.", flush=True)
    chance = random.Random(options.seed)
    cases = [json.loads(line) for line in gzip.decompress(CASES.read_bytes()).splitlines()]
    lines = []
    with control_plane(f"--disable-admission-plugins={PLUGINS}") as plane:
        plane.start_scheduler("--v=10")
        client = plane.client()
        version = client.ask("GET", "/version").body["gitVersion"]
        with (plane.folder / "kube-scheduler.log").open(errors="replace") as log:
            time.sleep(5)
            for case in chance.sample(cases, options.count):
                given = variant(case, chance)
                if expected := decide(client, given, log):
                    made = {"kubernetesVersion": version, "input": given, "expected": expected}
                    lines.append(json.dumps(case | made, separators=(",", ":")) + "\n")
    options.file.write_bytes(gzip.compress("".join(lines).encode(), mtime=0))
    print(f"{len(lines)} of {options.count} cases were decided.")


if __name__ == "__main__":
    main()
