"""Holds the scripts for the kinds that keep pods running."""

import dataclasses
from collections.abc import Iterator
from typing import Any

from .stage import (
    NEVER,
    READY,
    SHORT,
    Change,
    Choices,
    Stage,
    add_node,
    create,
    delete,
    patch,
    patch_metadata,
    patch_spec,
    pod_spec,
    spread,
    template,
    workload,
)

STEPS = 20
ON_DELETE = {"type": "OnDelete", "rollingUpdate": None}


def _image(key: str, version: int) -> Change:
    return patch_spec(key, template={"spec": {"containers": pod_spec(version)["containers"]}})


def _scale(stage: Stage, key: str, most: int) -> Change:
    return patch(key, {"spec": {"replicas": stage.random.randint(0, most)}}, "/scale")


def _age(stage: Stage, spec: dict[str, Any]) -> int:
    """Most pods are born old where they would otherwise never become available."""
    return 2 * NEVER if stage.chance(0.8 if spec.get("minReadySeconds") == NEVER else 0.15) else 0


def _waiting(change: Change, spec: dict[str, Any]) -> Change:
    short = SHORT in (spec.get("minReadySeconds"), spec.get("progressDeadlineSeconds"))
    return dataclasses.replace(change, quiet=SHORT + 2.5) if short else change


def _life(stage: Stage, key: str, spec: dict[str, Any], changes: Choices) -> Change:
    """Picks among the workload's own changes, those of its pods, its end and its return."""
    kind, name = key.split("/")
    choices = stage.kubelet(_age(stage, spec)) + stage.mishaps(name)
    if key in stage.state:
        choices += [*changes, (0.4, stage.delete_somehow(key))]
    else:
        choices.append((12, workload(kind, name, **spec)))
    return _waiting(stage.pick(choices), spec)


def _strategy(stage: Stage) -> dict[str, Any]:
    if stage.chance(0.2):
        return {"type": "Recreate", "rollingUpdate": None}
    surge = stage.one(0, 1, 2, "10%", "25%", "50%", "100%")
    unavailable = stage.one(1, 2, "10%", "25%", "50%", "100%", *([0, 0] if surge else []))
    limits = {"maxSurge": surge, "maxUnavailable": unavailable}
    return {"type": "RollingUpdate", "rollingUpdate": limits}


def deployment(stage: Stage) -> Iterator[Change]:
    key = "Deployment/web"
    spec = {"replicas": stage.one(1, 2, 3, 3, 4, 5), "strategy": _strategy(stage)}
    spec |= stage.some(0.35, minReadySeconds=[SHORT, NEVER], revisionHistoryLimit=[0, 1, 2])
    spec |= stage.some(0.08, paused=[True])
    impatient = "minReadySeconds" not in spec and stage.chance(0.25)
    spec["progressDeadlineSeconds"] = SHORT if impatient else 2 * NEVER
    yield stage.begin()
    yield _waiting(workload("Deployment", "web", **spec), spec)
    if stage.chance(0.8):
        yield _waiting(stage.start_all(_age(stage, spec)), spec)
    for _ in range(STEPS):
        paused = stage.state.get(key, {}).get("spec.paused") == "true"
        sets = list(stage.all("ReplicaSet"))
        why = stage.one("one", "two")
        cause = {"kubernetes.io/change-cause": why, "team": stage.one("a", None)}
        changes = [
            (4, _image(key, stage.one(1, 2, 3, 4))),
            (3, _scale(stage, key, 6)),
            (3 if paused else 0.7, patch_spec(key, paused=not paused)),
            (0.6, patch_spec(key, strategy=_strategy(stage))),
            (0.3, patch_spec(key, revisionHistoryLimit=stage.one(0, 1))),
            (0.3, patch_spec(key, minReadySeconds=stage.one(0, 0 if impatient else NEVER))),
            (0.5, patch_metadata(key, annotations=cause)),
            *spread(0.4, [stage.delete_somehow(each) for each in sets]),
            *spread(0.3, [_scale(stage, each, 4) for each in sets]),
            *spread(0.2, [patch_metadata(each, ownerReferences=None) for each in sets]),
            *stage.node_trouble(),
        ]
        yield _life(stage, key, spec, changes)


