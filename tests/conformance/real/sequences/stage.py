"""Holds what the scripts of all kinds share: requests, the scripted kubelet, pods and nodes."""

import dataclasses
import random
from collections.abc import Callable, Iterator, Sequence
from typing import Any, TypeVar

from .state import OWN_NODE, PATHS, Fields, State

T = TypeVar("T")
Request = dict[str, Any]

MERGE = "application/merge-patch+json"
STRATEGIC = "application/strategic-merge-patch+json"
HOLD = "example.com/hold"
READY = "status.conditions.Ready.status"
DELETING = "metadata.deletionTimestamp"
# A timer is either so short that a step waits for it, or so long that it never fires.
SHORT = 2
NEVER = 7200


@dataclasses.dataclass
class Change:
    """The state has settled once it has stood still for `quiet` seconds."""

    what: str
    requests: list[Request]
    quiet: float = 0
    until_next_minute: bool = False


Choices = list[tuple[float, Change]]


def api_version(kind: str) -> str:
    parts = PATHS[kind].split("/")
    return "/".join(parts[2:4]) if parts[1] == "apis" else "v1"


def path_of(key: str) -> str:
    kind, *namespace, _ = key.split("/")
    collection = PATHS[kind].replace("<ns>", namespace[0]) if namespace else PATHS[kind]
    return f"{collection}/${{name {key}}}"


def create(kind: str, name: str, metadata: Any = None, **parts: Any) -> Change:
    metadata = {"name": name} | (metadata or {})
    body = {"apiVersion": api_version(kind), "kind": kind, "metadata": metadata} | parts
    path = PATHS[kind].replace("<ns>", metadata.get("namespace", "<ns>"))
    return Change(f"create {kind}/{name}", [{"method": "POST", "path": path, "body": body}])


def patch(key: str, body: Any, sub: str = "", content_type: str = MERGE) -> Change:
    request = {"method": "PATCH", "path": path_of(key) + sub, "contentType": content_type}
    return Change(f"patch {key}{sub} {body}", [request | {"body": body}])


def patch_spec(key: str, **spec: Any) -> Change:
    return patch(key, {"spec": spec})


def patch_metadata(key: str, **metadata: Any) -> Change:
    return patch(key, {"metadata": metadata})


def delete(key: str, **options: Any) -> Change:
    request = {"method": "DELETE", "path": path_of(key), "body": options}
    return Change(f"delete {key} {options or ''}".strip(), [request])


def evict(key: str) -> Change:
    body = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": f"${{name {key}}}"}}
    request = {"method": "POST", "path": path_of(key) + "/eviction", "body": body}
    return Change(f"evict {key}", [request])


def together(parts: Sequence[Change], what: str = "") -> Change:
    requests = [request for part in parts for request in part.requests]
    return Change(what or ", ".join(part.what for part in parts), requests)


def spread(weight: float, options: Sequence[Change]) -> Choices:
    return [(weight / len(options), change) for change in options]


def add_node(name: str, labels: Any = None, taints: Any = None) -> Change:
    """Nodes without a name get one by chance, so the state cannot tell them apart."""
    room = {"cpu": "4", "memory": "8Gi", "pods": "110"}
    ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": "${ago 0}"}
    naming = {} if name else {"name": "", "generateName": "<ns>-"}
    return create(
        "Node",
        f"<ns>-{name}",
        {"labels": {"run": "<ns>"} | (labels or {})} | naming,
        spec={"taints": taints or []},
        status={"capacity": room, "allocatable": room, "conditions": [ready]},
    )


def pod_spec(version: int = 1, **more: Any) -> dict[str, Any]:
    """The script binds these pods, because a scheduler breaks ties by chance."""
    return {
        "containers": [{"name": "c", "image": f"app:v{version}"}],
        "schedulerName": "script",
        "automountServiceAccountToken": False,
        "terminationGracePeriodSeconds": NEVER,
    } | more


def template(app: str, version: int = 1, **more: Any) -> dict[str, Any]:
    return {"metadata": {"labels": {"app": app, "tier": "a"}}, "spec": pod_spec(version, **more)}


