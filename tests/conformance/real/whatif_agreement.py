#!/usr/bin/env python3
"""Compares `maqueta whatif` with the real scheduler and eviction API, on random clusters.

The script stands in for the kubelets. It dumps a cluster, asks the real programs by scaling a
workload up or by evicting the pods of a node, and asks the model about the imported dump.
"""

import argparse
import collections
import gzip
import json
import random
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from control_plane import Client, control_plane
from random_clusters import Json, random_cluster

# The scheduler tries a refused pod again after 1 s and after 2 s.
QUIET_SECONDS = 3.0
PATIENCE_SECONDS = 180.0
MERGE = "application/merge-patch+json"
# Owners come before what they own, so that a cluster can be deleted in this order.
PATHS = {
    "Deployment": "/apis/apps/v1/namespaces/default/deployments",
    "StatefulSet": "/apis/apps/v1/namespaces/default/statefulsets",
    "DaemonSet": "/apis/apps/v1/namespaces/default/daemonsets",
    "ReplicaSet": "/apis/apps/v1/namespaces/default/replicasets",
    "ControllerRevision": "/apis/apps/v1/namespaces/default/controllerrevisions",
    "PodDisruptionBudget": "/apis/policy/v1/namespaces/default/poddisruptionbudgets",
    "LimitRange": "/api/v1/namespaces/default/limitranges",
    "ResourceQuota": "/api/v1/namespaces/default/resourcequotas",
    "Pod": "/api/v1/namespaces/default/pods",
    "Node": "/api/v1/nodes",
}


def condition(item: Json, kind: str) -> Json:
    found = (each for each in item["status"].get("conditions", []) if each["type"] == kind)
    return next(found, {})


def owner_kind(pod: Json) -> str:
    return str(pod["metadata"].get("ownerReferences", [{"kind": ""}])[0]["kind"])


def running_status(pod: Json, ready: bool) -> Json:
    since = pod["metadata"]["creationTimestamp"]

    def state(container: Json, runs: bool) -> Json:
        ended = {"terminated": {"exitCode": 0, "reason": "Completed", "finishedAt": since}}
        return {
            "name": container["name"],
            "image": container["image"],
            "imageID": "",
            "ready": ready,
            "started": runs,
            "restartCount": 0,
            "state": {"running": {"startedAt": since}} if runs else ended,
        }

    holds = {"PodScheduled": True, "Initialized": True, "ContainersReady": ready, "Ready": ready}
    first = pod["spec"].get("initContainers", [])
    return {
        "phase": "Running",
        "startTime": since,
        "conditions": [
            {"type": kind, "status": str(value), "lastTransitionTime": since}
            for kind, value in holds.items()
        ],
        "containerStatuses": [state(each, True) for each in pod["spec"]["containers"]],
        "initContainerStatuses": [state(each, "restartPolicy" in each) for each in first],
    }


def is_no_pod(manifest: Any) -> bool:
    return bool(manifest["kind"] != "Pod")