def replica_set(stage: Stage) -> Iterator[Change]:
    kind = stage.one("ReplicaSet", "ReplicaSet", "ReplicaSet", "ReplicationController")
    key = f"{kind}/web"
    spec = {"replicas": stage.one(0, 1, 2, 3, 4)} | stage.some(0.4, minReadySeconds=[SHORT, NEVER])
    if kind == "ReplicaSet" and stage.chance(0.3):
        among = {"key": "app", "operator": "In", "values": ["web", "stray"]}
        spec["selector"] = {"matchExpressions": [among]}
    yield stage.begin()
    yield _waiting(workload(kind, "web", **spec), spec)
    for step in range(STEPS - 6):
        # Costs differ from each other, because equal ones leave the choice to the pods' uids.
        cost = {"controller.kubernetes.io/pod-deletion-cost": str(stage.one(-1, 1) * (step + 1))}
        pods = list(stage.active_pods())
        bare = {"labels": {"app": "web"}, "annotations": cost}
        changes = [
            (5, _scale(stage, key, 5)),
            (0.4, patch_spec(key, minReadySeconds=stage.one(0, NEVER))),
            (0.4, patch_spec(key, template={"metadata": {"labels": {"tier": "b"}}})),
            (1, create("Pod", f"bare{step}", bare, spec=pod_spec(nodeName="<ns>-w1"))),
            *spread(1.5, [patch_metadata(pod, annotations=cost) for pod in pods]),
            *spread(0.4, [patch_metadata(pod, ownerReferences=None) for pod in pods]),
            *stage.node_trouble(),
        ]
        yield _life(stage, key, spec, changes)


def _updates(stage: Stage) -> dict[str, Any]:
    if stage.chance(0.25):
        return ON_DELETE
    return {"type": "RollingUpdate", "rollingUpdate": {"partition": stage.one(0, 0, 0, 1, 2, 5)}}


def _retention(stage: Stage) -> dict[str, str]:
    return {when: stage.one("Retain", "Delete") for when in ("whenDeleted", "whenScaled")}


def stateful_set(stage: Stage) -> Iterator[Change]:
    key = "StatefulSet/db"
    spec = {"replicas": stage.one(1, 2, 3, 3), "serviceName": "db"}
    spec |= stage.some(0.5, podManagementPolicy=["Parallel"], updateStrategy=[_updates(stage)])
    spec |= stage.some(
        0.25,
        minReadySeconds=[SHORT, NEVER],
        revisionHistoryLimit=[0, 1],
        ordinals=[{"start": 1}, {"start": 3}],
    )
    if stage.chance(0.5):
        wanted = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        claim = {"metadata": {"name": "data"}, "spec": wanted | {"storageClassName": ""}}
        spec["volumeClaimTemplates"] = [claim]
        spec |= stage.some(0.8, persistentVolumeClaimRetentionPolicy=[_retention(stage)])
    yield stage.begin()
    yield _waiting(workload("StatefulSet", "db", **spec), spec)
    for _ in range(STEPS + 2):
        changes = [
            (2.5, _image(key, stage.one(1, 2, 3))),
            (2.5, _scale(stage, key, 4)),
            (0.8, patch_spec(key, updateStrategy=_updates(stage))),
            (0.4, patch_spec(key, ordinals={"start": stage.one(0, 1, 2)})),
            (0.5, patch_spec(key, persistentVolumeClaimRetentionPolicy=_retention(stage))),
            (0.2, patch_spec(key, minReadySeconds=stage.one(0, NEVER))),
            *spread(0.15, [delete(each) for each in stage.all("ControllerRevision")]),
            *stage.node_trouble(),
        ]
        yield _life(stage, key, spec, changes)


def _daemon_updates(stage: Stage, *limits: int | str) -> dict[str, Any]:
    limit = stage.one(*limits)
    surge, unavailable = stage.one((limit, 0), (0, limit))
    both = {"maxSurge": surge, "maxUnavailable": unavailable}
    return {"type": "RollingUpdate", "rollingUpdate": both}


def _backing_off(change: Change) -> Change:
    """The controller backs off before it deletes a second failed pod of a node."""
    return dataclasses.replace(change, quiet=5) if change.what.startswith("exit") else change


def _taints(stage: Stage) -> list[Any]:
    effect = stage.one("NoSchedule", "NoExecute", "PreferNoSchedule")
    return [{"key": stage.one("gpu", "broken"), "value": "yes", "effect": effect}]


