"""Writes the difference between two objects as a patch of each kind, and sometimes spoils it."""

import copy
from collections.abc import Iterator
from typing import Any

from api_changes import Changer
from api_workload_samples import Tree


def merge_patch(old: Any, new: Any) -> Any:
    if not isinstance(old, dict) or not isinstance(new, dict):
        return new
    differing = [name for name in old | new if old.get(name) != new.get(name)]
    return {name: merge_patch(old.get(name), new.get(name)) for name in differing}


def _pointer(parent: str, name: str | int) -> str:
    return f"{parent}/{str(name).replace('~', '~0').replace('/', '~1')}"


def _operations(old: Any, new: Any, path: str) -> Iterator[Tree]:
    if isinstance(old, dict) and isinstance(new, dict):
        for name in old | new:
            if name not in new:
                yield {"op": "remove", "path": _pointer(path, name)}
            elif name not in old:
                yield {"op": "add", "path": _pointer(path, name), "value": new[name]}
            else:
                yield from _operations(old[name], new[name], _pointer(path, name))
    elif isinstance(old, list) and isinstance(new, list):
        for index, (before, after) in enumerate(zip(old, new, strict=False)):
            yield from _operations(before, after, _pointer(path, index))
        yield from ({"op": "add", "path": f"{path}/-", "value": each} for each in new[len(old) :])
        yield from ({"op": "remove", "path": _pointer(path, len(new))} for _ in old[len(new) :])
    elif old != new:
        yield {"op": "replace", "path": path, "value": new}


def _places(value: Any, path: str = "") -> Iterator[tuple[str, Any]]:
    if isinstance(value, dict | list):
        for name, member in value.items() if isinstance(value, dict) else enumerate(value):
            yield _pointer(path, name), member
            yield from _places(member, _pointer(path, name))


def json_patch(changer: Changer, old: Tree, new: Tree) -> list[Tree]:
    operations = list(_operations(old, new, ""))
    if changer.sometimes(0.4):
        choice = changer.chance.choice
        places = list(_places(old))
        path, value = choice(places)
        parent = path.rpartition("/")[0]
        path = choice([path] * 6 + [f"{parent}/{end}" for end in ("-", "-1", "9", "none/none")])
        alike = [place for place, other in places if type(other) is type(value)]
        extra = {"op": choice(["add", "remove", "replace", "test", "move", "copy"]), "path": path}
        if extra["op"] in ("move", "copy"):
            extra["from"] = choice(alike)
        elif extra["op"] != "remove" and changer.sometimes(0.9):
            extra["value"] = value
        operations.insert(0, extra)
        changer.note(f"first {extra['op']} {path}")
    return operations


def _strategic_record(changer: Changer, old: Tree, new: Tree, schema: Tree) -> Tree:
    patch: Tree = {}
    for name in old | new:
        before, after = old.get(name), new.get(name)
        if before == after:
            continue
        field = changer.schemas.member(schema, name)
        strategy = field.get("x-kubernetes-patch-strategy", "")
        if isinstance(before, dict) and isinstance(after, dict):
            patch[name] = _strategic_record(changer, before, after, field)
            if "retainKeys" in strategy:
                patch[name]["$retainKeys"] = sorted(after)
        elif isinstance(before, list) and isinstance(after, list) and "merge" in strategy:
            patch |= _strategic_list(changer, name, before, after, field)
        else:
            patch[name] = after
    return patch


def _strategic_list(
    changer: Changer, name: str, old: list[Any], new: list[Any], field: Tree
) -> Tree:
    key = field.get("x-kubernetes-patch-merge-key")
    patch: Tree = {name: new}
    order = new
    if not key:
        patch[name] = [each for each in new if each not in old]
        if gone := [each for each in old if each not in new]:
            patch[f"$deleteFromPrimitiveList/{name}"] = gone
    elif all(isinstance(each, dict) and key in each for each in old + new):
        order = [{key: each[key]} for each in new]
        patch[name] = []
        for after in new:
            before: Tree = next((each for each in old if each[key] == after[key]), {})
            if change := _strategic_record(changer, before, after, field["items"]):
                patch[name].append(change | {key: after[key]})
        missing = [{key: each[key]} for each in old if {key: each[key]} not in order]
        patch[name] += [each | {"$patch": "delete"} for each in missing]
    if changer.sometimes(0.5):
        patch[f"$setElementOrder/{name}"] = order[::-1] if changer.sometimes(0.2) else order
    return patch


def strategic_patch(changer: Changer, old: Tree, new: Tree, schema: Tree) -> Tree:
    patch = copy.deepcopy(_strategic_record(changer, old, new, schema))
    inner = [(path, part) for path, part in _places(patch) if isinstance(part, dict | list)]
    if inner and changer.sometimes(0.3):
        path, part = changer.chance.choice(inner)
        directive: Tree = {"$patch": changer.chance.choice(["replace", "delete"] * 3 + ["merge"])}
        if isinstance(part, list):
            part.append(directive)
        else:
            if changer.sometimes(0.3):
                directive = {"$retainKeys": [name for name in part if changer.sometimes(0.9)]}
            part.update(directive)
        changer.note(f"{directive} in {path}")
    return patch
