"""Makes the objects of a small random cluster. The same seed gives the same objects."""

import dataclasses
import random
from typing import Any

Json = dict[str, Any]

ZONE = "topology.kubernetes.io/zone"
HOST = "kubernetes.io/hostname"
GPU = "example.com/gpu"
DRIVER = "disk.example.com"
GATE = {"service": {"namespace": "default", "name": "gate", "port": 443}}
# A size has processors in thousandths, and memory in MiB.
SIZES = [(1930, 3400), (3920, 7300), (3920, 15000), (7910, 30000)]


@dataclasses.dataclass
class Cluster:
    nodes: list[Json]
    rules: list[Json]  # These must exist before the first pod does.
    workloads: list[Json]
    budgets: list[Json]
    webhook: Json | None = None
    injected: Json = dataclasses.field(default_factory=dict)


def _object(version: str, kind: str, name: str, spec: Json) -> Json:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}


def _node(rng: random.Random, number: int, zones: str) -> Json:
    name = f"node-{number}"
    cpu, memory = rng.choice(SIZES)
    labels = {HOST: name, "kubernetes.io/os": "linux", "disk": rng.choice(["ssd", "hdd"])}
    if zones:
        labels[ZONE] = zones[number % len(zones)]
    room = {"cpu": f"{cpu}m", "memory": f"{memory}Mi", "pods": str(rng.choice([8, 17, 29]))}
    if rng.random() < 0.3:
        room[GPU] = str(rng.randint(1, 4))
    spec: Json = {}
    if number > 1 and rng.random() < 0.3:
        effect = rng.choice(["NoSchedule", "NoSchedule", "NoExecute", "PreferNoSchedule"])
        spec["taints"] = [{"key": "dedicated", "value": "batch", "effect": effect}]
    if number > 1 and rng.random() < 0.1:
        spec["unschedulable"] = True
    node = _object("v1", "Node", name, spec)
    node["metadata"]["labels"] = labels
    node["status"] = {
        "allocatable": room,
        "capacity": room | {"cpu": str(cpu // 1000 + 1), "memory": f"{memory + 600}Mi"},
        "conditions": [{"type": "Ready", "status": "True", "reason": "KubeletReady"}],
    }
    return node


def _container(rng: random.Random, name: str) -> Json:
    requests = {
        "cpu": f"{rng.choice([50, 100, 250, 300, 500, 750, 1000])}m",
        "memory": f"{rng.choice([64, 200, 512, 1024, 1500, 3000])}Mi",
    }
    kept = {key: value for key, value in requests.items() if rng.random() < 0.9}
    return {"name": name, "image": f"registry.example/{name}:1", "resources": {"requests": kept}}


def _place(rng: random.Random, spec: Json, name: str, others: list[str], zones: str) -> None:
    def term(app: str, key: str) -> Json:
        return {"labelSelector": {"matchLabels": {"app": app}}, "topologyKey": key}

    wide = ZONE if zones else HOST
    required = "requiredDuringSchedulingIgnoredDuringExecution"
    spread = {"maxSkew": rng.randint(1, 2), "whenUnsatisfiable": "DoNotSchedule"}
    rule = rng.randrange(12)
    if rule == 0:
        spec["nodeSelector"] = {"disk": "ssd"}
    elif rule == 1:
        expression = {"key": ZONE, "operator": "NotIn", "values": ["a"]}
        terms = {"nodeSelectorTerms": [{"matchExpressions": [expression]}]}
        spec["affinity"] = {"nodeAffinity": {required: terms}}
    elif rule == 2:
        spec["affinity"] = {"podAntiAffinity": {required: [term(name, rng.choice([HOST, wide]))]}}
    elif rule == 3 and others:
        spec["affinity"] = {"podAntiAffinity": {required: [term(rng.choice(others), HOST)]}}
    elif rule == 4 and others:
        spec["affinity"] = {"podAffinity": {required: [term(rng.choice(others), wide)]}}
    elif rule == 5:
        spec["topologySpreadConstraints"] = [spread | term(name, wide)]
    elif rule == 6:
        honouring = {"nodeTaintsPolicy": "Honor", "matchLabelKeys": ["pod-template-hash"]}
        spec["topologySpreadConstraints"] = [spread | honouring | term(name, HOST)]
    elif rule == 7:
        spec["containers"][0]["ports"] = [{"containerPort": 80, "hostPort": 8080}]
    elif rule == 8:
        spec["containers"][0]["resources"]["limits"] = {GPU: "1"}


def _workload(rng: random.Random, kind: str, name: str, others: list[str], zones: str) -> Json:
    spec: Json = {"containers": [_container(rng, name)]}
    if rng.random() < 0.2:
        spec["containers"].append(_container(rng, "helper"))
    if rng.random() < 0.2:
        sidecar = {"restartPolicy": "Always"} if rng.random() < 0.5 else {}
        spec["initContainers"] = [_container(rng, "first") | sidecar]
    if rng.random() < 0.3:
        spec["tolerations"] = [{"key": "dedicated", "operator": "Exists"}]
    labels = {"app": name}
    template = {"metadata": {"labels": labels}, "spec": spec}
    made = _object("apps/v1", kind, name, {"selector": {"matchLabels": labels}})
    made["spec"]["template"] = template
    if kind != "DaemonSet":
        _place(rng, spec, name, others, zones)
        made["spec"]["replicas"] = rng.randint(1, 5)
    return made


def _budget(rng: random.Random, name: str, apps: list[str], replicas: int) -> Json:
    forms: list[Json] = [
        {"minAvailable": replicas},
        {"minAvailable": max(1, replicas - 1)},
        {"minAvailable": rng.choice(["50%", "80%", "100%"])},
        {"maxUnavailable": rng.choice([0, 1, 1, 2])},
        {"maxUnavailable": rng.choice(["0%", "10%", "50%"])},
    ]
    spec = rng.choice(forms)
    spec["selector"] = {"matchExpressions": [{"key": "app", "operator": "In", "values": apps}]}
    if rng.random() < 0.2:
        spec["unhealthyPodEvictionPolicy"] = "AlwaysAllow"
    return _object("policy/v1", "PodDisruptionBudget", name, spec)


def _add_webhook(rng: random.Random, cluster: Cluster) -> None:
    labels = {"app": "gate"}
    pod = {"containers": [{"name": "gate", "image": "registry.example/gate:1"}]}
    spec = {
        "replicas": rng.choice([1, 1, 2]),
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod},
    }
    service = {"selector": labels, "ports": [{"port": 443}]}
    cluster.rules.append(_object("apps/v1", "Deployment", "gate", spec))
    cluster.rules.append(_object("v1", "Service", "gate", service))
    if rng.random() < 0.7:
        proxy = _container(rng, "proxy")
        native = {"initContainers": proxy | {"restartPolicy": "Always"}}
        cluster.injected = rng.choice([{"containers": proxy}, native])
        if rng.random() < 0.3:
            cluster.injected["tolerations"] = {"key": "dedicated", "operator": "Exists"}
    spared = {"key": "app", "operator": "NotIn", "values": [rng.choice(["gate", "auth", "feed"])]}
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}
    hook = {
        "name": "gate.example.com",
        "sideEffects": "None",
        "admissionReviewVersions": ["v1"],
        "rules": [rule | {"operations": ["CREATE"]}],
        "objectSelector": {"matchExpressions": [spared]},
        "failurePolicy": "Fail" if cluster.injected else rng.choice(["Fail", "Ignore"]),
    }
    cluster.webhook = {
        "kind": f"{'Mutating' if cluster.injected else 'Validating'}WebhookConfiguration",
        "metadata": {"name": "gate"},
        "webhooks": [hook],
    }