def daemon_set(stage: Stage) -> Iterator[Change]:
    """An update takes its nodes by chance. So either all nodes are alike, or it takes them all."""
    spec = stage.some(0.25, minReadySeconds=[SHORT, NEVER], revisionHistoryLimit=[0, 1])
    return stage.one(_daemons_on_like_nodes, _daemons_on_unlike_nodes)(stage, spec)


def _daemons_on_like_nodes(stage: Stage, spec: dict[str, Any]) -> Iterator[Change]:
    key = "DaemonSet/agent"
    age = 2 * NEVER if spec.get("minReadySeconds") == NEVER else 0
    spec["template"] = template("agent", nodeSelector={"run": "<ns>"})
    spec["updateStrategy"] = _daemon_updates(stage, 1, 1, 2, "30%", "50%")
    surges = spec["updateStrategy"]["rollingUpdate"]["maxSurge"] != 0
    yield stage.begin(*[add_node("")] * stage.one(2, 3, 3, 4))
    yield _waiting(workload("DaemonSet", "agent", **spec), spec)
    yield _waiting(stage.start_all(age), spec)
    for _ in range(STEPS - 2):
        pods = stage.active_pods().values()
        images = [pod["spec.containers.0.image"] for pod in pods]
        ready = {image for image, pod in zip(images, pods) if pod.get(READY) == "True"}
        ending = len(stage.all("Pod")) > len(images)
        choices = stage.kubelet(age)
        # Chance would choose between the pods of two older versions.
        if len(ready) < 2 and not (surges and ending):
            choices.append((5, _image(key, stage.one(1, 2, 3))))
        # During a surge two pods that look alike may differ in whom they share their node with.
        if not surges or (len(set(images)) < 2 and not ending):
            choices += [*stage.mishaps("agent"), (0.5, add_node(""))]
        if not choices:
            return
        yield _backing_off(_waiting(stage.pick(choices), spec))


def _daemons_on_unlike_nodes(stage: Stage, spec: dict[str, Any]) -> Iterator[Change]:
    key = "DaemonSet/agent"
    on_ssd = {"matchExpressions": [{"key": "disk", "operator": "In", "values": ["ssd"]}]}
    required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [on_ssd]}}
    tolerations = [[{"key": "gpu", "operator": "Exists"}], [{"operator": "Exists"}], None]
    placement = stage.some(0.25, tolerations=tolerations, affinity=[{"nodeAffinity": required}])
    placement |= stage.some(0.1, hostNetwork=[True])
    spec["template"] = template("agent", nodeSelector={"run": "<ns>"}, **placement)

    def updates() -> dict[str, Any]:
        return ON_DELETE if stage.chance(0.35) else _daemon_updates(stage, 20, "100%")

    def node(number: int) -> Change:
        taints = _taints(stage) if stage.chance(0.15) else []
        return add_node(f"w{number}", {"disk": stage.one("ssd", "ssd", "hdd")}, taints)

    spec["updateStrategy"] = updates()
    yield stage.begin(*(node(number) for number in range(1, stage.one(2, 3, 3, 4) + 1)))
    yield _waiting(workload("DaemonSet", "agent", **spec), spec)
    if stage.chance(0.8):
        yield _waiting(stage.start_all(_age(stage, spec)), spec)
    for step in range(STEPS - 2):
        nodes = list(stage.all("Node"))
        disk = {"disk": stage.one("ssd", "hdd", None)}
        changes = [
            (1.5, _image(key, stage.one(1, 2, 3))),
            (0.6, patch_spec(key, updateStrategy=updates())),
            (0.6, patch_spec(key, template={"spec": {"nodeSelector": disk}})),
            (0.5, patch_spec(key, template={"spec": {"tolerations": stage.one(*tolerations)}})),
            (0.8, node(step + 5)),
            *spread(0.1, [delete(each) for each in nodes]),
            *spread(1, [patch_metadata(each, labels=disk) for each in nodes]),
            *spread(1.2, [patch_spec(each, taints=_taints(stage)) for each in nodes]),
            *spread(0.6, [patch_spec(each, taints=None) for each in nodes]),
            *spread(0.3, [patch_spec(each, unschedulable=stage.chance(0.7)) for each in nodes]),
        ]
        yield _backing_off(_life(stage, key, spec, changes))