class Real:
    """Holds one cluster at a time on the real control plane."""

    def __init__(self, client: Client) -> None:
        self._client = client

    def must(self, method: str, path: str, body: Any = None) -> Json:
        kind = MERGE if method == "PATCH" else "application/json"
        answer = self._client.ask(method, path, body, kind)
        if answer.code >= 300:
            raise RuntimeError(f"{method} {path}: {answer.body}")
        return dict(answer.body)

    def items(self, kind: str) -> list[Json]:
        listed = self.must("GET", PATHS[kind])
        named = {"kind": kind, "apiVersion": listed["apiVersion"]}
        return [each | named for each in listed["items"]]

    def dump(self) -> list[Json]:
        objects = [each for kind in PATHS for each in self.items(kind)]
        for each in objects:
            each["metadata"].pop("managedFields", None)
        return objects

    def report(self, pod: Json, ready: bool) -> None:
        path = f"{PATHS['Pod']}/{pod['metadata']['name']}/status"
        self._client.ask("PATCH", path, {"status": running_status(pod, ready)}, MERGE)

    def settle(self, also: Callable[[], None] = lambda: None, quiet: float = QUIET_SECONDS) -> None:
        """Starts and ends pods as kubelets would, until nothing has changed for a while."""
        seen: list[str] = []
        began = changed = time.monotonic()
        while time.monotonic() < changed + quiet:
            if time.monotonic() > began + PATIENCE_SECONDS:
                raise RuntimeError("The real cluster does not come to rest.")
            also()
            pods = self.items("Pod")
            for pod in pods:
                if "deletionTimestamp" in pod["metadata"]:
                    path = f"{PATHS['Pod']}/{pod['metadata']['name']}"
                    same: Json = {"preconditions": {"uid": pod["metadata"]["uid"]}}
                    self._client.ask("DELETE", path, same | {"gracePeriodSeconds": 0})
                elif pod["spec"].get("nodeName") and pod["status"]["phase"] == "Pending":
                    self.report(pod, ready=True)
            watched = pods + self.items("PodDisruptionBudget")
            versions = [each["metadata"]["resourceVersion"] for each in watched]
            if versions != seen:
                seen, changed = versions, time.monotonic()
            time.sleep(0.3)

    def build(self, rng: random.Random) -> None:
        for kind, path in PATHS.items():
            while self.items(kind):
                self.must("DELETE", f"{path}?gracePeriodSeconds=0")
        cluster = random_cluster(rng)
        for each in cluster.nodes + cluster.rules:
            self.must("POST", PATHS[each["kind"]], each)
        self.settle(quiet=1.5)
        for each in sorted(cluster.workloads + cluster.budgets, key=is_no_pod):
            self.must("POST", PATHS[each["kind"]], each)
        self.settle()
        if rng.random() < 0.3:
            placed = [pod for pod in self.items("Pod") if "nodeName" in pod["spec"]]
            self.report(rng.choice(placed), ready=False)
            self.settle(quiet=1.5)

    def fit(self, workload: Json) -> Json:
        """Scales up until a pod is refused, and back again."""
        name, before = workload["metadata"]["name"], workload["spec"]["replicas"]
        path = f"{PATHS['Deployment']}/{name}"

        def own_pods() -> list[Json]:
            pods = self.items("Pod")
            return [pod for pod in pods if pod["metadata"].get("labels", {}).get("app") == name]

        def placed() -> int:
            return sum("nodeName" in pod["spec"] for pod in own_pods())

        had, wanted, message = placed(), before, ""
        while not message:
            wanted += 15
            self.must("PATCH", path, {"spec": {"replicas": wanted}})
            self.settle(quiet=1.0)
            for _ in range(int(PATIENCE_SECONDS)):
                pods = own_pods()
                tried = [condition(pod, "PodScheduled") for pod in pods]
                failure = condition(self.must("GET", path), "ReplicaFailure")
                if all(tried) and (len(pods) == wanted or failure):
                    break
                time.sleep(1)
            message = next((c["message"] for c in [*tried, failure] if "message" in c), "")
        fits = placed() - had
        self.must("PATCH", path, {"spec": {"replicas": before}})
        self.settle(quiet=1.5)
        return {"fits": fits, "message": message}

    def drain(self, node: Json) -> Json:
        """Evicts as `kubectl drain --force` does. Without that flag a bare pod blocks, too."""
        name = node["metadata"]["name"]
        self.must("PATCH", f"{PATHS['Node']}/{name}", {"spec": {"unschedulable": True}})
        here = [pod for pod in self.items("Pod") if pod["spec"].get("nodeName") == name]
        left = [pod["metadata"]["name"] for pod in here if owner_kind(pod) != "DaemonSet"]
        bare = [pod["metadata"]["name"] for pod in here if not owner_kind(pod)]

        def evict() -> None:
            for pod in list(left):
                body = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}}
                if self._client.ask("POST", f"{PATHS['Pod']}/{pod}/eviction", body).code < 300:
                    left.remove(pod)

        self.settle(evict)
        cordoned = node["spec"].get("unschedulable", False)
        self.must("PATCH", f"{PATHS['Node']}/{name}", {"spec": {"unschedulable": cordoned}})
        self.settle()
        return {"blocked": sorted(f"default/{pod}" for pod in left + bare)}


