"""Holds the script for claims and volumes. The real scheduler places its pods, on the one node."""

from collections.abc import Iterator
from typing import Any

from .stage import (
    DELETING,
    Change,
    Stage,
    add_node,
    create,
    delete,
    finish,
    patch_spec,
    pod_spec,
    spread,
)

MODES = (["ReadWriteOnce"],) * 4 + (["ReadWriteMany"], ["ReadWriteOnce", "ReadOnlyMany"])


def _class_name(stage: Stage) -> str:
    return stage.one("<ns>-usual", "<ns>-usual", "<ns>-usual", "<ns>-usual", "<ns>-absent")


def _names(stage: Stage, kind: str) -> list[str]:
    return [key.partition("/")[2] for key in stage.all(kind)]


def _volume(stage: Stage, step: int) -> Change:
    zone = {"key": "zone", "operator": "In", "values": [stage.one("here", "here", "there")]}
    # No two sizes are the same, because the binder breaks ties by chance.
    spec: dict[str, Any] = {"capacity": {"storage": f"{stage.one(1, 2, 3, 5) * 1024 + step}Mi"}}
    spec |= {"accessModes": stage.one(*MODES), "storageClassName": _class_name(stage)}
    spec |= {"csi": {"driver": "example.com", "volumeHandle": f"disk{step}"}}
    claims = [*_names(stage, "PersistentVolumeClaim"), f"c{step + 1}"]
    spec |= stage.some(0.08, volumeMode=["Block"])
    spec |= stage.some(
        0.2,
        persistentVolumeReclaimPolicy=["Delete"],
        claimRef=[{"namespace": "<ns>", "name": name} for name in claims],
        nodeAffinity=[{"required": {"nodeSelectorTerms": [{"matchExpressions": [zone]}]}}],
    )
    labels = stage.some(0.5, disk=["ssd", "hdd"])
    return create("PersistentVolume", f"<ns>-v{step}", {"labels": labels}, spec=spec)


def _claim_spec(stage: Stage) -> dict[str, Any]:
    size = {"requests": {"storage": stage.one("500Mi", "1Gi", "1Gi", "2Gi", "4Gi")}}
    wanted = {"accessModes": stage.one(*MODES), "storageClassName": _class_name(stage)}
    return wanted | {"resources": size}


def _claim(stage: Stage, step: int) -> Change:
    volumes = [*_names(stage, "PersistentVolume"), f"<ns>-v{step + 1}"]
    spec = _claim_spec(stage) | stage.some(0.08, volumeMode=["Block"])
    spec |= stage.some(0.2, volumeName=volumes, selector=[{"matchLabels": {"disk": "ssd"}}])
    return create("PersistentVolumeClaim", f"c{step}", spec=spec)


def _user(name: str, source: dict[str, Any]) -> Change:
    placed: dict[str, Any] = {"schedulerName": "default-scheduler", "nodeSelector": {"run": "<ns>"}}
    return create("Pod", name, spec=pod_spec(volumes=[{"name": "data"} | source], **placed))


def volume(stage: Stage) -> Iterator[Change]:
    usual = create(
        "StorageClass",
        "<ns>-usual",
        provisioner="kubernetes.io/no-provisioner",
        volumeBindingMode=stage.one("Immediate", "Immediate", "WaitForFirstConsumer"),
        allowVolumeExpansion=stage.chance(0.5),
    )
    yield stage.begin(add_node("w1", {"zone": "here"}), usual)
    for step in range(12):
        claims, volumes = stage.all("PersistentVolumeClaim"), stage.all("PersistentVolume")
        pending = [key for key, claim in claims.items() if claim["status.phase"] == "Pending"]
        released = [k for k, v in volumes.items() if v["status.phase"] in ("Released", "Failed")]
        placed = [key for key, pod in stage.active_pods().items() if "spec.nodeName" in pod]
        users = [
            _user(f"p{step}", {"persistentVolumeClaim": {"claimName": key.partition("/")[2]}})
            for key, claim in claims.items()
            if DELETING not in claim
        ]
        own = {"ephemeral": {"volumeClaimTemplate": {"spec": _claim_spec(stage)}}}
        larger = {"requests": {"storage": "8Gi"}}
        policy = stage.one("Retain", "Delete")
        choices = [
            (12 if step < 2 else 3, _volume(stage, step)),
            *spread(3, users),
            *spread(2, [delete(key) for key in claims]),
            *spread(0.5, [patch_spec(key, resources=larger) for key in claims]),
            *spread(1, [delete(key) for key in volumes]),
            *spread(0.4, [patch_spec(k, persistentVolumeReclaimPolicy=policy) for k in volumes]),
            *spread(3, [patch_spec(key, claimRef=None) for key in released]),
            *spread(1.5, [delete(key, gracePeriodSeconds=0) for key in stage.all("Pod")]),
            *spread(0.7, [finish(key, 0) for key in placed]),
        ]
        # Chance would say which of two waiting claims gets the next volume.
        if not pending:
            choices += [(6, _claim(stage, step)), (0.8, _user(f"p{step}", own))]
        yield stage.pick(choices)
