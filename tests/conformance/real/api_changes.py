"""Changes objects at random, by the schema that the real server publishes."""

import copy
import json
import random
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from api_workload_samples import THEN, Tree

_TEXTS = [
    *("", "a", "shop-2", "Not_A Name", "toys.example/a", "/files", "../up", "*", "7", "30%"),
    *("10.0.0.9", "10.1.0.0/16", "fd00::1", "shop.example", "n" * 64, "niño", "UDP", "Never"),
]
_VALUES: dict[str, list[Any]] = {
    "integer": [-1, 0, 0, 1, 1, 2, 3, 80, 101, 30080, 70000],
    "number": [-1, 0, 2.5],
    "boolean": [False, True],
    "byte": ["", "YQ==", "e30=", "?"],
    "Quantity": [0, 2, 0.25, "-1", "250m", "2Gi", "1.5", "1e3", "lots"],
    "IntOrString": [-1, 0, 1, 80, 70000, "http", "80", "0%", "30%", "120%"],
    "Time": [THEN, "2025-06-07T08:09:10+02:00", "noon"],
    "MicroTime": ["2025-06-07T08:09:10.000011Z", THEN],
}
_MAP_KEYS = ["a", "app", "cpu", "memory", "storage", "pods", "toys.example/a", "not a key"]

# No change goes into these fields. resources/manual/accuracy.md says they are not compared.
_NEVER_CHANGED = {
    # The model has no CEL.
    *("expression", "messageExpression", "valueExpression", "matchConditions", "variables"),
    *("auditAnnotations", "x-kubernetes-validations"),
    # Kubernetes has deprecated or removed the drivers of these volumes.
    *("awsElasticBlockStore", "azureDisk", "azureFile", "cephfs", "cinder", "flexVolume"),
    *("flocker", "gcePersistentDisk", "gitRepo", "glusterfs", "photonPersistentDisk"),
    *("portworxVolume", "quobyte", "rbd", "scaleIO", "storageos", "vsphereVolume"),
}


def _texts_by_field(value: Any, field: str = "") -> Iterator[tuple[str, str]]:
    if isinstance(value, dict):
        for name, member in value.items():
            yield from _texts_by_field(member, name)
    elif isinstance(value, list):
        for element in value:
            yield from _texts_by_field(element, field)
    elif isinstance(value, str) and "NAME" not in value:
        yield field, value


class Schemas:
    """Holds the schemas by their names, and the texts that the samples have in each field."""

    def __init__(self, by_name: Mapping[str, Tree], samples: Iterable[Tree]) -> None:
        self._by_name = by_name
        self.usual_texts: dict[str, list[str]] = {}
        for field, text in sorted(set(_texts_by_field(list(samples)))):
            self.usual_texts.setdefault(field, []).append(text)

    def of_kind(self, api_version: str, kind: str) -> Tree:
        group, _, version = api_version.rpartition("/")
        wanted = {"group": group, "version": version, "kind": kind}
        marked = "x-kubernetes-group-version-kind"
        return next(each for each in self._by_name.values() if wanted in each.get(marked, ()))

    def resolved(self, schema: Tree) -> Tree:
        """Follows a reference. A type that has values of its own gets its name as its type."""
        reference = schema.get("allOf", [schema])[0].get("$ref")
        if not reference:
            return schema | {"type": "byte"} if schema.get("format") == "byte" else schema
        name = reference.rpartition("/")[2]
        short = name.rpartition(".")[2]
        return {"type": short} if short in _VALUES else self._by_name[name]

    def member(self, schema: Tree, name: str) -> Tree:
        record = self.resolved(schema)
        found = record.get("properties", {}).get(name, record.get("additionalProperties"))
        return found if isinstance(found, dict) else {}


