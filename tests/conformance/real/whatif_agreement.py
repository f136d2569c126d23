#!/usr/bin/env python3
"""Compares `maqueta whatif` with the real scheduler and eviction API, on random clusters.

The script stands in for the kubelets. It dumps a cluster, asks the real programs by scaling a
workload up, evicting the pods of a node or silencing a zone, and asks the model about the dump.
"""

import argparse
import collections
import contextlib
import gzip
import json
import multiprocessing
import random
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from control_plane import Client, control_plane, real_programs
from random_clusters import DRIVER, GATE, HOST, ZONE, Json, random_cluster
from stand_ins import StandIns, is_ready

# The scheduler tries a refused pod again after 1 s, and looks for such pods every second.
QUIET_SECONDS = 3.0
PATIENCE_SECONDS = 360.0
# The real programs wait this long instead of 300 s. A dump says 300.
TOLERATION_SECONDS = 4
ADMISSION = "/apis/admissionregistration.k8s.io/v1"
MERGE = "application/merge-patch+json"
PATHS = {
    "MutatingWebhookConfiguration": f"{ADMISSION}/mutatingwebhookconfigurations",
    "ValidatingWebhookConfiguration": f"{ADMISSION}/validatingwebhookconfigurations",
    "Service": "/api/v1/namespaces/default/services",
    "Deployment": "/apis/apps/v1/namespaces/default/deployments",
    "StatefulSet": "/apis/apps/v1/namespaces/default/statefulsets",
    "DaemonSet": "/apis/apps/v1/namespaces/default/daemonsets",
    "ReplicaSet": "/apis/apps/v1/namespaces/default/replicasets",
    "ControllerRevision": "/apis/apps/v1/namespaces/default/controllerrevisions",
    "PodDisruptionBudget": "/apis/policy/v1/namespaces/default/poddisruptionbudgets",
    "LimitRange": "/api/v1/namespaces/default/limitranges",
    "ResourceQuota": "/api/v1/namespaces/default/resourcequotas",
    "Pod": "/api/v1/namespaces/default/pods",
    "PersistentVolumeClaim": "/api/v1/namespaces/default/persistentvolumeclaims",
    "PersistentVolume": "/api/v1/persistentvolumes",
    "StorageClass": "/apis/storage.k8s.io/v1/storageclasses",
    "CSIDriver": "/apis/storage.k8s.io/v1/csidrivers",
    "CSINode": "/apis/storage.k8s.io/v1/csinodes",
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


def awaits_scheduler(pod: Json) -> bool:
    tried = condition(pod, "PodScheduled")
    return not tried or "waiting for ephemeral volume" in tried.get("message", "")


def is_no_pod(manifest: Any) -> bool:
    return bool(manifest["kind"] != "Pod")


class Real:
    """Holds one cluster on the real control plane."""

    def __init__(self, client: Client, stand_ins: StandIns) -> None:
        self._client = client
        self._stand_ins = stand_ins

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
            for webhook in each.get("webhooks", []):
                webhook["clientConfig"] = GATE
            for toleration in each.get("spec", {}).get("tolerations", []):
                if toleration.get("tolerationSeconds") == TOLERATION_SECONDS:
                    toleration["tolerationSeconds"] = 300
        return objects

    def provision(self, claim: Json) -> None:
        """Makes a disk in the zone of the node that the scheduler has chosen."""
        meta = claim["metadata"]
        node = meta.get("annotations", {}).get("volume.kubernetes.io/selected-node")
        if not node or "volumeName" in claim["spec"]:
            return
        spec = {
            "storageClassName": "disk",
            "accessModes": ["ReadWriteOnce"],
            "capacity": {"storage": "1Gi"},
            "claimRef": {key: meta[key] for key in ("namespace", "name", "uid")},
            "csi": {"driver": DRIVER, "volumeHandle": meta["uid"]},
        }
        if zone := self.must("GET", f"{PATHS['Node']}/{node}")["metadata"]["labels"].get(ZONE):
            term = {"matchExpressions": [{"key": ZONE, "operator": "In", "values": [zone]}]}
            spec["nodeAffinity"] = {"required": {"nodeSelectorTerms": [term]}}
        volume = {"metadata": {"name": f"pvc-{meta['uid']}"}, "spec": spec}
        self._client.ask("POST", PATHS["PersistentVolume"], volume)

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
            claims = self.items("PersistentVolumeClaim")
            for claim in claims:
                self.provision(claim)
            for pod in pods:
                if pod["spec"].get("nodeName") not in [None, *self._stand_ins.alive]:
                    continue
                if "deletionTimestamp" in pod["metadata"]:
                    path = f"{PATHS['Pod']}/{pod['metadata']['name']}"
                    same: Json = {"preconditions": {"uid": pod["metadata"]["uid"]}}
                    self._client.ask("DELETE", path, same | {"gracePeriodSeconds": 0})
                elif pod["spec"].get("nodeName") and pod["status"]["phase"] == "Pending":
                    self.report(pod, ready=True)
            watched = pods + claims + self.items("PodDisruptionBudget")
            versions = [each["metadata"]["resourceVersion"] for each in watched]
            if versions != seen or any(map(awaits_scheduler, pods)):
                seen, changed = versions, time.monotonic()
            time.sleep(0.5)

    def build(self, rng: random.Random) -> None:
        cluster = random_cluster(rng)
        self._stand_ins.alive = [node["metadata"]["name"] for node in cluster.nodes]
        self._stand_ins.injected = cluster.injected
        for each in cluster.nodes + cluster.rules:
            self.must("POST", PATHS[each["kind"]], each)
        self.settle(quiet=1.5)
        if cluster.webhook:
            cluster.webhook["webhooks"][0]["clientConfig"] = self._stand_ins.client_config
            self.must("POST", PATHS[cluster.webhook["kind"]], cluster.webhook)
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
        self.settle()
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

    def lose(self, names: list[str]) -> Json:
        """Stops the heartbeats of the nodes, and waits until their pods are evicted."""
        before = [pod for pod in self.items("Pod") if owner_kind(pod) != "DaemonSet"]
        doomed = [pod["metadata"]["name"] for pod in before if pod["spec"].get("nodeName") in names]
        self._stand_ins.alive = [name for name in self._stand_ins.alive if name not in names]
        for _ in range(int(PATIENCE_SECONDS)):
            metas = [pod["metadata"] for pod in self.items("Pod")]
            if all("deletionTimestamp" in meta for meta in metas if meta["name"] in doomed):
                break
            time.sleep(1)
        self.settle(quiet=2 * QUIET_SECONDS)
        # A quota counts a dead node's pod until its grace period ends, and controllers back off.
        failures = [condition(each, "ReplicaFailure") for each in self.items("ReplicaSet")]
        if any("exceeded quota" in each.get("message", "") for each in failures):
            self.settle(quiet=90)
        placed = {pod["metadata"]["uid"] for pod in before if "nodeName" in pod["spec"]}
        ready = [pod["metadata"] for pod in self.items("Pod") if is_ready(pod)]
        started = by_workload([meta["name"] for meta in ready if meta["uid"] not in placed])
        served = by_workload([pod["metadata"]["name"] for pod in before if is_ready(pod)])
        return {
            "moved": dict(collections.Counter(started) & collections.Counter(by_workload(doomed))),
            "down": sorted(served.keys() - by_workload([meta["name"] for meta in ready]).keys()),
        }


def questions(real: Real, seed: int) -> Iterator[Json]:
    rng = random.Random(seed)
    real.build(rng)
    # In a drain, the eviction of a webhook's pod would race with the replacement of the others.
    gates = [pod for pod in real.items("Pod") if pod["metadata"]["name"].startswith("gate")]
    spared = {pod["spec"].get("nodeName") for pod in gates}
    nodes = [node for node in real.items("Node") if node["metadata"]["name"] not in spared]
    for node in rng.sample(nodes, min(2, len(nodes))):
        words = ["--drain", node["metadata"]["name"]]
        yield {"seed": seed, "words": words, "dump": real.dump(), "real": real.drain(node)}
    workloads = [each for each in real.items("Deployment") if each["metadata"]["name"] != "gate"]
    for workload in rng.sample(workloads, 3):
        words = ["--fit", f"Deployment/default/{workload['metadata']['name']}"]
        yield {"seed": seed, "words": words, "dump": real.dump(), "real": real.fit(workload)}
    labels = [node["metadata"]["labels"] for node in real.items("Node")]
    key = ZONE if ZONE in labels[0] else HOST
    value = rng.choice(labels)[key]
    lost = [each[HOST] for each in labels if each[key] == value]
    words = ["--lose", f"{key}={value}"]
    yield {"seed": seed, "words": words, "dump": real.dump(), "real": real.lose(lost)}


def ask_real(seed: int) -> list[Json]:
    """Each cluster has its own control plane, which remembers no back-off and no lost node."""
    fast = ("--kube-api-qps=500", "--kube-api-burst=1000")
    with (
        control_plane(f"--default-unreachable-toleration-seconds={TOLERATION_SECONDS}") as plane,
        contextlib.closing(StandIns(plane)) as stand_ins,
    ):
        plane.start_controller_manager(
            *fast,
            "--node-monitor-period=1s",
            "--node-monitor-grace-period=10s",
            "--node-eviction-rate=10",
            "--resource-quota-sync-period=5s",
        )
        config = {
            "apiVersion": "kubescheduler.config.k8s.io/v1",
            "kind": "KubeSchedulerConfiguration",
            "clientConnection": {"kubeconfig": str(plane.kubeconfig), "qps": 500, "burst": 1000},
            # With the usual 10 s, a cluster seems at rest while a pod waits that would fit.
            "podMaxBackoffSeconds": 1,
        }
        (plane.folder / "scheduler.json").write_text(json.dumps(config))
        plane.start_scheduler("--config=scheduler.json")
        client = plane.client()
        while client.ask("GET", "/api/v1/namespaces/default/serviceaccounts/default").code != 200:
            time.sleep(0.5)
        return list(questions(Real(client, stand_ins), seed))


def record(file: Path, seeds: range, jobs: int) -> None:
    real_programs()
    with multiprocessing.Pool(jobs) as pool, gzip.open(file, "wt") as out:
        for asked in pool.imap_unordered(ask_real, seeds):
            out.writelines(json.dumps(each, separators=(",", ":")) + "\n" for each in asked)
            print(f"Cluster {asked[0]['seed']} is recorded.", flush=True)
        pool.close()
        pool.join()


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
    if "moved" in real:
        moved = [each["pod"].split("/")[-1] for each in model["moves"]]
        down = [each["workload"] for each in model["down"] if each["seconds"] is None]
        names = [each.split("/")[-1] for each in down if not each.startswith("DaemonSet/")]
        ours = {"moved": by_workload(moved), "down": sorted(names)}
        return "" if ours == real else f"{ours}, really {real}. {' '.join(model['uncertain'])}"
    blocked = [each["pod"] for each in model["blocked"]]
    same = by_workload(blocked) == by_workload(real["blocked"])
    return "" if same else f"{model['blocked']} block, really {real['blocked']}"


def agrees_in_another_order(program: str, question: Json, folder: Path) -> bool:
    """The pods of a lost zone race for the room that is left, in the order of their evictions."""
    for attempt in range(40):
        rng = random.Random(attempt)
        for each in question["dump"]:
            for toleration in each.get("spec", {}).get("tolerations", []):
                if "tolerationSeconds" in toleration:
                    toleration["tolerationSeconds"] = rng.randint(20, 60)
        if not difference(program, question, folder):
            return True
    return False


def replay(program: str, file: Path) -> int:
    agrees: dict[int, bool] = {}
    races = 0
    with gzip.open(file, "rt") as lines, tempfile.TemporaryDirectory() as folder:
        for question in map(json.loads, lines):
            seed, wrong = question["seed"], difference(program, question, Path(folder))
            if wrong:
                print(f"Cluster {seed}, {' '.join(question['words'])}: {wrong}", flush=True)
                is_told = "compete for the last room" in wrong
                if is_told and agrees_in_another_order(program, question, Path(folder)):
                    races, wrong = races + 1, ""
            agrees[seed] = agrees.get(seed, True) and not wrong
    print(f"{sum(agrees.values())} of {len(agrees)} clusters agree.")
    if races:
        print(f"{races} of the losses agree only when pods are evicted in another order.")
    return 0 if agrees and all(agrees.values()) else 1


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("maqueta", help="the program")
    parser.add_argument("file", type=Path, help="receives the recording, as NAME.jsonl.gz")
    parser.add_argument("--seed", type=int, default=random.randrange(1000, 10**9))
    parser.add_argument("--count", type=int, default=20, help="clusters to make")
    parser.add_argument("--jobs", type=int, default=4, help="control planes at a time")
    parser.add_argument("--replay", action="store_true", help="only reads the file")
    options = parser.parse_args()
    if not options.replay:
        print(f"The seeds begin at {options.seed}.", flush=True)
        record(options.file, range(options.seed, options.seed + options.count), options.jobs)
    return replay(options.maqueta, options.file)


if __name__ == "__main__":
    sys.exit(main())
