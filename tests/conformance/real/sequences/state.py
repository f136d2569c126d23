"""Turns the objects of one run into the state that is compared.

A state maps "Kind/name" to the object's fields, each a dotted path with a text. Whatever chance or
the clock chose is masked. sequence_state.cpp makes the same state of the model's objects.
"""

import json
import re
import time
from collections.abc import Iterable
from typing import Any

Fields = dict[str, str]
State = dict[str, Fields]

PATHS = {
    "Namespace": "/api/v1/namespaces",
    "Node": "/api/v1/nodes",
    "PersistentVolume": "/api/v1/persistentvolumes",
    "StorageClass": "/apis/storage.k8s.io/v1/storageclasses",
    "PriorityClass": "/apis/scheduling.k8s.io/v1/priorityclasses",
    "Pod": "/api/v1/namespaces/<ns>/pods",
    "ConfigMap": "/api/v1/namespaces/<ns>/configmaps",
    "Secret": "/api/v1/namespaces/<ns>/secrets",
    "Service": "/api/v1/namespaces/<ns>/services",
    "LimitRange": "/api/v1/namespaces/<ns>/limitranges",
    "ResourceQuota": "/api/v1/namespaces/<ns>/resourcequotas",
    "PersistentVolumeClaim": "/api/v1/namespaces/<ns>/persistentvolumeclaims",
    "ReplicationController": "/api/v1/namespaces/<ns>/replicationcontrollers",
    "Deployment": "/apis/apps/v1/namespaces/<ns>/deployments",
    "ReplicaSet": "/apis/apps/v1/namespaces/<ns>/replicasets",
    "StatefulSet": "/apis/apps/v1/namespaces/<ns>/statefulsets",
    "DaemonSet": "/apis/apps/v1/namespaces/<ns>/daemonsets",
    "ControllerRevision": "/apis/apps/v1/namespaces/<ns>/controllerrevisions",
    "Job": "/apis/batch/v1/namespaces/<ns>/jobs",
    "CronJob": "/apis/batch/v1/namespaces/<ns>/cronjobs",
    "PodDisruptionBudget": "/apis/policy/v1/namespaces/<ns>/poddisruptionbudgets",
    "HorizontalPodAutoscaler": "/apis/autoscaling/v2/namespaces/<ns>/horizontalpodautoscalers",
}

# A recording carries this table, so the replay reads the same fields. "*" stands for every kind.
COMPARED = {
    "*": "metadata.labels metadata.annotations metadata.finalizers metadata.ownerReferences "
    "metadata.generation metadata.deletionTimestamp metadata.deletionGracePeriodSeconds",
    "Namespace": "spec status",
    "Node": "spec.taints spec.unschedulable",
    "PersistentVolume": "spec.claimRef spec.persistentVolumeReclaimPolicy status",
    "StorageClass": "",
    "PriorityClass": "",
    # The scheduler's message counts the nodes of all runs, so its condition has no message here.
    "Pod": "spec.nodeName spec.hostname spec.subdomain spec.affinity spec.tolerations "
    "spec.containers.0.image spec.containers.0.env spec.containers.0.resources spec.volumes "
    "status.phase status.message status.conditions.Ready.status "
    "status.conditions.PodScheduled.status status.conditions.DisruptionTarget",
    "ConfigMap": "",
    "Secret": "",
    "Service": "spec.type",
    "ResourceQuota": "status",
    "PersistentVolumeClaim": "spec status",
    "ReplicationController": "spec.replicas status",
    "Deployment": "spec.replicas spec.paused status",
    "ReplicaSet": "spec.replicas spec.minReadySeconds spec.selector status",
    "StatefulSet": "spec.replicas status",
    "DaemonSet": "status",
    "ControllerRevision": "revision",
    "Job": "spec.parallelism spec.completions spec.suspend status",
    "CronJob": "spec.suspend status",
    "PodDisruptionBudget": "status",
    "HorizontalPodAutoscaler": "status",
}

# A DaemonSet names the node of its pod here.
OWN_NODE = (
    "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution."
    "nodeSelectorTerms.0.matchFields.0.values.0"
)
HASH_LABELS = ("pod-template-hash", "controller.kubernetes.io/hash", "controller-revision-hash")
TIME = re.compile(r"\d{4}-\d\d-\d\dT")
UID = re.compile(r"[0-9a-f]{8}-[0-9a-f-]{27}$")
# Kubernetes lists rival autoscalers from a Go map, and the model lists them by their names.
RIVALS = re.compile(r"(?<=multiple HPAs: \[)[^\]]*")


def _flatten(value: Any, path: str, wanted: list[str], into: Fields) -> None:
    """The path and the wanted paths end in a dot."""
    whole = any(path.startswith(each) for each in wanted)
    if not whole and not any(each.startswith(path) for each in wanted):
        return
    if isinstance(value, list):
        by_type = path.endswith(".conditions.")
        value = {item["type"] if by_type else str(i): item for i, item in enumerate(value)}
    if isinstance(value, dict):
        for name, item in value.items():
            if name != "resourceVersion":
                _flatten(item, f"{path}{name}.", [path] if whole else wanted, into)
    elif whole and value is not None:
        into[path[:-1]] = value if isinstance(value, str) else json.dumps(value)


