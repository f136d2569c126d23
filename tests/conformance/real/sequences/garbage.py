"""Holds the script for owners and their dependents."""

from collections.abc import Iterator
from typing import Any

from .stage import (
    DELETING,
    HOLD,
    Change,
    Stage,
    add_node,
    api_version,
    create,
    delete,
    patch,
    patch_metadata,
    pod_spec,
    spread,
)

# Each run has its own, because the collector has one graph for all of them.
NOBODY = {"apiVersion": "v1", "kind": "Secret", "name": "gone", "uid": "nobody-of-<ns>"}


def _objects(stage: Stage) -> list[str]:
    return [k for kind in ("ConfigMap", "Secret", "Pod", "PriorityClass") for k in stage.all(kind)]


def _owners(stage: Stage, but: str = "") -> list[Any]:
    others = [key for key in _objects(stage) if key != but]
    references = []
    for key in stage.random.sample(others, min(len(others), stage.one(1, 1, 1, 2, 2, 3))):
        kind = key.partition("/")[0]
        reference = {"apiVersion": api_version(kind), "kind": kind, "name": f"${{name {key}}}"}
        reference |= {"uid": f"${{uid {key}}}"} | stage.some(0.7, blockOwnerDeletion=[True])
        references.append(reference)
    if stage.chance(0.12):
        references.append(NOBODY)
    return references


def _give_owners(stage: Stage, key: str) -> Change:
    return patch_metadata(key, ownerReferences=_owners(stage, key))


def _object(stage: Stage, number: int) -> Change:
    metadata: dict[str, Any] = stage.some(0.25, finalizers=[[HOLD]])
    metadata |= stage.some(0.06, finalizers=[["orphan"], ["foregroundDeletion"]])
    metadata |= stage.some(0.85, ownerReferences=[_owners(stage)])
    name = f"o{number}"
    return stage.pick(
        [
            (7, create(stage.one("ConfigMap", "Secret"), name, metadata)),
            (2, create("Pod", name, metadata, spec=pod_spec(nodeName="<ns>-w1"))),
            (0.7, create("PriorityClass", f"<ns>-{name}", metadata, value=1)),
            (0.5, create("ConfigMap", name, metadata | {"namespace": "<ns>-other"})),
        ]
    )


def garbage(stage: Stage) -> Iterator[Change]:
    yield stage.begin(add_node("w1"), create("Namespace", "<ns>-other"))
    for step in range(20):
        objects = _objects(stage)
        if step < 6 or len(objects) < 3:
            yield _object(stage, step)
            continue
        ending = [key for key in objects if DELETING in stage.state[key]]
        held = [key for key in ending if stage.state[key].get("metadata.finalizers.0") == HOLD]
        let_go = [{"op": "remove", "path": "/metadata/finalizers/0"}]
        pods = [key for key in ending if key.startswith("Pod/")]
        yield stage.pick(
            [
                (2, _object(stage, step)),
                *spread(5, [stage.delete_somehow(key) for key in objects]),
                *spread(1, [delete(key) for key in objects]),
                *spread(1.5, [_give_owners(stage, key) for key in objects]),
                *spread(0.4, [patch_metadata(key, ownerReferences=None) for key in objects]),
                *spread(3, [patch(key, let_go, "", "application/json-patch+json") for key in held]),
                *spread(2, [delete(key, gracePeriodSeconds=0) for key in pods]),
            ]
        )