class Changer:
    """Makes the changes of one story, and keeps words for them."""

    def __init__(self, schemas: Schemas, chance: random.Random) -> None:
        self.schemas = schemas
        self.chance = chance
        self._words: list[str] = []

    def take_words(self) -> str:
        words, self._words = self._words, []
        return "; ".join(words)

    def note(self, words: str) -> None:
        self._words.append(words)

    def sometimes(self, share: float) -> bool:
        return self.chance.random() < share

    def changed(self, thing: Tree, schema: Tree, part: str = "") -> Tree:
        """Gives a copy with one change, or with two. `part` names the field that has them."""
        thing = copy.deepcopy(thing)
        fields = self.schemas.resolved(schema)["properties"]
        content = [f for f in fields if f not in ("apiVersion", "kind", "metadata", "status")]
        for _ in range(2 if self.sometimes(0.2) else 1):
            if part:
                name = part
            elif not content or self.sometimes(0.12):
                name = "metadata"
            else:
                name = "status" if "status" in fields and self.sometimes(0.03) else ""
            self._change_member(thing, schema, [name] if name else content, "")
        return thing

    def thinned(self, value: Any, schema: Tree) -> Any:
        """Gives a copy that lacks some members and elements. An element keeps its keys."""
        if isinstance(value, list) and schema.get("x-kubernetes-list-type") in ("map", "set"):
            keys = schema.get("x-kubernetes-list-map-keys", ())
            kept = [
                self.thinned(each, schema["items"]) | {k: each[k] for k in keys if k in each}
                if keys
                else each
                for each in value
                if self.sometimes(0.8)
            ]
            return kept[::-1] if self.sometimes(0.2) else kept
        if isinstance(value, dict):
            return {
                name: self.thinned(member, self.schemas.member(schema, name))
                for name, member in value.items()
                if self.sometimes(0.8)
            }
        return copy.deepcopy(value)

    def _change_member(self, record: Tree, schema: Tree, names: list[str], place: str) -> None:
        present = [name for name in names if name in record]
        name = self.chance.choice(present if present and self.sometimes(0.7) else names)
        place = f"{place}.{name}"
        if name in record and self.sometimes(0.02 if place.count(".") == 1 else 0.1):
            del record[name]
            self.note(f"{place} is removed")
        else:
            record[name] = self._changed(record.get(name), self.schemas.member(schema, name), place)

    def _changed(self, value: Any, schema: Tree, place: str) -> Any:
        schema = self.schemas.resolved(schema)
        if schema.get("type") == "array":
            return self._changed_list(value if isinstance(value, list) else [], schema, place)
        names = [name for name in schema.get("properties", ()) if name not in _NEVER_CHANGED]
        if place.endswith(".metadata"):
            names = [name for name in names if name != "managedFields"]
        if "additionalProperties" in schema:
            names = [*_MAP_KEYS, *(value if isinstance(value, dict) else ())]
        if not names or self.sometimes(0.02):
            value = self._any_value(schema, place)
            self.note(f"{place} = {json.dumps(value)}")
            return value
        record = value if isinstance(value, dict) else self._usual_value(schema, place)
        self._change_member(record, schema, names, place)
        return record

    def _changed_list(self, elements: list[Any], schema: Tree, place: str) -> list[Any]:
        how = self.chance.random() if elements else 1
        index = self.chance.randrange(len(elements)) if elements else 0
        if how < 0.06:
            self.note(f"{place}[{index}] stands twice")
            return [*elements, copy.deepcopy(elements[index])]
        if how < 0.14:
            self.note(f"{place}[{index}] is removed")
            return elements[:index] + elements[index + 1 :]
        if how < 0.18 and len(elements) > 1:
            self.note(f"{place} is reversed")
            return elements[::-1]
        if how > 0.88:
            index = len(elements)
            elements.append(None)
        elements[index] = self._changed(elements[index], schema["items"], f"{place}[{index}]")
        return elements

    def _usual_texts(self, schema: Tree, place: str) -> list[str]:
        field = place.rpartition(".")[2].partition("[")[0]
        return list(schema.get("enum") or self.schemas.usual_texts.get(field) or [])

    def _any_value(self, schema: Tree, place: str) -> Any:
        kind = schema.get("type", "object")
        if self.sometimes(0.02):
            return self.chance.choice([None, 1, "a", [], {}, True])
        if kind != "string":
            return self.chance.choice(_VALUES.get(kind, [{}]))
        usual = self._usual_texts(schema, place)
        return self.chance.choice(usual if usual and self.sometimes(0.5) else _TEXTS)

    def _usual_value(self, schema: Tree, place: str) -> Any:
        """Gives a value with all that its schema requires, so that it has a chance to be valid."""
        schema = self.schemas.resolved(schema)
        kind = schema.get("type", "object")
        if kind == "object":
            return {
                name: self._usual_value(self.schemas.member(schema, name), f"{place}.{name}")
                for name in schema.get("required", ())
            }
        if kind == "array":
            return [self._usual_value(schema["items"], place)]
        if kind == "string":
            return self.chance.choice(self._usual_texts(schema, place) or ["a"])
        return 1 if kind in ("integer", "IntOrString") else _VALUES[kind][0]