class Masks:
    """Knows what one run has named, and translates between those names and the recording's."""

    def __init__(self, namespace: str) -> None:
        self.namespace = namespace
        self.first_minute = 0
        self._pods: dict[str, str] = {}
        self._hashes: dict[str, str] = {}
        self._minutes: dict[str, str] = {}
        self._objects: dict[str, Any] = {}

    def hide(self, text: str) -> str:
        if TIME.match(text):
            return "<time>"
        if UID.match(text):
            return "<uid>"
        text = RIVALS.sub(lambda rivals: " ".join(sorted(rivals[0].split())), text)
        for masks in (self._pods, self._hashes, self._minutes):
            for name, mask in masks.items():
                text = text.replace(name, mask)
        return text.replace(self.namespace, "<ns>")

    def fill(self, text: str) -> str:
        """Puts in this run's values for masks, ${name|uid|node KEY} and ${ago SECONDS}."""

        def value(match: re.Match[str]) -> str:
            if match[1] == "node":
                found: Fields = {}
                _flatten(self._objects[match[2]], "", [OWN_NODE + "."], found)
                return found[OWN_NODE]
            if match[1] != "ago":
                return str(self._objects[match[2]]["metadata"][match[1]])
            return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - int(match[2])))

        text = re.sub(r"\$\{(\w+) ([^}]*)\}", value, text)
        for name, mask in self._hashes.items():
            text = text.replace(mask, name)
        return text.replace("<ns>", self.namespace)

    def state_of(self, objects: Iterable[Any]) -> State:
        shown = [o for o in objects if o["metadata"]["name"] != "kube-root-ca.crt"]
        shown.sort(key=lambda o: (o["kind"], o["metadata"]["name"]))
        for each in shown:
            self._learn(each["kind"], each["metadata"])
        rows = sorted(((*self._row(o), i) for i, o in enumerate(shown)))
        state: State = {}
        for stem, fields, i in rows:
            # Pods whose names chance chose are told apart by their fields alone.
            twins = sum(key.startswith(stem + "#") for key in state)
            key = f"{stem}#{twins}" if stem.endswith("<p>") else stem
            state[key] = dict(fields)
            self._objects[key] = shown[i]
        return state

    def _learn(self, kind: str, metadata: Any) -> None:
        name, stem = metadata["name"], metadata.get("generateName", "")
        if stem and len(name) == len(stem) + 5:
            self._pods[name] = stem + "<p>"
        if kind in ("ReplicaSet", "ControllerRevision"):
            for label in HASH_LABELS:
                if found := metadata.get("labels", {}).get(label):
                    self._hashes.setdefault(found, f"<h{len(self._hashes) + 1}>")
        if kind == "Job" and re.search(r"-\d{8}$", name):
            self._minutes[name[-8:]] = f"<minute{int(name[-8:]) - self.first_minute}>"

    def _row(self, item: Any) -> tuple[str, list[tuple[str, str]]]:
        kind, metadata = item["kind"], item["metadata"]
        fields: Fields = {}
        _flatten(item, "", [f"{p}." for p in f"{COMPARED['*']} {COMPARED[kind]}".split()], fields)
        elsewhere = metadata.get("namespace", self.namespace) != self.namespace
        name = f"{metadata['namespace']}/{metadata['name']}" if elsewhere else metadata["name"]
        masked = {self.hide(path): self.hide(text) for path, text in fields.items()}
        return f"{kind}/{self.hide(name)}", sorted(masked.items())


def changes(before: State, after: State) -> dict[str, Any]:
    """Gives the JSON merge patch that leads from one state to the other."""
    patch: dict[str, Any] = {key: None for key in before if key not in after}
    for key, fields in after.items():
        old = before.get(key, {})
        if key not in before or old != fields:
            patch[key] = {f: fields.get(f) for f in old | fields if old.get(f) != fields.get(f)}
    return patch


def changed(before: State, patch: dict[str, Any]) -> State:
    """Applies what `changes` gave."""
    after = {key: fields for key, fields in before.items() if key not in patch}
    for key, fields in patch.items():
        if fields is not None:
            after[key] = {f: v for f, v in (before.get(key, {}) | fields).items() if v is not None}
    return after


def differences(one: State, other: State) -> dict[str, list[str]]:
    """Names the fields in which two runs differ. An empty list stands for the whole object.

    Pods that differ cannot be paired, so all pods of their name count as different.
    """
    found: dict[str, list[str]] = {}
    for key, patch in changes(one, other).items():
        paired = key in one and key in other and "#" not in key
        found[key.partition("#")[0]] = sorted(patch) if paired else []
    return found