def workload(kind: str, name: str, **spec: Any) -> Change:
    selector: object = {"app": name}
    if kind != "ReplicationController":
        selector = {"matchLabels": selector}
    return create(kind, name, spec={"selector": selector, "template": template(name)} | spec)


def set_status(key: str, what: str, ready: bool, ago: int = 0, **status: Any) -> Change:
    since = f"${{ago {ago}}}"
    condition = {"type": "Ready", "status": str(ready), "lastTransitionTime": since}
    # The message keeps pods of different ages apart in the state, which masks times.
    status |= {"conditions": [condition], "message": "ready for long" if ready and ago else None}
    return together([patch(key, {"status": status}, "/status", STRATEGIC)], f"{what} {key}")


def container(state: Any, restarts: int = 0) -> list[Any]:
    return [{"name": "c", "image": "app", "imageID": "", "restartCount": restarts, "state": state}]


def finish(key: str, code: int) -> Change:
    """The container ended long ago, so a Job has no back-off left to wait for."""
    ended = container({"terminated": {"exitCode": code, "finishedAt": f"${{ago {NEVER}}}"}})
    phase = "Failed" if code else "Succeeded"
    return set_status(key, f"exit {code} in", False, phase=phase, containerStatuses=ended)


def is_active(pod: Fields) -> bool:
    return DELETING not in pod and pod["status.phase"] in ("Pending", "Running")


class Stage:
    """Gives a script its chance and the last settled state."""

    def __init__(self, seed: str) -> None:
        self.random = random.Random(seed)
        self.state: State = {}

    def one(self, *options: T) -> T:
        return self.random.choice(options)

    def chance(self, share: float) -> bool:
        return self.random.random() < share

    def some(self, share: float, **options: Sequence[Any]) -> dict[str, Any]:
        """Takes each field with that chance, and gives it one of its values."""
        return {name: self.one(*values) for name, values in options.items() if self.chance(share)}

    def pick(self, choices: Choices) -> Change:
        return self.random.choices([c for _, c in choices], [weight for weight, _ in choices])[0]

    def all(self, kind: str) -> State:
        return {key: fields for key, fields in self.state.items() if key.startswith(kind + "/")}

    def active_pods(self) -> State:
        return {key: pod for key, pod in self.all("Pod").items() if is_active(pod)}

    def begin(self, *more: Change) -> Change:
        return together([create("Namespace", "<ns>"), *(more or [add_node("w1")])], "begin")

    def delete_somehow(self, key: str) -> Change:
        return delete(key, propagationPolicy=self.one("Background", "Foreground", "Orphan"))

    def bind(self, key: str) -> list[Change]:
        """Pods share a node while they can, so that it does not matter which of them goes."""
        pod = self.state[key]
        free = [k[5:] for k, node in self.all("Node").items() if "spec.taints.0.key" not in node]
        node = f"${{node {key}}}" if OWN_NODE in pod else free[-1] if free else ""
        if "spec.nodeName" in pod or not node:
            return []
        body = {"metadata": {"name": f"${{name {key}}}"}, "target": {"kind": "Node", "name": node}}
        request = {"method": "POST", "path": path_of(key) + "/binding", "body": body}
        return [Change(f"bind {key}", [request])]

    def start(self, key: str, ready: bool = True, ago: int = 0) -> Change:
        what = "start" if ready else "start unready"
        running = container({"running": {}})
        status = set_status(key, what, ready, ago, phase="Running", containerStatuses=running)
        return together([*self.bind(key), status], status.what)

    def waiting_pods(self) -> list[str]:
        pending = [k for k, pod in self.active_pods().items() if pod["status.phase"] == "Pending"]
        return [key for key in pending if "spec.nodeName" in self.state[key] or self.bind(key)]

    def start_all(self, ago: int = 0) -> Change:
        return together([self.start(key, ago=ago) for key in self.waiting_pods()], "start all")

    def kubelet(self, ago: int = 0) -> Choices:
        """Offers what moves a workload on: pods start, become ready, and end when deleted."""
        waiting = self.waiting_pods()
        unready = [key for key, pod in self.active_pods().items() if pod.get(READY) == "False"]
        ending = [
            key
            for key, pod in self.all("Pod").items()
            if pod.get("metadata.deletionGracePeriodSeconds", "0") != "0"
        ]
        held = [key for key, pod in self.all("Pod").items() if HOLD in pod.values()]
        gone = [delete(key, gracePeriodSeconds=0) for key in ending]
        return [
            *spread(9, [self.start(key, ago=ago) for key in waiting]),
            *spread(1, [self.start(key, ready=False) for key in waiting]),
            *spread(0.5, [change for key in waiting for change in self.bind(key)]),
            *spread(2, [set_status(key, "make ready", True, ago) for key in unready]),
            *spread(5, gone),
            *spread(1, [patch_metadata(key, finalizers=None) for key in held]),
        ]

    def mishaps(self, app: str) -> Choices:
        """Offers what can befall a pod."""
        active = self.active_pods()
        running = [key for key, pod in active.items() if pod["status.phase"] == "Running"]
        strays = [key for key, pod in active.items() if pod.get("metadata.labels.app") == "stray"]
        held = [together([patch_metadata(k, finalizers=[HOLD]), delete(k)]) for k in running]
        return [
            *spread(1, [set_status(key, "make unready", False) for key in running]),
            *spread(0.8, [finish(key, self.one(0, 1, 137)) for key in running]),
            *spread(0.7, [delete(key) for key in active]),
            *spread(0.3, [delete(key, gracePeriodSeconds=0) for key in active]),
            *spread(0.3, [evict(key) for key in active]),
            *spread(0.2, held),
            *spread(0.5, [patch_metadata(key, labels={"app": "stray"}) for key in active]),
            *spread(1, [patch_metadata(key, labels={"app": app}) for key in strays]),
        ]

    def node_trouble(self) -> Choices:
        """Offers to empty the node that has the pods, while another takes its place."""
        if list(self.all("Node")) != ["Node/<ns>-w1"]:
            return []
        taint = patch_spec("Node/<ns>-w1", taints=[{"key": "broken", "effect": "NoExecute"}])
        return [
            (0.25, together([add_node("w2"), taint])),
            (0.05, together([add_node("w2"), delete("Node/<ns>-w1")])),
        ]


