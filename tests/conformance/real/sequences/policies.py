"""Holds the scripts for budgets, quotas and autoscalers."""

from collections.abc import Iterator
from typing import Any

from .stage import (
    NEVER,
    Change,
    Stage,
    add_node,
    create,
    delete,
    evict,
    finish,
    patch,
    patch_spec,
    pod_spec,
    spread,
    template,
    together,
    workload,
)


def _limit(stage: Stage) -> dict[str, Any]:
    field = stage.one("minAvailable", "maxUnavailable")
    value = stage.one(0, 1, 1, 2, 3, "0%", "30%", "50%", "100%")
    return {"minAvailable": None, "maxUnavailable": None} | stage.some(0.95, **{field: [value]})


def _selector(stage: Stage) -> Any:
    both = {"matchExpressions": [{"key": "app", "operator": "In", "values": ["web", "db"]}]}
    return stage.one(*[{"matchLabels": {"app": "web"}}] * 6, both, both, {}, None)


def _budget(stage: Stage, name: str) -> Change:
    spec = _limit(stage) | {"selector": _selector(stage)}
    spec |= stage.some(0.4, unhealthyPodEvictionPolicy=["AlwaysAllow", "IfHealthyBudget"])
    return create("PodDisruptionBudget", name, spec=spec)


def _scalable(kind: str, name: str, replicas: int) -> Change:
    more = {"podManagementPolicy": "Parallel"} if kind == "StatefulSet" else {}
    patient = {"progressDeadlineSeconds": NEVER} if kind == "Deployment" else {}
    return workload(kind, name, replicas=replicas, **more, **patient)


SCALABLE = ("Deployment", "ReplicaSet", "StatefulSet", "ReplicationController")


def budget(stage: Stage) -> Iterator[Change]:
    def bare(number: int) -> Change:
        labels = {"app": stage.one("web", "web", "db")}
        return create("Pod", f"bare{number}", {"labels": labels}, spec=pod_spec())

    kind = stage.one(*SCALABLE, "DaemonSet", "Pod")
    yield stage.begin()
    if kind == "Pod":
        yield together([bare(number) for number in (-3, -2, -1)])
    elif kind == "DaemonSet":
        yield workload(kind, "web", template=template("web", nodeSelector={"run": "<ns>"}))
    else:
        yield _scalable(kind, "web", stage.one(2, 3, 4))
    yield stage.start_all()
    yield _budget(stage, "first")
    for step in range(14):
        budgets = list(stage.all("PodDisruptionBudget"))
        owners = [key for each in SCALABLE if (key := f"{each}/web") in stage.state]
        yield stage.pick(
            [
                *stage.kubelet(),
                *stage.mishaps("web"),
                *spread(8, [evict(key) for key in stage.all("Pod")]),
                *spread(2, [patch_spec(key, **_limit(stage)) for key in budgets]),
                *spread(0.4, [patch_spec(key, selector=_selector(stage)) for key in budgets]),
                *spread(0.3, [delete(key) for key in budgets]),
                *spread(1.5, [patch_spec(key, replicas=stage.one(1, 2, 3, 5)) for key in owners]),
                *spread(0.2, [delete(key, propagationPolicy="Orphan") for key in owners]),
                (0 if budgets else 9, _budget(stage, f"other{step}")),
                (0.6, bare(step)),
                (0.3, _scalable("StatefulSet", "db", 2)),
            ]
        )
    # A second budget comes last, because chance says which of two hears of a pod's change.
    running = [key for key, pod in stage.active_pods().items() if pod["status.phase"] == "Running"]
    if running and stage.chance(0.3):
        yield _budget(stage, "second")
        yield evict(stage.one(*running))


POD_LIMITS = {
    "pods": ["1", "2", "4"],
    "count/pods": ["3", "5"],
    "cpu": ["500m", "2"],
    "requests.cpu": ["1", "1500m"],
    "limits.cpu": ["2", "4"],
    "requests.memory": ["512Mi", "1Gi"],
    "limits.memory": ["1Gi", "2G"],
}
OTHER_LIMITS = {
    "requests.ephemeral-storage": ["1Gi"],
    "requests.example.com/gpu": ["1", "2"],
    "configmaps": ["1", "2"],
    "count/secrets": ["0", "1"],
    "services": ["1", "2"],
    "services.nodeports": ["0", "2"],
    "services.loadbalancers": ["1"],
    "persistentvolumeclaims": ["1", "2"],
    "requests.storage": ["3Gi"],
    "gold.storageclass.storage.k8s.io/requests.storage": ["2Gi"],
    "gold.storageclass.storage.k8s.io/persistentvolumeclaims": ["1"],
    "count/deployments.apps": ["0", "1"],
    "replicationcontrollers": ["1"],
    "resourcequotas": ["2"],
}


def _quota(stage: Stage, name: str) -> Change:
    hard = {"pods": "3"} | stage.some(0.2, **POD_LIMITS)
    by_class = {"scopeName": "PriorityClass", "operator": stage.one("In", "NotIn", "Exists")}
    values = {} if by_class["operator"] == "Exists" else {"values": ["<ns>-high"]}
    scoped = [
        {"hard": hard, "scopes": [stage.one("Terminating", "NotTerminating", "NotBestEffort")]},
        {"hard": {"pods": "1"}, "scopes": ["BestEffort"]},
        {"hard": hard, "scopeSelector": {"matchExpressions": [by_class | values]}},
    ]
    plain = {"hard": hard | stage.some(0.4, **OTHER_LIMITS)}
    return create("ResourceQuota", name, spec=stage.one(*scoped) if stage.chance(0.35) else plain)