def questions(real: Real, seed: int) -> Iterator[Json]:
    rng = random.Random(seed)
    real.build(rng)
    for node in rng.sample(real.items("Node"), 2):
        words = ["--drain", node["metadata"]["name"]]
        yield {"seed": seed, "words": words, "dump": real.dump(), "real": real.drain(node)}
    for workload in rng.sample(real.items("Deployment"), 3):
        words = ["--fit", f"Deployment/default/{workload['metadata']['name']}"]
        yield {"seed": seed, "words": words, "dump": real.dump(), "real": real.fit(workload)}


def record(file: Path, seeds: range) -> None:
    fast = ("--kube-api-qps=500", "--kube-api-burst=1000")
    with control_plane() as plane, gzip.open(file, "wt") as out:
        plane.start_controller_manager(*fast)
        plane.start_scheduler(*fast)
        client = plane.client()
        while client.ask("GET", "/api/v1/namespaces/default/serviceaccounts/default").code != 200:
            time.sleep(0.5)
        for seed in seeds:
            for question in questions(Real(client), seed):
                out.write(json.dumps(question, separators=(",", ":")) + "\n")
            out.flush()
            print(f"Cluster {seed} is recorded.", flush=True)


def by_workload(pods: list[str]) -> dict[str, int]:
    """Pods of one workload race for what their budget allows, so only their number is certain."""
    return dict(collections.Counter(pod.split("-")[0] for pod in pods))


def difference(program: str, question: Json, folder: Path) -> str:
    dump, document = folder / "dump.json", folder / "cluster.maqueta"
    dump.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": question["dump"]}))
    output = ""
    for words in (
        ["import", str(dump), "--out", str(document)],
        ["whatif", str(document), *question["words"], "--format", "json"],
    ):
        done = subprocess.run([program, *words], capture_output=True, text=True, check=False)
        if done.returncode != 0:
            return done.stderr or f"the exit status is {done.returncode}"
        output = done.stdout
    model, real = json.loads(output), question["real"]
    if "fits" in real:
        return "" if model["fits"] == real["fits"] else f"{model['fits']} fit, really {real}"
    blocked = [each["pod"] for each in model["blocked"]]
    same = by_workload(blocked) == by_workload(real["blocked"])
    return "" if same else f"{model['blocked']} block, really {real['blocked']}"


def replay(program: str, file: Path) -> int:
    agrees: dict[int, bool] = {}
    with gzip.open(file, "rt") as lines, tempfile.TemporaryDirectory() as folder:
        for question in map(json.loads, lines):
            seed, wrong = question["seed"], difference(program, question, Path(folder))
            agrees[seed] = agrees.get(seed, True) and not wrong
            if wrong:
                print(f"Cluster {seed}, {' '.join(question['words'])}: {wrong}", flush=True)
    print(f"{sum(agrees.values())} of {len(agrees)} clusters agree.")
    return 0 if agrees and all(agrees.values()) else 1


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("maqueta", help="the program")
    parser.add_argument("file", type=Path, help="receives the recording, as NAME.jsonl.gz")
    parser.add_argument("--seed", type=int, default=random.randrange(1000, 10**9))
    parser.add_argument("--count", type=int, default=20, help="clusters to make")
    parser.add_argument("--replay", action="store_true", help="only reads the file")
    options = parser.parse_args()
    if not options.replay:
        print(f"The seeds begin at {options.seed}.", flush=True)
        record(options.file, range(options.seed, options.seed + options.count))
    return replay(options.maqueta, options.file)


if __name__ == "__main__":
    sys.exit(main())