def _add_disks(rng: random.Random, cluster: Cluster) -> None:
    version = "storage.k8s.io/v1"
    late = {"provisioner": DRIVER, "volumeBindingMode": "WaitForFirstConsumer"}
    cluster.rules.append({"kind": "StorageClass", "metadata": {"name": "disk"}, **late})
    cluster.rules.append(_object(version, "CSIDriver", DRIVER, {"attachRequired": False}))
    for name in (node["metadata"]["name"] for node in cluster.nodes):
        driver = {"name": DRIVER, "nodeID": name, "allocatable": {"count": rng.randint(1, 3)}}
        cluster.rules.append(_object(version, "CSINode", name, {"drivers": [driver]}))
    claim = {
        "storageClassName": "disk",
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Gi"}},
    }
    specs = {each["metadata"]["name"]: each["spec"] for each in cluster.workloads}
    specs["db"]["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": claim}]
    scratch = {"name": "scratch", "ephemeral": {"volumeClaimTemplate": {"spec": claim}}}
    specs["auth"]["template"]["spec"]["volumes"] = [scratch]


def random_cluster(rng: random.Random) -> Cluster:
    zones = rng.choice(["", "ab", "abc", "abc"])
    cluster = Cluster([_node(rng, n, zones) for n in range(rng.randint(3, 7))], [], [], [])
    if rng.random() < 0.2:
        limits = [{"type": "Container", "defaultRequest": {"cpu": "200m", "memory": "300Mi"}}]
        cluster.rules.append(_object("v1", "LimitRange", "defaults", {"limits": limits}))
        hard = {"requests.cpu": str(rng.randint(12, 20)), "pods": str(rng.randint(35, 50))}
        cluster.rules.append(_object("v1", "ResourceQuota", "team", {"hard": hard}))
    if rng.random() < 0.5:
        cluster.workloads.append(_workload(rng, "DaemonSet", "agent", [], zones))
    names: list[str] = []
    for name in ["web", "api", "cart", "mail", "feed", "auth", "db"][-rng.randint(4, 7) :]:
        kind = "StatefulSet" if name == "db" else "Deployment"
        cluster.workloads.append(_workload(rng, kind, name, names, zones))
        names.append(name)
        if rng.random() < 0.65:
            replicas = cluster.workloads[-1]["spec"]["replicas"]
            cluster.budgets.append(_budget(rng, name, [name], replicas))
    if rng.random() < 0.2:
        cluster.budgets.append(_budget(rng, "shared", rng.sample(names, 2), 4))
    if rng.random() < 0.3:
        bare = {"containers": [_container(rng, "bare")]}
        cluster.workloads.append(_object("v1", "Pod", "bare", bare))
    if rng.random() < 0.6:
        _add_webhook(rng, cluster)
    if rng.random() < 0.5:
        _add_disks(rng, cluster)
    return cluster