def _hungry_pod(stage: Stage, name: str) -> Change:
    def hungry(named: str) -> dict[str, Any]:
        requests = stage.some(0.85, cpu=["100m", "250m", "0.5"], memory=["128Mi", "300M"])
        limits = stage.some(0.8, cpu=["500m", "1"], memory=["512Mi"])
        limits |= stage.some(0.15, **{"example.com/gpu": ["1"], "ephemeral-storage": ["600Mi"]})
        resources = {} if stage.chance(0.15) else {"requests": requests, "limits": limits}
        return {"name": named, "image": "app", "resources": resources}

    first = hungry("first") | stage.some(0.4, restartPolicy=["Always"])
    spec = pod_spec(containers=[hungry("c")], nodeName="<ns>-w1")
    spec |= stage.some(0.3, activeDeadlineSeconds=[NEVER], priorityClassName=["<ns>-high"])
    return create("Pod", name, spec=spec | stage.some(0.25, initContainers=[[first]]))


def quota(stage: Stage) -> Iterator[Change]:
    yield stage.begin(add_node("w1"), create("PriorityClass", "<ns>-high", value=10))
    early = stage.one(0, 0, 3)
    for step in range(16):
        name = f"x{step}"
        quotas = list(stage.all("ResourceQuota"))
        if step == early:
            yield _quota(stage, name)
            continue
        types = ("ClusterIP", "NodePort", "LoadBalancer")
        ports = [{"name": f"p{port}", "port": port} for port in range(80, stage.one(81, 82))]
        claim = {"accessModes": ["ReadWriteOnce"], "storageClassName": stage.one("gold", "")}
        size = {"resources": {"requests": {"storage": stage.one("1Gi", "1500Mi", "2Gi")}}}
        defaults = {"type": "Container", "default": {"cpu": "600m", "memory": "512Mi"}}
        kinds = ("Service", "Secret", "ConfigMap", "PersistentVolumeClaim", "Deployment")
        others = [key for kind in kinds for key in stage.all(kind)]
        services = list(stage.all("Service"))
        pods = list(stage.active_pods())
        yield stage.pick(
            [
                (7, _hungry_pod(stage, name)),
                (1.5, create("Service", name, spec={"type": stage.one(*types), "ports": ports})),
                (1.5, create("PersistentVolumeClaim", name, spec=claim | size)),
                (1, create(stage.one("ConfigMap", "Secret"), name)),
                (0.7, _scalable(stage.one("Deployment", "ReplicationController"), name, 0)),
                (0.4, create("LimitRange", name, spec={"limits": [defaults]})),
                (0.6, _quota(stage, name)),
                *spread(1.2, [patch_spec(k, hard=stage.some(0.3, **POD_LIMITS)) for k in quotas]),
                *spread(0.3, [patch_spec(key, hard={"pods": None}) for key in quotas]),
                *spread(1.5, [finish(key, stage.one(0, 1)) for key in pods]),
                *spread(1, [delete(key) for key in pods]),
                *spread(0.4, [patch_spec(key, activeDeadlineSeconds=NEVER - 1) for key in pods]),
                *spread(1.5, [delete(key, gracePeriodSeconds=0) for key in stage.all("Pod")]),
                *spread(1.5, [delete(key) for key in others]),
                *spread(0.8, [patch_spec(key, type=stage.one(*types)) for key in services]),
            ]
        )


def autoscaler(stage: Stage) -> Iterator[Change]:
    """No metrics are served, so only the bounds move the target."""
    kind = stage.one(*SCALABLE)
    key, target = "HorizontalPodAutoscaler/web", f"{kind}/web"

    def bounds() -> dict[str, int]:
        least = stage.one(1, 1, 2, 3)
        return {"minReplicas": least, "maxReplicas": least + stage.one(0, 1, 2)}

    def scaler(name: str) -> Change:
        version = "v1" if kind == "ReplicationController" else "apps/v1"
        goal = stage.one(
            {"type": "Utilization", "averageUtilization": 50},
            {"type": "AverageValue", "averageValue": "100m"},
        )
        resource = {"name": stage.one("cpu", "memory"), "target": goal}
        metrics = [
            {"type": "Resource", "resource": resource},
            {"type": "ContainerResource", "containerResource": resource | {"container": "c"}},
        ]
        spec = bounds() | {"scaleTargetRef": {"apiVersion": version, "kind": kind, "name": "web"}}
        spec |= stage.some(0.7, metrics=[metrics[:1], metrics[1:], metrics])
        spec |= stage.some(0.3, behavior=[{"scaleDown": {"selectPolicy": "Disabled"}}])
        return create("HorizontalPodAutoscaler", name, spec=spec)

    yield stage.begin()
    if stage.chance(0.85):
        yield _scalable(kind, "web", stage.one(0, 1, 2, 4))
    yield scaler("web")
    for _ in range(4):
        choices = [(3, patch_spec(key, **bounds())), (0.6, scaler("rival"))]
        if target in stage.state:
            scale = patch(target, {"spec": {"replicas": stage.one(0, 1, 2, 5)}}, "/scale")
            choices += [(4, scale), (0.6, delete(target))]
        else:
            choices.append((6, _scalable(kind, "web", stage.one(0, 1, 4))))
        change = stage.pick(choices)
        # Two autoscalers with different bounds would never come to rest.
        if change.what.endswith("rival"):
            same = {"minReplicas": 1, "maxReplicas": 5}
            change.requests[0]["body"]["spec"] |= same
            yield together([patch_spec(key, **same), change])
            return
        yield change