def quiet_for(state: State) -> float:
    """Says how long a timer of the controllers may take to act on this state."""

    def has(kind: str, test: Callable[[Fields], bool] = lambda _: True) -> bool:
        return any(key.startswith(kind + "/") and test(fields) for key, fields in state.items())

    def lost_its_node(pod: Fields) -> bool:
        there = any(key.startswith(f"Node/{pod.get('spec.nodeName', '')}") for key in state)
        collected = DELETING in pod and pod["status.phase"] == "Failed"
        return "spec.nodeName" in pod and not there and not collected

    def ends_unbound(pod: Fields) -> bool:
        return DELETING in pod and "spec.nodeName" not in pod and pod["status.phase"] == "Pending"

    def unschedulable(pod: Fields) -> bool:
        return pod.get("status.conditions.PodScheduled.status") == "False"

    # The collector of pods comes every 20 s, and gives a missing node 40 s to come back.
    if has("Pod", lost_its_node):
        return 85
    if has("Pod", ends_unbound) or has("Namespace", lambda namespace: DELETING in namespace):
        return 23
    # Autoscalers, claims and volumes are looked at every 15 s. The scheduler backs off for 10 s.
    unbound = has("PersistentVolumeClaim", lambda claim: claim["status.phase"] != "Bound")
    if has("HorizontalPodAutoscaler") or has("Pod", unschedulable):
        return 17
    if has("PersistentVolume") and (unbound or has("PersistentVolume", lambda v: DELETING in v)):
        return 17
    # The Job controller gathers changes for a second. Creation times have whole seconds.
    return 2.5 if has("Job") or has("CronJob") else 1.1


@dataclasses.dataclass
class Script:
    """Its changes are made one by one, so each can depend on the state before it."""

    name: str
    stage: Stage
    changes: Iterator[Change]
    by_the_clock: bool = False
